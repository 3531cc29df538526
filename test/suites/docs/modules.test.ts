import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { moduleTemplate } from '../../../src/cli/new/templates/module.ts';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, readText, root } from '../../support/pages.ts';
import { writeFiles } from '../../support/write-files.ts';

const guide = readText('docs/guide/09-modules.md');
const reference = readText('docs/reference/testing/modules.md');
const [payments = ''] = codeBlocks(guide, 'yaml');
const [shop = ''] = codeBlocks(reference, 'yaml');
const [handler = '', , shopModule = ''] = codeBlocks(reference, 'js');

const examples = {
  'payments.yaml': payments,
  'shop.yaml': shop,
  'billing.mjs': handler,
  'shop.mjs': shopModule,
  'no-key.mjs': shopModule.replace(', { key: id }', ''),
};

test("the guide's service fails as shown, and passes with the guide's fix", { tags: 'slow' }, () =>
  inFolder(async (cwd) => {
    const [service = ''] = codeBlocks(guide, 'js');
    const [command = '', faultTable = ''] = codeBlocks(guide, '');
    const args = command.trim().split(' ').slice(2);
    symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
    writeFiles(cwd, { 'index.mjs': service, 'payments.yaml': payments });
    expect(await cli(args, { cwd })).toMatchObject({ code: 1, out: expect.stringContaining(faultTable) });
    writeFiles(cwd, { 'index.mjs': service.replace('console.error(error);', '$& throw error;') });
    expect(await cli(args, { cwd })).toMatchObject({ code: 0 });
  }),
);

test('the guide quotes the template', () => {
  const template = Object.values(moduleTemplate('billing', 'inbox-sim.tgz', 'en')).join('');
  for (const excerpt of codeBlocks(guide, 'ts')) expect(template).toContain(excerpt);
});

test.each(['guide/09-modules.md', 'reference/testing/modules.md', 'reference/testing/entries.md'])(
  'the Russian %s has the same examples',
  (page) => {
    const readExamples = (path: string) =>
      ['js', 'console'].flatMap((language) => codeBlocks(readText(path), language));
    expect(readExamples(`docs/ru/${page}`)).toEqual(readExamples(`docs/${page}`));
  },
);

test.each([
  ['run payments.yaml --module billing.mjs', 0],
  ['explore payments.yaml --module billing.mjs', 0],
  ['explore shop.yaml --module shop.mjs', 0],
  ['explore shop.yaml --module no-key.mjs', 1],
])('with the examples of the reference, %s exits with %i', { tags: 'slow' }, (command, exitCode) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, examples);
    const { code, out, err } = await cli(command.split(' '), { cwd });
    expect(code, out + err).toBe(exitCode);
  }),
);
