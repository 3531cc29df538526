import { describe, expect, test } from 'vitest';
import { runScenario } from '../../../../src/index.ts';
import { batch, consumer, outbox, relay, withSteps } from './services.ts';

type Entries = ReturnType<typeof consumer>;

/** The operations of the steps, with the result of those that failed, and the final offsets. */
async function summarize(yaml: string, entries: Entries): Promise<string> {
  const { trace } = await runScenario({ yaml }, { entries });
  const operations = trace.steps.flatMap((step) => step.operations);
  const names = operations.map(({ name, client }) => (client === 'ok' ? name : `${name}:${client}`));
  const { log, groups } = trace.final;
  const committed = groups.billing?.orders?.[0]?.committed ?? 'none';
  return `${names.join(' ')}; records: ${log.orders?.[0]?.length}, committed: ${committed}`;
}

async function readRejection(yaml: string, entries: Entries): Promise<string> {
  return runScenario({ yaml }, { entries }).then(String, (error: Error) => error.message);
}

describe('the consumer of an entry', () => {
  test('commits a batch once, and keeps polling after a jump of the clock', async () => {
    const yaml = withSteps(batch, 'run: billing', 'advance: 1h');
    expect(await summarize(yaml, consumer())).toMatchInlineSnapshot(
      `"fetch sql sql commit-offset fetch fetch fetch; records: 2, committed: 2"`,
    );
  });

  test('has its commit rejected after a rebalance, and starts again at the committed offset', async () => {
    const steps = [
      'run: { process: billing, until: commit-offset }',
      'rebalance: { group: billing, without: [billing] }',
    ];
    expect(await summarize(withSteps(batch, ...steps), consumer())).toMatchInlineSnapshot(
      `"fetch sql sql commit-offset:error fetch sql sql commit-offset fetch fetch fetch fetch; records: 2, committed: 2"`,
    );
  });

  test('finishes its current record on SIGTERM, and leaves the rest of the batch', async () => {
    const yaml = withSteps(batch, 'run: { process: billing, until: sql }', 'restart: billing');
    expect(await summarize(yaml, consumer({ STOPS_GRACEFULLY: 'yes' }))).toMatchInlineSnapshot(
      `"fetch sql commit-offset fetch sql commit-offset fetch fetch fetch fetch; records: 2, committed: 2"`,
    );
  });

  test('waits for its partitions if its process subscribes', async () => {
    const yaml = withSteps(batch.replace('group: billing }', 'group: billing, subscribe: true }'), 'advance: 5s');
    expect(await summarize(yaml, consumer())).toMatchInlineSnapshot(
      `"fetch sql sql commit-offset fetch fetch fetch fetch; records: 2, committed: 2"`,
    );
  });

  test('decides where to start if the group resets to the latest offset', async () => {
    expect(await summarize(batch.replace('earliest', 'latest'), consumer())).toMatchInlineSnapshot(
      `"fetch fetch fetch; records: 2, committed: none"`,
    );
  });

  test('resets by its own setting after a seek past the end', async () => {
    const yaml = batch.replace('  - drained\n', '');
    expect(await summarize(yaml, consumer({ SEEK: '11' }))).toMatchInlineSnapshot(
      `"commit-offset fetch; records: 2, committed: 11"`,
    );
  });

  test('gets no verdict if it keeps its offsets outside Kafka', async () => {
    expect(await readRejection(batch, consumer({ DESIGN: 'manual', SEEK: '2' }))).toMatchInlineSnapshot(
      `"billing (consumer.cjs:130) calls seek() past records that its group has not committed, as a service does that keeps its offsets outside Kafka. The invariants read the committed offsets, and cannot judge it. To test it, also commit each offset that it seeks to."`,
    );
  });

  test('gets no verdict beside a second consumer of its group', async () => {
    expect(await readRejection(batch, consumer({ SECOND_GROUP: 'billing' }))).toMatchInlineSnapshot(`
      "billing (consumer.cjs:134) runs two consumers in the group "billing", which is not simulated. If they do different work, give each its own groupId: otherwise each gets only some of its records.
      To test the service as a real process, use "inbox-sim verify"."
    `);
  });

  test('gets the lines for a process that runs its other group', async () => {
    const yaml = batch.replace('groups:', 'groups:\n  audit: { topic: orders }');
    expect(await readRejection(yaml, consumer({ SECOND_GROUP: 'audit' }))).toMatchInlineSnapshot(`
      "billing also has a consumer in the group "audit", whose records no process reads.
      Merge these lines into the scenario. Where a name exists, update it and keep its other keys:
        processes:
          billing-consumer: { program: handler, database: shop, group: audit }
      Give each new process a step, such as "run: billing-consumer", and pass --entry billing-consumer=test/integration/javascript/kafka/consumer.cjs"
    `);
  });

  test('gets the lines for a missing topic and group', async () => {
    expect(await readRejection(batch, consumer({ TOPIC: 'shop.paid', GROUP: 'pay' }))).toMatchInlineSnapshot(`
      "billing reads shop.paid in the group "pay", but the scenario does not say so.
      Merge these lines into the scenario. Where a name exists, update it and keep its other keys:
        topics:
          shop.paid: { partitions: 1 }
        groups:
          pay: { topic: shop.paid, reset: earliest }
        processes:
          billing: { program: handler, database: shop, group: pay }
      Remove the group "billing", which the service did not join."
    `);
  });

  test('does not pass if it never subscribes', async () => {
    expect(await readRejection(batch, consumer({ TOPIC: '' }))).toMatchInlineSnapshot(
      `"billing never subscribed to a topic in the group "billing". Check its groupId, subscribe() and run()."`,
    );
  });
});

describe('the producer of an entry', () => {
  const lostReply = withSteps(outbox, '{ run: relay, fault: { produce: lost-reply } }');

  test('duplicates a batch whose reply is lost', async () => {
    expect(await summarize(lostReply, relay())).toMatchInlineSnapshot(
      `"sql produce:no-reply produce sql sql sql; records: 4, committed: none"`,
    );
  });

  test('does not if it is idempotent', async () => {
    expect(await summarize(lostReply, relay({ DESIGN: 'idempotent' }))).toMatchInlineSnapshot(
      `"sql produce:no-reply produce sql sql sql; records: 2, committed: none"`,
    );
  });

  test('does not time out a send that waits behind a slow one', async () => {
    const yaml = withSteps(outbox, 'run: { process: relay, until: produce }', 'advance: 2m');
    expect(await summarize(yaml, relay({ DESIGN: 'concurrent' }))).toBe(
      'sql produce produce sql sql sql; records: 2, committed: none',
    );
  });

  test('gets the lines for a missing topic', async () => {
    expect(await readRejection(outbox, relay({ TOPIC: 'paid' }))).toMatchInlineSnapshot(`
      "relay (relay.cjs:37) sends to the topic "paid", which the scenario lacks.
      Merge these lines into the scenario. Where a name exists, update it and keep its other keys:
        topics:
          paid: { partitions: 1 }"
    `);
  });

  test('is stopped at a transaction', async () => {
    expect(await readRejection(outbox, relay({ DESIGN: 'transactional' }))).toMatchInlineSnapshot(`
      "relay (relay.cjs:33) uses Kafka transactions, which an entry cannot use.
      To test the service as a real process, use "inbox-sim verify"."
    `);
  });
});
