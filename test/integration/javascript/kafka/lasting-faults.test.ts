import { describe, expect, test } from 'vitest';
import { runScenario } from '../../../../src/index.ts';
import { notes, runService } from '../network/service.ts';
import { batch, consumer, outbox, relay, withSteps } from './services.ts';

/** The step's operations, and the event ids in the topic at the end. */
async function summarize(yaml: string, entries: Readonly<Record<string, string>>) {
  const { trace } = await runScenario({ yaml }, { entries });
  const operations = trace.steps[0]?.operations.map(({ name, client }) =>
    client === 'ok' ? name : `${name}:${client}`,
  );
  return { operations: operations?.join(' '), records: trace.final.log.orders?.[0]?.length ?? 0 };
}

const withFault = (fault: string) => withSteps(outbox, `{ run: relay, fault: { produce: ${fault} } }`);
const lastingError = '{ error: NOT_ENOUGH_REPLICAS, retries: fail }';

describe('a fault on a send', () => {
  test.each([
    ['{ error: NOT_ENOUGH_REPLICAS }', {}, 'sql produce:error', 2],
    [lastingError, {}, 'sql produce:error sql', 0],
    ['{ kind: lost-request, retries: fail }', {}, 'sql produce:no-reply sql', 0],
    ['{ kind: lost-reply, retries: fail }', {}, 'sql produce:no-reply sql', 2],
    // It ends when the call rejects, so the code's own second send succeeds.
    [lastingError, { SENDS: '2' }, 'sql produce:error produce sql', 2],
    // It ends at its limit.
    [lastingError, { RETRIES: '1000000' }, 'sql produce:error', 2],
  ])('%s with %o', async (fault, variables, operations, records) => {
    const entries = relay({ DESIGN: 'gives-up', ...variables });
    expect(await summarize(withFault(fault), entries)).toEqual({ operations, records });
  });

  test('spares a concurrent send', async () => {
    const code = `
      const producer = new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 }).producer();
      await producer.connect();
      const sends = ['a', 'b'].map((value) => producer.send({ topic: 'orders', messages: [{ value }] }));
      await note((await Promise.allSettled(sends)).map(({ status }) => status));`;
    const yaml = `${notes}    fault: { produce: ${lastingError} }\n`;
    expect(await runService(code, {}, yaml)).toEqual([['rejected', 'fulfilled']]);
  });
});

test.each([
  ['fetch', 'KAFKA_STORAGE_ERROR', 'fetch:error'],
  ['commit-offset', 'COORDINATOR_NOT_AVAILABLE', 'fetch sql commit-offset:error'],
])('a lasting fault on a %s crashes the consumer', async (operation, code, operations) => {
  const step = `{ run: billing, fault: { ${operation}: { error: ${code}, retries: fail } } }`;
  const entries = consumer({ DESIGN: 'manual', NO_RESTART: 'yes', LISTENS: 'yes' });
  expect(await summarize(withSteps(batch, step), entries)).toEqual({ operations, records: 2 });
});

test("kafkajs retries as in production under a test runner, but the service sees the runner's NODE_ENV", async () => {
  const code = `
    const producer = new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 }).producer();
    await producer.connect();
    const error = await producer.send({ topic: 'orders', messages: [{ value: 'a' }] }).catch((rejection) => rejection);
    await note([process.env.NODE_ENV, error.retryCount]);`;
  expect(await runService(code, {}, `${notes}    fault: { produce: ${lastingError} }\n`)).toEqual([['test', 5]]);
});

test.each([
  '{ sql: { error: "53200", retries: fail } }',
  '{ produce: { kind: crash-after, retries: fail } }',
  '{ produce: { kind: lost-reply, retries: 3 } }',
])('the fault %s is invalid', async (fault) => {
  const yaml = withSteps(outbox, `{ run: relay, fault: ${fault} }`);
  await expect(runScenario({ yaml }, { entries: relay() })).rejects.toThrow('"retries: fail" only with');
});
