// One diagnosis, as a student, an instructor and an author see it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { gradeAndDiagnose } from '../../../../src/course/challenge/diagnose-verdict.ts';
import { parseSolutionFile } from '../../../../src/course/challenge/solution-file.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { cli } from '../../../support/cli.ts';
import { openServer } from '../../../support/server.ts';
import { billing, usual, withInbox } from './solutions.ts';

const server = openServer();
const cwd = mkdtempSync(join(tmpdir(), 'diagnosis-'));
afterAll(async () => {
  rmSync(cwd, { recursive: true });
  await server.close();
});
const loaded = loadFile(readScenario('save-boris'), 'en');
const options = { timeout: 60_000 };
const edit = (from: string, to: string) => usual.join('\n').replace(from, to).split('\n');
const toFile = (lines: readonly string[], indent = '    ') =>
  `code:\n  billing: |\n${lines.map((line) => `${indent}${line}\n`).join('')}`;

test('a verdict keeps its kind, and gains the cause', options, async () => {
  const attempts = {
    'a numbered parameter': billing(edit(':event_id', '$1')),
    'an open bracket': billing(edit(':amount)', ':amount')),
    'a comment after BEGIN': billing(edit('BEGIN', 'BEGIN // pay')),
    'a misspelled end': billing(edit('end', 'edn')),
    'a typo that becomes an alias': billing([...usual.slice(0, -2), 'SELECT 1', 'comit', 'commit offset']),
    'an error without a rule, above a hint': billing(['SELECT nope()', ...edit('offset', 'offset\nSELECT @amount')]),
    'no unique key': billing(edit(':amount)', ':amount) ON CONFLICT (event_id) DO NOTHING')),
    'a table that the code creates': billing(['CREATE TABLE inbox (id text)', ...usual]),
    'a misspelled schema': billing(usual, withInbox.replace('TABLE', 'TABEL')),
    'a view': billing(usual, "CREATE TABLE inbox (event_id text);\nCREATE VIEW payments AS SELECT 'a' AS event_id;"),
  };
  const results: Record<string, string[]> = {};
  for (const [name, texts] of Object.entries(attempts)) {
    const result = await gradeAndDiagnose(loaded, texts, server);
    const verdict = result.kind === 'mistake' ? `${result.part} ${result.line}: ${result.why.en}` : result.kind;
    results[name] = [verdict, ...(result.hints ?? []).map(({ line, cause }) => `hint ${line}: ${cause.en}`)];
  }
  expect(results).toMatchSnapshot();
});

test('an error in read-only code is a loss, and points at the line that gave it bad input', options, async () => {
  const code = 'SELECT event_id, customer amount FROM outbox\nfor each row\nsend\nend\nDELETE FROM outbox';
  const relay = loadFile(readScenario('mend-the-relay'), 'en');
  expect(await gradeAndDiagnose(relay, { 'code:relay': code }, server)).toMatchObject({
    kind: 'lost',
    hints: [{ part: 'code:relay', line: 1, word: 'customer amount' }],
  });
});

test('a missing table is not blamed on a typo in the code', options, async () => {
  expect(await gradeAndDiagnose(loaded, billing(edit(':amount', '@amount'), ''), server)).toMatchObject({
    kind: 'mistake',
    part: null,
    why: { en: expect.stringContaining('keep the tables') },
  });
});

test.each([
  [toFile(usual, '  '), 3],
  [toFile(usual, ''), 3],
  [toFile(usual).replace('    COMMIT', '   COMMIT'), 8],
  [toFile(usual).replace('    commit', '  commit'), 9],
  [toFile(usual).replace('BEGIN', '  BEGIN'), 4],
])('the under-indented block %j is reported at line %i', (text, line) => {
  expect(parseSolutionFile(Buffer.from(text), loaded)).toMatchObject({
    errors: [{ line, message: expect.stringContaining('indent this line') }],
  });
});

test('the terminal, class grading and validate show it', options, async () => {
  writeFileSync(join(cwd, 'letter.yaml'), toFile(edit('row', 'rоw')));
  writeFileSync(join(cwd, 'quoted.yaml'), toFile(edit(':event_id', "':event_id'")));
  writeFileSync(
    join(cwd, 'scenario.yaml'),
    `id: typos
databases: { shop: { schema: CREATE TABLE orders (amount int) } }
processes:
  api:
    program: endpoint
    database: shop
    code: |
      BEGIN
      INSERT INTO orders VALUES (@amount) RETURNING amount
      comit
steps: [{ run: api, request: { amount: 1 }, expect: { tables: { shop.orders: [] } } }]`,
  );
  const grade = (...args: string[]) => cli(['run', 'save-boris', '--solution', ...args], { cwd });
  const single = await grade('letter.yaml', '--lang', 'ru');
  const { solutions } = JSON.parse((await grade('letter.yaml', 'quoted.yaml', '--format', 'json')).out);
  const validated = await cli(['validate', 'scenario.yaml'], { cwd });
  expect({
    codes: [single.code, validated.code],
    single: single.out,
    class: solutions.map(({ result, errors, hints }: Record<string, unknown>) => ({ result, errors, hints })),
    validate: validated.out.split('\n\n').slice(0, 2),
  }).toMatchSnapshot();
});
