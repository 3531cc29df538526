import { expect, test } from 'vitest';
import { kafkaWorld } from '../../../../support/kafka-services.ts';
import { commandOn } from '../../../../support/shop.ts';

test.each(['before', 'after'])('a crash %s begin-transaction is reported without a request', async (when) => {
  const steps = ['P: init-transactions', `{ P: begin-transaction, fault: crash-${when} }`];
  const { out } = await commandOn('run', kafkaWorld('drained', steps));
  expect(out).toContain(`begin-transaction: the process crashes just ${when} this call`);
  expect(out).toContain('the broker received no request');
});
