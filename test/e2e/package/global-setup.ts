import { cp, mkdir, mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { installFlags, pack, runNpm, type Tarball } from '../../support/npm.ts';
import { root } from '../../support/pages.ts';

declare module 'vitest' {
  interface ProvidedContext {
    tarball: Tarball;
    /** A project that has only inbox-sim, so that no other package can hide a missing dependency. */
    emptyProject: string;
    /** A copy of test/e2e/package/example, with Jest. */
    exampleProject: string;
  }
}

export default async function setup(project: TestProject): Promise<void> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'inbox-sim-package-')));
  project.vitest.onClose(() => rm(folder, { recursive: true, force: true }));
  const tarball = await pack(folder);

  const emptyProject = join(folder, 'мой проект');
  await mkdir(emptyProject);
  await writeFile(join(emptyProject, 'package.json'), '{}');
  const exampleProject = join(folder, 'example');
  await cp(join(root, 'test/e2e/package/example'), exampleProject, { recursive: true });
  await Promise.all([
    runNpm(`install ${installFlags} --omit=dev "${tarball.path}"`, emptyProject),
    runNpm(`install ${installFlags} --save-dev "${tarball.path}" jest@30`, exampleProject),
  ]);

  project.provide('tarball', tarball);
  project.provide('emptyProject', emptyProject);
  project.provide('exampleProject', exampleProject);
}
