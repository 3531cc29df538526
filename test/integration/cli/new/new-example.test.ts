import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXAMPLES } from '../../../../src/cli/new/templates/template.ts';
import { builtInSchemas } from '../../../../src/simulator/programs/schemas.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { codeBlocks, readText } from '../../../support/pages.ts';

const commandsIn = (out: string) => out.match(/(?<=^ {2}).+/gm);

test.each(EXAMPLES)(
  'new --template %s copies the example and prints the commands of the manual',
  { tags: 'posix' },
  async (name) => {
    await inFolder(async (cwd) => {
      const { code, out, err } = await cli(['new', '--template', name], { cwd });
      expect({ code, err }).toEqual({ code: 0, err: '' });
      const files = out.split('\n\n')[0]!.split('\n');
      expect(files).toContain(/The handler is in (.+)\./.exec(out)?.[1]);
      for (const file of files) {
        expect(readFileSync(join(cwd, file), 'utf8')).toBe(
          readText(`examples/${name}/${file.replace('history/', '')}`),
        );
      }
      expect(readText('docs/guide/02-check.md')).toContain(`\`${/check '(.+)'/.exec(out)?.[1]}\``);
      expect(readText('docs/guide/02-check.md')).toContain(`\`${commandsIn(out)?.at(-2)}\``);
    });
  },
);

test.each(['docs/guide/02-check.md', 'docs/ru/guide/02-check.md'])('%s shows the tables of the lessons', (page) => {
  expect(codeBlocks(readText(page), 'sql')).toEqual([`${builtInSchemas.history!.sql}\n`]);
});

test('the Go example becomes part of the enclosing module, under the given name', { tags: 'posix' }, async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'go.mod'), 'module mine');
    mkdirSync(join(cwd, 'cmd'));
    const { out } = await cli(['new', 'mine', '--template', 'go', '--dir', 'cmd', '--lang', 'ru'], { cwd });
    expect(commandsIn(out)).toEqual([
      'go get -C cmd ./mine',
      'go build -C cmd -o /dev/null ./mine',
      'go test -C cmd ./mine',
      "inbox-sim check 'go run -C cmd ./mine' --lang ru",
    ]);
    expect([readdirSync(join(cwd, 'cmd')), readFileSync(join(cwd, 'go.mod'), 'utf8')]).toEqual([
      ['mine'],
      'module mine',
    ]);
  });
});

test.each(['history', 'go.sum'])(
  'nothing is written if %s already exists, even as a dangling symlink',
  { tags: 'posix' },
  async (name) => {
    await inFolder(async (cwd) => {
      symlinkSync('missing', join(cwd, name));
      const { code, out, err } = await cli(['new', '--template', 'go'], { cwd });
      expect([code, out, readdirSync(cwd)]).toEqual([2, '', [name]]);
      expect(err).toContain(`${name} already exists; `);
    });
  },
);
