import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serviceFiles } from '../../../../src/cli/new/examples.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { readText } from '../../../support/pages.ts';

test('new --template service copies the Go service and prints the commands that build and verify it', {
  tags: 'posix',
}, async () => {
  await inFolder(async (cwd) => {
    expect(await cli(['new', '--template', 'service'], { cwd })).toMatchObject({
      code: 0,
      err: '',
      out: `${serviceFiles.map((file) => `shop/${file}\n`).join('')}
Build the service and verify it:
  go build -C shop -o bin/shop
  inbox-sim verify shop/service.yaml

Start reading at shop/main.go.
After each change, repeat the last two commands.
`,
    });
    expect(serviceFiles.map((file) => readFileSync(join(cwd, 'shop', file), 'utf8'))).toEqual(
      serviceFiles.map((file) => readText(`examples/service-go/${file}`)),
    );
  });
});

test('the printed commands reflect the name, folder and language', { tags: 'posix' }, async () => {
  await inFolder(async (cwd) => {
    mkdirSync(join(cwd, 'my work'));
    const { out } = await cli(['new', 'mine', '--template', 'service', '--dir', 'my work', '--lang', 'ru'], { cwd });
    expect(out.match(/(?<=^ {2}).+/gm)).toEqual([
      "go build -C 'my work/mine' -o bin/shop",
      "inbox-sim verify 'my work/mine/service.yaml' --lang ru",
    ]);
  });
});

test('nothing is written into an existing folder', async () => {
  await inFolder(async (cwd) => {
    mkdirSync(join(cwd, 'shop'));
    const { code, out, err } = await cli(['new', '--template', 'service'], { cwd });
    expect([code, out, readdirSync(join(cwd, 'shop'))]).toEqual([2, '', []]);
    expect(err).toContain('shop already exists; ');
  });
});
