// Runs only through ../main.mjs, which builds the programs and starts the real Kafka.

import { describe, test } from 'vitest';
import {
  administer,
  authenticate,
  beRefused,
  compress,
  loseReplies,
  type Subject,
  shareAndResume,
} from '../../support/kafka/clients/checks.ts';
import type { Refused } from '../../support/kafka/clients/client.ts';
import { type Library, libraries } from '../../support/kafka/clients/libraries.ts';
import { type Broker, Stage } from '../../support/kafka/clients/stage.ts';
import {
  commitAbortAndFence,
  commitOnce,
  copyExactlyOnce,
  readCompacted,
  rebalanceCooperatively,
  surviveElections,
} from '../../support/kafka/clients/transaction-checks.ts';
import { serviceBugs, verifyWithBothProtocols } from '../../support/kafka/clients/verify-checks.ts';
import { tools } from './kafka-tools.ts';

const { brokers, commands } = JSON.parse(process.env.INBOX_SIM_CLIENTS!) as {
  brokers: Broker[];
  commands: Record<string, string[]>;
};

function testLibrary(broker: Broker, subject: Subject): void {
  const open = () => Stage.open(broker);
  test('members share a topic, commit, are killed and resume', async () => shareAndResume(await open(), subject, true));
  test(`reads back ${subject.compressions.join(', ')}`, async () => compress(await open(), subject));
  test('administers topics and describes a group', async () => administer(await open(), subject));
  if (!subject.lacksTransactions) test('commits a transaction', async () => commitOnce(await open(), subject));
  if (subject.fenced) {
    test('commits, aborts, is fenced, and reads at both isolation levels', async () =>
      commitAbortAndFence(await open(), subject));
    test('copies records with their offsets in transactions', async () => copyExactlyOnce(await open(), subject));
    test('rebalances cooperatively', async () => rebalanceCooperatively(await open(), subject));
    test('reads compressed batches after compaction', async () => readCompacted(await open(), subject));
  }
  if (subject.rejections['consumer-protocol'] && broker.kind === 'simulated')
    test('members of the consumer group protocol share a topic, commit, are killed and resume', async () =>
      shareAndResume(await open(), subject, false, 'consumer-protocol'));
  if (broker.kind === 'simulated')
    test('continues when leaders change', async () => surviveElections(await open(), subject));
  if (broker.kind === 'real') return;
  test('continues after lost replies to a produce and a commit', async () => loseReplies(await open(), subject));
  for (const feature of ['sasl', 'scram'] as const)
    test(`produces and consumes with ${feature}`, async () =>
      authenticate(await Stage.open(broker, '--tls'), subject, feature));
  const isRefused = (feature: Refused) => feature === 'tls' || broker.kind === 'forwarded';
  for (const feature of (Object.keys(subject.rejections) as Refused[]).filter(isRefused))
    test(`is refused ${feature}`, async () => beRefused(await open(), subject, feature));
}

for (const broker of brokers) {
  for (const [name, command] of Object.entries(commands)) {
    if (tools[name]?.needsKafka3 && broker.kind !== 'simulated') continue;
    describe(`${name}, ${broker.kind}`, { timeout: 180_000 }, () => {
      const library = (libraries as Record<string, Library>)[name];
      if (name === 'confluent-kafka' && broker.kind === 'simulated')
        test.each(Object.keys(serviceBugs) as (keyof typeof serviceBugs)[])(
          'verify gives a service with the bug "%s" the same verdict with both group protocols',
          (bug) => verifyWithBothProtocols(command[0]!, bug),
          600_000,
        );
      if (library) testLibrary(broker, { ...library, command });
      else test(tools[name]!.does, async () => tools[name]!.check(await Stage.open(broker), command));
    });
  }
}
