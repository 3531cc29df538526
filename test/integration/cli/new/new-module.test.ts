import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { moduleTemplate } from '../../../../src/cli/new/templates/module.ts';
import { version } from '../../../../src/terminal/version.ts';
import { cli, inFolder } from '../../../support/cli.ts';

test('new --template module writes a project that installs inbox-sim from its own tarball', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    const tarball = `inbox-sim-${version()}.tgz`;
    expect(await cli(['new', '--template', 'module'], { cwd })).toMatchObject({
      code: 0,
      err: '',
      out: `\
billing/README.md
billing/billing.ts
billing/billing.test.ts
billing/billing.yaml
billing/package.json
billing/tsconfig.json
billing/vitest.config.ts
billing/.gitignore
billing/${tarball}

Install the dependencies and run the test:
  (cd billing && npm install)
  npm test --prefix billing

The test fails until you fix the bug in billing/billing.ts.
After each change, repeat the last command.
`,
    });
    const { devDependencies } = JSON.parse(readFileSync(join(cwd, 'billing/package.json'), 'utf8'));
    expect(devDependencies['inbox-sim']).toBe(`file:${tarball}`);
  }),
);

test('the Russian project has the same code on the same lines', () => {
  const [english, russian] = (['en', 'ru'] as const).map((language) => {
    const { 'README.md': _, ...files } = moduleTemplate('billing', 'inbox-sim.tgz', language);
    return Object.values(files).map((text) => text.replaceAll(/(?:\/\/|#) .*/g, ''));
  });
  expect(russian).toEqual(english);
});

test('nothing is written into an existing folder', () =>
  inFolder(async (cwd) => {
    mkdirSync(join(cwd, 'billing'));
    const { code, out, err } = await cli(['new', '--template', 'module'], { cwd });
    expect([code, out, readdirSync(join(cwd, 'billing'))]).toEqual([2, '', []]);
    expect(err).toContain('billing already exists; ');
  }));
