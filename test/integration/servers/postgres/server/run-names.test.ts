import { expect, test } from 'vitest';
import { SchemaMap, SchemaRegistry } from '../../../../../src/servers/postgres/schemas/schema-map.ts';
import { ReplyNormalizer } from '../../../../../src/servers/postgres/server/reply-normalizer.ts';
import { RunNames } from '../../../../../src/servers/postgres/server/run-names.ts';

const long = 'a'.repeat(51);

test("names of schemas and roles include the run id, and fit PostgreSQL's length limit", () => {
  const names = new RunNames('0123abcd');
  expect(names.shared).toBe('inbox_sim_0123abcd');
  expect(names.schemaOf('shop')).toBe('inbox_sim_0123abcd_shop');
  expect(names.roles(1)).toEqual({ owner: 'inbox_sim_owner_1_0123abcd', session: 'inbox_sim_session_1_0123abcd' });
  const schemas = ['b', 'c'].map((end) => names.schemaOf(long.slice(1) + end));
  expect(schemas.map(({ length }) => length)).toEqual([62, 62]);
  expect(new Set(schemas).size).toBe(2);
  const shop = new SchemaMap('shop', '', new SchemaRegistry(['shared']));
  expect(names.foreignTo(shop)).toEqual([`${long.slice(1)}b`, `${long.slice(1)}c`, 'inbox_sim']);
});

test('names are shown without the run id, as on the embedded PostgreSQL', () => {
  const names = new RunNames('0123abcd');
  const shop = names.schemaOf('shop');
  const cut = names.schemaOf(long);
  const role = names.roles(1).session;
  expect(names.normalize(`"${shop}".t, ${cut}.t, ${names.shared}.now, ${role}, inbox_sim_ffffffff_shop`)).toBe(
    `"shop".t, ${long}.t, inbox_sim.now, inbox_sim_session_1, inbox_sim_ffffffff_shop`,
  );
  expect(names.normalize('shop inbox_sim')).toBe('shop inbox_sim');
});

test('reply rows show normalized names and ids, and keep the raw values if they differ', () => {
  const shown = new ReplyNormalizer(new RunNames('0123abcd'));
  const text = 25;
  const oid = 26;
  const rows = [['inbox_sim_0123abcd_d.t', '16411', null]];
  expect(shown.result({ tag: 'SELECT 1', columns: ['a', 'b', 'c'], types: [text, oid, text], rows })).toEqual({
    tag: 'SELECT 1',
    columns: ['a', 'b', 'c'],
    rows: [['d.t', '1', null]],
    rawRows: rows,
  });
  const plain = [['x', null]];
  expect(shown.result({ tag: 'SELECT 1', columns: ['a', 'b'], types: [text, text], rows: plain })).toEqual({
    tag: 'SELECT 1',
    columns: ['a', 'b'],
    rows: plain,
  });
  expect(shown.row(['16411', 'inbox_sim_0123abcd'], [oid, text])).toEqual(['1', 'inbox_sim']);
});
