import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { listMutants } from '../../../../src/course/challenge/mutants/mutants.ts';
import {
  type Mutation,
  mutateCode,
  mutateCounters,
  mutateSchema,
} from '../../../../src/course/challenge/mutants/mutations.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { type CorrectMutants, listCandidates } from '../../../support/mutants/candidates.ts';

const byName = (mutations: readonly Mutation[]) => Object.fromEntries(mutations.map(({ name, text }) => [name, text]));
const load = (id: string) => loadFile(readScenario(id), 'en').scenario;

test('code is mutated by instruction, even if a statement spans lines', () => {
  expect(byName(mutateCode('BEGIN\nUPDATE t\n  SET n = :n::int\nCOMMIT\ncommit offset', true))).toMatchObject({
    'delete [UPDATE t SET]': 'BEGIN\nCOMMIT\ncommit offset',
    'delete [BEGIN] and [COMMIT]': 'UPDATE t SET n = :n::int\ncommit offset',
    'move [commit offset] above [BEGIN]': 'commit offset\nBEGIN\nUPDATE t SET n = :n::int\nCOMMIT',
    'use :key for :n in [UPDATE t SET]': 'BEGIN\nUPDATE t SET n = :key::int\nCOMMIT\ncommit offset',
    'add [on any error] with [commit offset]': expect.stringMatching(/offset\non any error\ncommit offset$/),
  });
});

test('every form of a block and of an error section counts as one', () => {
  expect(byName(mutateCode('if row\nsend\nend if\non error 40001\nfail', false))).toMatchObject({
    'delete [if row] and [end if]': 'send\non error 40001\nfail',
    'widen [on error 40001] to any error': 'if row\nsend\nend if\non any error\nfail',
    'add [on any error] with [send]': 'if row\nsend\nend if\non error 40001\nfail\non any error\nsend',
  });
});

test('a dropped clause ends at the next clause or at its closing parenthesis', () => {
  const mutations = mutateCode('DELETE FROM t WHERE id IN (SELECT id FROM t WHERE f(a) LIMIT 1) RETURNING id', false);
  expect(mutations.filter(({ name }) => name.startsWith('drop')).map(({ text }) => text)).toEqual([
    'DELETE FROM t RETURNING id',
    'DELETE FROM t WHERE id IN (SELECT id FROM t LIMIT 1) RETURNING id',
    'DELETE FROM t WHERE id IN (SELECT id FROM t WHERE f(a) LIMIT 1)',
    'DELETE FROM t WHERE id IN (SELECT id FROM t WHERE f(a)) RETURNING id',
  ]);
});

test('a schema loses one statement or one constraint at a time', () => {
  const mutations = mutateSchema('CREATE TABLE a (x int NOT NULL, PRIMARY KEY (x));\nCREATE UNIQUE INDEX ON a (x);');
  expect(mutations.map(({ text }) => text)).toEqual([
    'CREATE UNIQUE INDEX ON a (x);',
    'CREATE TABLE a (x int NOT NULL, PRIMARY KEY (x));',
    'CREATE TABLE a (x int NOT NULL);\nCREATE UNIQUE INDEX ON a (x);',
    'CREATE TABLE a (x int NOT NULL, PRIMARY KEY (x));\nCREATE INDEX ON a (x);',
    'CREATE TABLE a (x int, PRIMARY KEY (x));\nCREATE UNIQUE INDEX ON a (x);',
  ]);
});

test.each([
  ['CREATE TABLE t (a int, b int, PRIMARY KEY (a, b));', ['PRIMARY KEY (b));', 'PRIMARY KEY (a));']],
  ['ALTER TABLE t ADD UNIQUE NULLS NOT DISTINCT (a, "x,y");', ['DISTINCT ("x,y");', 'DISTINCT (a);']],
  ['CREATE UNIQUE INDEX i ON t (a, coalesce(b, 0)) WHERE c;', ['t (coalesce(b, 0)) WHERE c;', 't (a) WHERE c;']],
  ['CREATE TABLE t (a int PRIMARY KEY, b numeric(9, 2), UNIQUE (b)); CREATE INDEX ON t (a, b);', []],
])('a key loses one column at a time in %s', (schema, endings) => {
  const narrowed = mutateSchema(schema).filter(({ name }) => name.includes('from the key'));
  expect(narrowed.map(({ text }, index) => text.slice(-(endings[index]?.length ?? 0)))).toEqual(endings);
});

test('an ON CONFLICT that names a narrowed key follows it', () => {
  const [mutation] = mutateSchema('CREATE TABLE t (a int, b int, UNIQUE (a, b));').filter(({ adaptCode }) => adaptCode);
  const insert = (table: string, target: string) =>
    `INSERT INTO ${table} VALUES (1, 2) ON CONFLICT ${target}DO NOTHING`;
  const codes = [insert('t', '(b, A) '), insert('t', ''), insert('other', '(a, b) ')];
  expect(codes.map((code) => mutation?.adaptCode?.(code))).toEqual([insert('t', '(b) '), null, null]);
});

test('a challenge borrows only the buggy code that fits it and that no mutation repeats', () => {
  const candidates = listCandidates(load('save-boris'), ['two-billings', 'mend-the-relay'].map(load));
  expect(candidates.filter(({ group }) => group === 'borrowed').map(({ name }) => name)).toEqual([
    'the starter code of two-billings',
    'the starter code of two-billings, with its schema',
    'session-lock of two-billings',
    'session-lock of two-billings, with its schema',
    'small-amount of two-billings, with its schema',
  ]);
});

test('comments and quoted text are not code', () => {
  const mutations = mutateCode("UPDATE t -- where :b\n  SET note = 'this  and :a' WHERE id = :a", true);
  expect(mutations.filter(({ name }) => /^drop|^use :key/.test(name)).map(({ text }) => text)).toEqual([
    "UPDATE t SET note = 'this  and :a'",
    "UPDATE t SET note = 'this  and :a' WHERE id = :key",
  ]);
});

test('an increment becomes a lost update and an assignment', () => {
  expect(
    mutateCounters('UPDATE t SET a = b + 1, n = t.n - :n WHERE id = :id RETURNING n').map(({ text }) => text),
  ).toEqual([
    'SELECT max(n) AS old_n FROM t WHERE id = :id\nUPDATE t SET a = b + 1, n = :old_n - :n WHERE id = :id RETURNING n',
    'UPDATE t SET a = b + 1, n = 0 - :n WHERE id = :id RETURNING n',
  ]);
});

test('likely bugs come first', () => {
  expect(
    listMutants(load('save-boris'))
      .slice(0, 4)
      .map(({ name }) => name),
  ).toEqual([
    'delete [BEGIN] and [COMMIT]',
    'delete [if row] and [end]',
    'drop ON CONFLICT DO NOTHING from [INSERT INTO inbox]',
    'add [on any error] with [commit offset]',
  ]);
});

test('every mutant that correct.yaml lists is generated', { tags: 'slow' }, () => {
  const entries: CorrectMutants[] = parse(
    readFileSync(new URL('../../../support/mutants/correct.yaml', import.meta.url), 'utf8'),
  );
  for (const id of new Set(entries.flatMap(({ challenges }) => challenges))) {
    const generated = listMutants(load(id)).map(({ part, name }) => `${part.id} ${name}`);
    const listed = entries
      .flatMap(({ challenges, mutants }) => (challenges.includes(id) ? Object.entries(mutants) : []))
      .filter(([group]) => generated.some((name) => name.startsWith(`${group} `)))
      .flatMap(([group, names]) => names.map((name) => `${group} ${name}`));
    expect(
      listed.filter((name) => !generated.includes(name)),
      id,
    ).toEqual([]);
  }
});
