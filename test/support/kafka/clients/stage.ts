import { randomUUID } from 'node:crypto';
import kafkajs, { type Admin } from 'kafkajs';
import { expect, onTestFinished } from 'vitest';
import { decodeBatches } from '../../../../src/servers/wire/kafka/codec/batches.ts';
import { bin } from '../../../support/built.ts';
import { KafkaUser } from '../kafka-user.ts';
import { Client, type Delivery, type Feature, partitionOf } from './client.ts';
import { pollOptions, Running } from './running.ts';

/** What the clients talk to: `serve`, a real Kafka, or a real Kafka through `serve --kafka`. */
export type Broker =
  | { readonly kind: 'simulated'; readonly scenario?: string }
  | { readonly kind: 'real' | 'forwarded'; readonly address: string };

export interface Group {
  readonly state: string;
  /** The partitions of each member, by its client id. */
  readonly members: Record<string, number[]>;
}

export const partitions = [0, 1, 2];

/** One test's broker, with a new topic of three partitions, and an admin client that looks at its state. */
export class Stage {
  readonly brokers: string;
  /** Null if the clients talk to a real Kafka directly. */
  readonly serve: Running | null;
  readonly admin: Admin;
  readonly topic: string;
  readonly group: string;
  #user: KafkaUser | undefined;
  readonly #ends = partitions.map(() => 0);

  private constructor(brokers: string, serve: Running | null, admin: Admin, topic: string, group: string) {
    this.brokers = brokers;
    this.serve = serve;
    this.admin = admin;
    this.topic = topic;
    this.group = group;
  }

  static async open(broker: Broker, ...flags: readonly string[]): Promise<Stage> {
    const command = [process.execPath, bin, 'serve', '--lang', 'en', ...flags];
    if (broker.kind === 'forwarded') command.push('--kafka', broker.address);
    if (broker.kind === 'simulated' && broker.scenario) command.push(broker.scenario);
    const serve = broker.kind === 'real' ? null : new Running('serve', command);
    const brokers = broker.kind === 'real' ? broker.address : (await serve!.line(/^KAFKA_BROKERS=/)).split('=')[1]!;
    const admin = new kafkajs.Kafka({
      brokers: [brokers],
      clientId: 'test',
      logLevel: kafkajs.logLevel.NOTHING,
    }).admin();
    onTestFinished(() => admin.disconnect());
    // A real Kafka serves many tests.
    const suffix = randomUUID().slice(0, 6);
    const stage = new Stage(brokers, serve, admin, `orders-${suffix}`, `billing-${suffix}`);
    await admin.createTopics({ topics: [{ topic: stage.topic, numPartitions: 3 }], waitForLeaders: false });
    await expect.poll(() => stage.ends(), pollOptions).toEqual([0, 0, 0]);
    return stage;
  }

  start(command: readonly string[], id: string, feature?: Feature): Client {
    const caFile = this.serve?.lines.find((line) => line.startsWith('TLS_CA='))?.slice('TLS_CA='.length);
    return new Client(command, this.brokers, id, feature, { TLS_CA: caFile });
  }

  /** Returns the records with their expected offsets. */
  async produce(client: Client, records: readonly string[], compression = 'none'): Promise<Delivery[]> {
    await client.call('produce', this.topic, compression, ...records);
    return records.map((record) => ({ offset: this.#ends[partitionOf(record)]!++, record }));
  }

  async join(client: Client): Promise<void> {
    await client.call('consume', this.topic, this.group);
  }

  /** Sends a command to `serve` and waits for the response. */
  async order(line: string, answer: RegExp): Promise<void> {
    this.serve!.write(line);
    await this.serve!.line(answer, this.serve!.lines.length);
  }

  async ends(): Promise<number[]> {
    const offsets = await this.admin.fetchTopicOffsets(this.topic);
    return offsets.toSorted((one, other) => one.partition - other.partition).map(({ high }) => Number(high));
  }

  /** -1 stands for no offset. */
  async committed(name = this.topic): Promise<number[]> {
    const [topic] = await this.admin.fetchOffsets({ groupId: this.group, topics: [name] });
    return topic!.partitions
      .toSorted((one, other) => one.partition - other.partition)
      .map(({ offset }) => Number(offset));
  }

  /** The offsets that have a record in partition 0. */
  async offsetsIn(topic: string): Promise<number[]> {
    const user = new KafkaUser({ host: '127.0.0.1', port: Number(this.brokers.split(':')[1]) });
    const { topicId, leaders } = await user.topic(topic);
    const offsets: number[] = [];
    for (;;) {
      const partitions = [{ fetchOffset: (offsets.at(-1) ?? -1) + 1, partitionMaxBytes: 2 ** 20 }];
      const { responses } = await user.askAt(leaders[0]!, 'Fetch', { topics: [{ topicId, partitions }] });
      const batches = await decodeBatches(responses[0]!.partitions[0]!.records!, 2 ** 20);
      if (batches.length === 0) return offsets;
      offsets.push(
        ...batches.flatMap(({ baseOffset, records }) => records.map((record) => baseOffset + record.offsetDelta)),
      );
    }
  }

  async described(): Promise<Group> {
    this.#user ??= new KafkaUser({ host: '127.0.0.1', port: Number(this.brokers.split(':')[1]) });
    const [group] = (await this.#user.ask('ConsumerGroupDescribe', { groupIds: [this.group] })).groups;
    if (group?.errorCode === 0) {
      const entries = group.members.map(({ clientId, assignment }) => [
        clientId,
        assignment.topicPartitions.flatMap((topic) => topic.partitions).sort(),
      ]);
      return { state: group.groupState, members: Object.fromEntries(entries) };
    }
    const { state, members } = (await this.admin.describeGroups([this.group])).groups[0]!;
    const assigned = (bytes: Buffer) =>
      (bytes.length > 0 && kafkajs.AssignerProtocol.MemberAssignment.decode(bytes)?.assignment[this.topic]) || [];
    const entries = members.map(({ clientId, memberAssignment }) => [clientId, assigned(memberAssignment).toSorted()]);
    return { state, members: Object.fromEntries(entries) };
  }

  /** Waits until exactly these members share the topic, each with some of its partitions. */
  async shared(...clients: readonly Client[]): Promise<Group['members']> {
    let members: Group['members'] = {};
    const look = async () => {
      const group = await this.described();
      members = group.members;
      const busy = Object.keys(members).filter((id) => members[id]!.length > 0);
      const assigned = Object.values(members).flat().sort();
      return { state: group.state, members: Object.keys(members).sort(), busy: busy.sort(), assigned };
    };
    const ids = clients.map(({ id }) => id).sort();
    await expect.poll(look, pollOptions).toEqual({ state: 'Stable', members: ids, busy: ids, assigned: partitions });
    return members;
  }
}
