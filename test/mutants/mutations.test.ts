import { expect, test } from 'vitest';
import { loadFile } from '../../src/app/load.js';
import { readScenario } from '../../src/app/scenario-files.js';
import { listCandidates } from './candidates.js';
import { type Mutation, mutateCode, mutateSchema } from './mutations.js';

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
    'CREATE TABLE a (x int, PRIMARY KEY (x));\nCREATE UNIQUE INDEX ON a (x);',
    'CREATE TABLE a (x int NOT NULL, PRIMARY KEY (x));\nCREATE INDEX ON a (x);',
  ]);
});

test('a challenge borrows only the buggy code that fits it and that no mutation repeats', () => {
  const candidates = listCandidates(load('save-boris'), ['two-billings', 'mend-the-relay'].map(load));
  expect(candidates.filter(({ group }) => group === 'borrowed').map(({ name }) => name)).toEqual([
    'the starter code of two-billings',
    'the starter code of two-billings, with its schema',
    'session-lock of two-billings',
    'session-lock of two-billings, with its schema',
  ]);
});
