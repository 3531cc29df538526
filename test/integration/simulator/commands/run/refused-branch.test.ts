import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { cli } from '../../../../support/cli.ts';
import { smallWorld } from '../../../../support/play.ts';

const cwd = mkdtempSync(join(tmpdir(), 'inbox-sim-refused-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const changeSetting = 'SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)';
const scenario = (
  count: number,
) => `${smallWorld('  - run: p', 'actors: {A: {database: history}, B: {database: history}}')}
branches:
  one: {steps: [{A: SELECT 1, expect: {count: 1}}]}
  two: {steps: [A: BEGIN, B: "${changeSetting}"]}
  three: {steps: [{A: SELECT 3, expect: {count: ${count}}}]}
  four: {steps: [A: BEGIN, B: "${changeSetting}"]}
`;
writeFileSync(join(cwd, 'right.yaml'), scenario(1));
writeFileSync(join(cwd, 'wrong.yaml'), scenario(2));

async function outputOf(command: string): Promise<string> {
  const { code, out, err } = await cli(command.split(' '), { cwd });
  expect({ code, refused: (err + out).match(/(?<=\.yaml:)\d+(?=: step 3: B)/g) }).toEqual({
    code: 2,
    refused: ['16', '18'],
  });
  return out;
}

test('run shows the requested branch, and lists the branches that did not run', async () => {
  const out = await outputOf('run right.yaml --branch 3');
  expect(out.match(/^(?:Branch|This branch|The run) .*/gm)).toEqual([
    'Branch 2 of 4: two',
    'This branch stopped at step 3 and was not checked.',
    'Branch 3 of 4: three',
    'Branch 4 of 4: four',
    'This branch stopped at step 3 and was not checked.',
  ]);
  expect(out.slice(out.indexOf('All branches')).replaceAll(/\s+/g, ' ')).toBe(
    'All branches branch invariants 1 one - 2 two not run 3 three - 4 four not run ',
  );
});

test.each(['run wrong.yaml', 'run wrong.yaml --predict --plain', 'test wrong.yaml --no-snapshots'])(
  '%s reports a failure in a later branch',
  async (command) => {
    expect(await outputOf(command)).toMatch(/branch three.*count: expected 2, found 1/);
  },
);

test.each(['run right.yaml --format json', 'compare right.yaml inbox no-inbox --format json'])(
  '%s includes the other branches',
  async (command) => {
    const out = await outputOf(command);
    expect(['one', 'two', 'three', 'four'].filter((name) => out.includes(`"${name}"`))).toEqual(['one', 'three']);
  },
);

test('a picture shows the requested branch, or is not drawn', async () => {
  expect((await outputOf('run right.yaml --format markdown --branch 3')).match(/^SELECT \d/gm)).toEqual(['SELECT 3']);
  expect(await outputOf('run right.yaml --format markdown --branch 2')).toBe('');
});
