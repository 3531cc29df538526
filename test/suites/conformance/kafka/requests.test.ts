import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import type { Address } from '../../../../src/servers/wire/kafka/cluster.ts';
import { openKafkaPort } from '../../../../src/servers/wire/kafka/port.ts';
import { simulatedCluster } from '../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';
import { rawClient } from '../../../support/kafka/scripted-cluster.ts';
import { differingReplies } from './differs.ts';
import { compaction } from './requests/compaction.ts';
import { configs } from './requests/configs.ts';
import { consumerGroups } from './requests/consumer-groups.ts';
import { groups } from './requests/groups.ts';
import { Interview } from './requests/interview.ts';
import { logs } from './requests/logs.ts';
import { topics } from './requests/topics.ts';
import { transactions } from './requests/transactions.ts';

/** `npm run generate:kafka-recordings` gives the address of the Kafka that it has started, and the test then records it. */
const realKafka = process.env.INBOX_SIM_RECORDED_KAFKA;
const interviews = { topics, configs, logs, groups, transactions, compaction, 'consumer-groups': consumerGroups };
const fileOf = (name: string) => new URL(`./requests/${name}.txt`, import.meta.url);

const withoutWaits = {
  'group.initial.rebalance.delay.ms': 0,
  'group.consumer.assignment.interval.ms': 0,
  'log.cleaner.backoff.ms': 5,
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': 5,
};

function recordingOf(name: string): Map<string, string> {
  const lines = readFileSync(fileOf(name), 'utf8').trimEnd().split('\n');
  return new Map(lines.map((line) => [line.slice(0, line.indexOf(': ')), line.slice(line.indexOf(': ') + 2)]));
}

async function simulatedKafka(): Promise<Address> {
  const cluster = simulatedCluster(new Broker(withoutWaits, Date.now()));
  const port = await openKafkaPort({ port: 0, cluster, onEvent: () => {} });
  onTestFinished(async () => void (await port.close()));
  return port.address;
}

it.each(Object.entries(interviews))(
  'the server answers requests about %s as Kafka did',
  async (name, interview) => {
    const address = realKafka ? { host: '127.0.0.1', port: Number(realKafka.split(':')[1]) } : await simulatedKafka();
    const broker = new Interview(address, await rawClient(address), realKafka !== undefined);
    await interview(broker);
    const linesOf = (answers: Iterable<[string, string]>) => [...answers].map(([what, text]) => `${what}: ${text}\n`);
    if (realKafka) return writeFileSync(fileOf(name), linesOf(broker.answers).join(''));
    const recorded = recordingOf(name);
    const listed = Object.keys(differingReplies).filter((what) => recorded.has(what));
    const agreeing = listed.filter((what) => recorded.get(what) === broker.answers.get(what));
    expect(agreeing, 'They agree now: take them out of differs.ts.').toEqual([]);
    const others = (answers: Map<string, string>) => linesOf([...answers].filter(([what]) => !listed.includes(what)));
    expect(others(broker.answers).join('')).toBe(others(recorded).join(''));
  },
  120_000,
);

it('every listed difference is about a recorded request', () => {
  const recorded = Object.keys(interviews).flatMap((name) => [...recordingOf(name).keys()]);
  expect(Object.keys(differingReplies).filter((what) => !recorded.includes(what))).toEqual([]);
});
