// @module-tag slow
// @module-tag posix

// The same correct and buggy services, with each Protobuf serializer and an input that is written as JSON.

import { join } from 'node:path';
import { beforeAll, expect, inject, test } from 'vitest';
import { root } from '../../support/pages.ts';
import { User } from '../../support/user.ts';

const user = new User(inject('emptyProject')).inFolder('serializers');
const pathOf = (name: string) => join(root, 'test/support/services', name);
const timeout = 10 * 60_000;

beforeAll(async () => {
  await user.run('python3 -m venv .venv && .venv/bin/pip install "confluent-kafka[protobuf]<3"');
}, timeout);

const order = { id: 'order-1', customer: 'anna', price: { cents: 3000, currency: 'EUR' }, pickupPoint: 7 };

/** 1a kills the service after its COMMIT, so that the only event comes from the redelivery. */
async function verify(serializer: string, variant: string) {
  const file = `${serializer}-${variant}.yaml`;
  const service = {
    setup: [pathOf('typed/schema.sql')],
    topics: { orders: { schema: [pathOf('typed/money.proto'), pathOf('typed/order.proto')] } },
    env: { PYTHON: user.path('.venv/bin/python') },
    processes: { desk: `exec node "${pathOf('serializers/desk.mjs')}" ${serializer} ${variant}` },
    input: [{ send: { topic: 'orders', key: 'anna', value: order } }],
    'watch-time': '500ms',
  };
  user.write(file, JSON.stringify(service));
  const { code, out, err } = await user.attempt(`inbox-sim verify ${file} --replay 1a --recovery-timeout 5s --yes`);
  // A line may wrap anywhere.
  return { code, report: `${out}${err}`.replace(/\s/g, '') };
}

test.for([
  ['correct', 0, 'timestamps: decisions.value.decided_at'],
  ['wrong-type', 1, 'shop.Decision.Rejected'],
  ['wrong-total', 1, 'value.total'],
  ['wrong-label', 1, 'value.labels.desk'],
  ['wrong-branch', 1, 'value.sms'],
  ['garbled', 3, 'inconclusive for decisions, because a value cannot be decoded'],
] as const)(
  'the service "%s" gets the exit code %i with each serializer',
  { timeout },
  async ([variant, code, text]) => {
    const serializers = ['java', 'python', 'javascript', 'kafkajs'];
    const results = await Promise.all(serializers.map((serializer) => verify(serializer, variant)));
    expect(results).toEqual(
      serializers.map(() => ({ code, report: expect.stringContaining(text.replaceAll(' ', '')) })),
    );
  },
);
