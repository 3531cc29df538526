import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inFolder } from '../support/cli.ts';
import { readText } from '../support/pages.ts';
import { writeFiles } from '../support/write-files.ts';

test.each([
  ['clone', 'run "npm install" or "yarn build" in its folder'],
  ['node_modules/inbox-sim', 'Run "npm install && npm pack" in a clone, and install that tarball'],
])('a package without a build in %s says how to get one', (folder, advice) =>
  inFolder(async (cwd) => {
    const root = join(cwd, folder);
    writeFiles(root, { 'package.json': '{ "type": "module" }', 'bin/inbox-sim.js': readText('bin/inbox-sim.js') });
    const options = { cwd: root, encoding: 'utf8', timeout: 60_000 } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, ['bin/inbox-sim.js'], options);
    expect([status, stdout, stderr]).toEqual([2, '', expect.stringContaining(advice)]);
  }),
);
