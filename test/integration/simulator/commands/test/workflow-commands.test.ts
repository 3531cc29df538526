import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { escapeCiCommands } from '../../../../../src/common/text/visible.ts';
import { cli, inFolder } from '../../../../support/cli.ts';

test.each([
  ['::error::x', '\\u{3a}:error::x'],
  ['a\n   ::add-mask a=b::x', 'a\n   \\u{3a}:add-mask a=b::x'],
  ['a ##[error]x', 'a ##\\u{5b}error]x'],
  ['::1 is an address, a::text a cast, ##[ nothing', '::1 is an address, a::text a cast, ##[ nothing'],
])('%j is escaped for the runner of a CI job', (text, shown) => {
  expect(escapeCiCommands(text)).toBe(shown);
});

test('a multiline message stays within its annotation command', async () => {
  await inFolder(async (cwd) => {
    const text = `id: commands
title: T
teaches: S
databases: { shop: { schema: CREATE TABLE t (a int), rows: { t: [[1]] } } }
actors: { C1: { database: shop } }
invariants:
  - { name: bad, sql: SELECT a FROM t, message: "first line\\n::error::second line" }
steps:
  - C1: DO $$ BEGIN RAISE EXCEPTION E'one\\n::error::two'; END $$
`;
    writeFileSync(join(cwd, 'commands.yaml'), text);
    const args = ['test', 'commands.yaml', '--reporter', 'github', '--reporter', 'default'];
    const lines = (await cli(args, { cwd })).out.split('\n');
    expect(lines.filter((line) => /^\s*::/.test(line))).toEqual([
      expect.stringMatching(
        /^::error file=commands\.yaml,line=9,.*: one ::error::two%0A.*found P0001%0A {2}bad: .*first line ::error::second line \(a=1\)$/,
      ),
    ]);
  });
});
