import { expect, test } from 'vitest';
import { kafkaWorld } from '../../../../support/kafka-services.ts';
import { commandOn } from '../../../../support/shop.ts';

test.each([
  ['commit', '{ P: { enqueue: e1 } }'],
  ['abort', '{ P: { produce: e1 }, fault: { delay: 1s } }'],
])("a transaction's %s reports the record that it flushes", async (end, send) => {
  const steps = ['P: init-transactions', 'P: begin-transaction', send, `P: ${end}-transaction`];
  const { out } = await commandOn('run', kafkaWorld('drained', steps));
  expect(out).toMatch(/first, e1, which was still in flight, takes offset 0.*\n +the \w+ marker takes offset 1/);
});
