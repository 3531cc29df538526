// Kafka's command-line tools, kcat, and a program for an old kafka-go.
import { spawn } from 'node:child_process';
import { expect, onTestFinished } from 'vitest';
import { ended } from '../../support/cli.ts';
import { commit, kafkajsCommand, record } from '../../support/kafka/clients/client.ts';
import { pollOptions } from '../../support/kafka/clients/running.ts';
import type { Stage } from '../../support/kafka/clients/stage.ts';

type Check = (stage: Stage, command: readonly string[]) => Promise<void>;

/** Runs a tool that must succeed, and returns the lines of its output with single spaces. */
async function linesOf([command, ...args]: readonly string[], input = ''): Promise<string[]> {
  const child = spawn(command!, args);
  onTestFinished(() => void child.kill('SIGKILL'));
  child.stdin.end(input);
  const { code, out, err } = await ended(child);
  expect(code, out + err).toBe(0);
  return out.split('\n').flatMap((line) => line.trim().replace(/\s+/g, ' ') || []);
}

const kcat: Check = async (stage, command) => {
  const { brokers, topic, group } = stage;
  const run = (args: string, input?: string) => linesOf([...command, '-b', brokers, ...args.split(' ')], input);
  const [metadata] = await run(`-L -J -t ${topic}`);
  const { host, port } = (await stage.admin.describeCluster()).brokers[0]!;
  expect(JSON.parse(metadata!)).toMatchObject({
    brokers: [{ name: `${host}:${port}` }],
    topics: [{ topic, partitions: [{ partition: 0 }, { partition: 1 }, { partition: 2 }] }],
  });

  await run(`-P -t ${topic} -p 0 -K : -Z -H type=paid`, 'a:1\nb:\n');
  for (const codec of ['gzip', 'snappy', 'lz4', 'zstd']) await run(`-P -t ${topic} -p 1 -z ${codec}`, codec.repeat(50));
  const all = [
    '0/0/a/1/type=paid',
    '0/1/b/NULL/type=paid',
    ...['gzip', 'snappy', 'lz4', 'zstd'].map((codec, offset) => `1/${offset}/NULL/${codec.repeat(50)}/`),
  ];
  const format = '-e -Z -f %p/%o/%k/%s/%h\\n';
  expect((await run(`-C -t ${topic} ${format}`)).sort()).toEqual(all);
  expect(await run(`-C -t ${topic} -p 1 -o -1 ${format}`)).toEqual(all.slice(-1));
  expect(await run(`-Q -t ${topic}:1:1`)).toEqual([`${topic} [1] offset 0`]);
  expect((await run(`-G ${group} -X auto.offset.reset=earliest ${format} ${topic}`)).sort()).toEqual(all);
  expect(await stage.committed()).toEqual([2, 4, -1]);
};

const topics: Check = async (stage, command) => {
  const run = (args: string) => linesOf([...command, '--bootstrap-server', stage.brokers, ...args.split(' ')]);
  const topic = `${stage.topic}-new`;
  const listed = async () => (await run('--list')).filter((name) => name.startsWith(stage.topic));
  expect(await run(`--create --topic ${topic} --partitions 1 --config retention.ms=3600000`)).toEqual([
    `Created topic ${topic}.`,
  ]);
  expect(await run(`--alter --topic ${topic} --partitions 2`)).toEqual([]);
  expect(await run(`--describe --topic ${topic}`)).toEqual([
    expect.stringMatching(/ PartitionCount: 2 ReplicationFactor: 1 Configs: .*retention\.ms=3600000/),
    expect.stringMatching(/ Partition: 0 Leader: (\d) Replicas: \1 Isr: \1 /),
    expect.stringMatching(/ Partition: 1 Leader: (\d) Replicas: \1 Isr: \1 /),
  ]);
  expect(await listed()).toEqual([stage.topic, topic]);
  expect(await run(`--delete --topic ${topic}`)).toEqual([]);
  expect(await listed()).toEqual([stage.topic]);
};

const consumerGroups: Check = async (stage, command) => {
  const { topic, group } = stage;
  const run = (args: string) => linesOf([...command, '--bootstrap-server', stage.brokers, ...args.split(' ')]);
  const rows = async (args: string) =>
    (await run(`--group ${group} ${args}`))
      .filter((line) => line.startsWith(group))
      .map((line) => line.replace(/reader-\S+/, 'MEMBER'))
      .sort();
  const member = stage.start(kafkajsCommand, 'reader');
  await stage.produce(member, [
    ...[0, 1, 2].map((number) => record(number, null, 'done', commit)),
    ...[1, 2, 2].map((number) => record(number, null, 'uncommitted')),
  ]);
  await stage.join(member);
  await expect.poll(() => stage.committed(), pollOptions).toEqual([1, 1, 1]);

  expect(await run('--list')).toContain(group);
  expect(await rows('--describe')).toEqual([
    `${group} ${topic} 0 1 1 0 MEMBER /127.0.0.1 reader`,
    `${group} ${topic} 1 1 2 1 MEMBER /127.0.0.1 reader`,
    `${group} ${topic} 2 1 3 2 MEMBER /127.0.0.1 reader`,
  ]);
  expect(await rows('--describe --members')).toEqual([`${group} MEMBER /127.0.0.1 reader 3`]);
  expect(await rows('--describe --state')).toEqual([expect.stringMatching(/ RoundRobinAssigner Stable 1$/)]);

  expect(await member.end()).toBe(0);
  expect(await rows(`--reset-offsets --to-latest --topic ${topic} --execute`)).toEqual([
    `${group} ${topic} 0 1`,
    `${group} ${topic} 1 2`,
    `${group} ${topic} 2 3`,
  ]);
  expect(await stage.committed()).toEqual([1, 2, 3]);
};

const goConn: Check = async ({ brokers, topic, group }, command) => {
  expect(await linesOf([...command, brokers, `${topic}-new`, group])).toEqual([
    'brokers 1',
    'partitions 2',
    'offsets 0 2',
    'by time 0',
    'read gzip',
    'consumed plain',
    'consumed gzip',
    'deleted true',
  ]);
};

interface Tool {
  readonly does: string;
  readonly check: Check;
  /** Set if Kafka 4 rejects the tool's requests, so that only the simulated broker is tested. */
  readonly needsKafka3?: true;
}

export const tools: Record<string, Tool> = {
  'kafka-go-conn': { does: 'creates, writes, seeks, reads, commits and deletes', check: goConn, needsKafka3: true },
  kcat: { does: 'lists, produces, consumes alone and in a group, and finds an offset by time', check: kcat },
  'kafka-topics': { does: 'creates, alters, describes, lists and deletes', check: topics },
  'kafka-consumer-groups': { does: 'lists, describes members and lag, and resets offsets', check: consumerGroups },
};
