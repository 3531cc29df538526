import { describe, expect, it } from 'vitest';
import { parseWaitingForm, withUsedParameters } from '../../../../src/servers/postgres/sessions/waiting-form.js';

/** Describes the rows of a waiting form; an `id` is looked up among them. */
function rowsOf(text: string): unknown {
  const form = parseWaitingForm(text);
  if (!form || form.kind === 'insert' || form.kind === 'advisory') return form;
  return [form.kind, form.table, form.strength, form.rowsQuery(`${form.alias}.id`), form.restrictTo('id = 1', 'place')];
}

describe('a statement that may wait', () => {
  it.each([
    ["INSERT INTO inbox VALUES ('e1')", 'inbox', false, 1],
    ['insert into d.inbox (event_id) values (lower($1)) on conflict do nothing returning event_id', 'inbox', true, 1],
    ['INSERT INTO t VALUES (1, now()) ON CONFLICT (id) DO UPDATE SET v = t.v + 1 WHERE t.v < 5', 't', true, 1],
    ['INSERT INTO t DEFAULT VALUES', 't', false, 1],
    ["INSERT INTO t (a, b) VALUES (1, 'a,b'), ($1, f), (3, (4)) ON CONFLICT DO NOTHING", 't', true, 3],
  ])('%s', (text, table, onConflict, rowCount) => {
    expect(parseWaitingForm(text)).toMatchObject({ kind: 'insert', table, onConflict, rowCount });
  });

  it('can be split by rows if it inserts several', () => {
    const form = parseWaitingForm("INSERT INTO t (a, b) VALUES (1, 'a,b'), ($1, f), (3, (4)) ON CONFLICT DO NOTHING");
    const texts = [[1], [0, 2]].map((rows) => (form?.kind === 'insert' ? form.withRows(rows) : null));
    expect(texts).toEqual([
      'INSERT INTO t (a, b) VALUES ($1, f) ON CONFLICT DO NOTHING',
      "INSERT INTO t (a, b) VALUES (1, 'a,b'), (3, (4)) ON CONFLICT DO NOTHING",
    ]);
  });

  it('may be a call that takes an advisory lock', () => {
    expect(parseWaitingForm('SELECT pg_advisory_xact_lock($1, 2)')).toEqual({ kind: 'advisory' });
  });

  it.each([
    [
      'UPDATE t SET v = v + 1, w = (1) WHERE id = $1 OR v IN (1, 2) RETURNING v',
      ['update', 't', 'NO KEY UPDATE', 'SELECT t.id FROM t WHERE id = $1 OR v IN (1, 2)'],
      'UPDATE t SET v = v + 1, w = (1) WHERE (id = $1 OR v IN (1, 2)) AND id = 1 RETURNING v',
    ],
    [
      'UPDATE "T" AS x SET v = 1',
      ['update', 'T', 'NO KEY UPDATE', 'SELECT x.id FROM "T" AS x'],
      'UPDATE "T" AS x SET v = 1 WHERE id = 1',
    ],
    [
      'DELETE FROM ONLY t WHERE id = 1 -- one\nRETURNING *',
      ['delete', 't', 'UPDATE', 'SELECT t.id FROM ONLY t WHERE id = 1'],
      'DELETE FROM ONLY t WHERE (id = 1) AND id = 1 RETURNING *',
    ],
    [
      'SELECT seq, event_id FROM outbox o WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR NO KEY UPDATE',
      [
        'lock',
        'outbox',
        'NO KEY UPDATE',
        'SELECT seq, event_id, o.id FROM outbox o WHERE published_at IS NULL ORDER BY seq',
      ],
      'SELECT seq, event_id FROM outbox o WHERE (published_at IS NULL) AND id = 1 ORDER BY place LIMIT 2 FOR NO KEY UPDATE',
    ],
    [
      'SELECT * FROM t FOR KEY SHARE OF t',
      ['lock', 't', 'KEY SHARE', 'SELECT t.id FROM t'],
      'SELECT * FROM t WHERE id = 1 ORDER BY place FOR KEY SHARE OF t',
    ],
  ])('%s', (text, told, among) => {
    expect(rowsOf(text)).toEqual([...told, among]);
  });

  it.each([
    "INSERT INTO t VALUES ('a'), ('b') LIMIT 1",
    'INSERT INTO t SELECT 1',
    'INSERT INTO t VALUES ((SELECT 1))',
    'INSERT INTO t VALUES (f(1))',
    'WITH x AS (SELECT 1) INSERT INTO t VALUES (1)',
    'UPDATE t SET v = 1 FROM u WHERE t.id = u.id',
    'UPDATE t SET v = nextval($$s$$)',
    'UPDATE t SET v = 1 WHERE CURRENT OF c',
    'UPDATE t SET v = 1 WHERE id = (SELECT 1)',
    'DELETE FROM t USING u WHERE t.id = u.id',
    'SELECT * FROM t',
    'SELECT * FROM t, u FOR UPDATE',
    'SELECT * FROM t JOIN u ON true FOR UPDATE',
    'SELECT * FROM t LEFT JOIN u ON true FOR UPDATE OF t',
    'SELECT id FROM t FOR UPDATE OFFSET 1',
    'SELECT id FROM t FOR UPDATE OF t FOR SHARE OF t',
    'SELECT id FROM t OFFSET 1 FOR UPDATE',
    'SELECT f(pg_advisory_xact_lock(1))',
    'SELECT pg_advisory_xact_lock(1), 2',
    'MERGE INTO t USING u ON true WHEN MATCHED THEN DELETE',
    'DO $$ BEGIN END $$',
    '',
  ])('is not: %s', (text) => {
    expect(parseWaitingForm(text)).toBe(null);
  });
});

it('a part of a statement keeps its parameters, renumbered', () => {
  const call = { kind: 'execute', text: '', parameters: ['a', 'b', 'c'], types: [21, 22, 23] } as const;
  expect(withUsedParameters('SELECT 1', call)).toEqual({
    kind: 'execute',
    text: 'SELECT 1',
    parameters: [],
    types: [],
  });
  expect(withUsedParameters("SELECT $3, '$1' WHERE $2 = $3 -- $1", call)).toEqual({
    kind: 'execute',
    text: "SELECT $2, '$1' WHERE $1 = $2 -- $1",
    parameters: ['b', 'c'],
    types: [22, 23],
  });
});
