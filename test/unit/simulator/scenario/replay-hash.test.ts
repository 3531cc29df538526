import { expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { computeReplayHash } from '../../../../src/simulator/scenario/replay-hash.ts';

const source = `id: shop
title: A shop # draft
topics: {orders: {partitions: 1}}
events: {order: {topic: orders, value: {title: book, price: 1.0}}}
actors: {relay: {listing: send}}
steps: [{relay: {produce: order}, say: Hello}]
branches: {main: {title: First, steps: [{say: Bye}]}}
`;

function hashOf(text: string, schema = ''): string {
  const loaded = loadScenario(text, () => ({ text: schema }));
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return computeReplayHash(text, loaded.scenario);
}

test.each([
  ['A shop # draft', 'A store', true],
  [', say: Hello', '', true],
  ['First', 'Second', true],
  ['Bye', 'Goodbye', true],
  ['listing: send', 'listing: send to orders', true],
  ['book', 'pen', false],
  ['1.0', '1.00', false],
  ['1.0', '"1.0"', false],
  ['{say: Bye}', '{say: Bye}, {say: Bye}', false],
])('replacing %j with %j keeps the hash: %s', (before, after, isKept) => {
  expect(hashOf(source.replace(before, after)) === hashOf(source)).toBe(isKept);
});

test('the hash covers a schema file', () => {
  const text = `${source}databases: {shop: {schema: shop.sql}}`;
  expect(hashOf(text, 'CREATE TABLE a ()')).not.toBe(hashOf(text, 'CREATE TABLE b ()'));
});
