// A Fetch request waits here until a step or the search takes the operation `fetch`. The client's own empty polls are
// not operations.

import { present } from '../../../common/base/assert.js';
import type { LogRecord, PartitionOffset } from '../../../common/model/record.js';
import { pollException } from '../../../servers/kafka/client/exceptions.js';
import { partitionName } from '../../../servers/kafka/client/topic-partition.js';
import { isolationLevels } from '../../../servers/kafka/protocol/fetch.js';
import type { RecordBatch } from '../../../servers/kafka/protocol/record-batch.js';
import { bytesToText, createBatch } from '../../../servers/kafka/protocol/record-text.js';
import { encodeBatches } from '../../../servers/wire/kafka/codec/batches.js';
import type { ConsumerSession } from '../../../simulator/engine/clients/consumer-session.js';
import { FetchCall } from '../../../simulator/engine/operations/consumer-calls.js';
import { injectedFailure } from '../../../simulator/engine/operations/kafka-call.js';
import type { ClientResult } from '../../../simulator/engine/operations/send-with-fault.js';
import type { ServerResult } from '../../../simulator/engine/operations/server-call.js';
import type { PendingCall, ProgramInstance } from '../instance.js';
import { type Exchange, loseRequest, toFailure } from './exchange.js';
import type { Member, Members } from './members.js';
import { kafkaProblems } from './problems.js';

interface Poll {
  readonly exchange: Exchange<'Fetch'>;
  /** Undefined for a consumer that the scenario does not test. */
  readonly member: Member | undefined;
  readonly positions: readonly PartitionOffset[];
  /** The latest turn whose effects the request reflects. */
  turn: number;
}

/** A client limits a reply by its size, which the records of a scenario rarely reach. */
const maxRecords = 1000;

/** Leaves every failure to the service's own client. */
class PollCall extends FetchCall {
  constructor(consumer: ConsumerSession) {
    super(consumer, maxRecords, { topic: null, partition: null }, 'many');
    this.client.noReply = loseRequest;
  }

  override async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, pollException('fetch', code) ?? 'KafkaException');
  }
}

/** The long polls of one start of a service. */
export class Polls {
  /** Whether the operation `fetch` has begun, and has no result yet. */
  isFetching = false;
  #polls: Poll[] = [];

  constructor(
    readonly instance: ProgramInstance,
    readonly members: Members,
  ) {}

  /** Where the tested consumers want to continue. */
  get positions(): PartitionOffset[] {
    return this.#tested.flatMap(({ positions }) => positions);
  }

  isWaiting(member: Member): boolean {
    return this.#tested.some((poll) => poll.member === member);
  }

  add(exchange: Exchange<'Fetch'>): void {
    const { topics } = exchange.body;
    const member = this.members.findReader(topics[0]?.topic ?? '');
    if (member?.isEvicted) {
      // A real client hears this from its next heartbeat, and reacts in the same way. That would take time.
      exchange.fail('UNKNOWN_MEMBER_ID');
      return;
    }
    const positions = topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, fetchOffset: offset }) => ({ topic, partition, offset })),
    );
    this.#polls.push({ exchange, member, positions, turn: this.instance.turns });
  }

  /** A client acts on a resume, a seek or a stop only between polls, so they end whenever other code has run. */
  async refresh(): Promise<void> {
    const { instance } = this;
    const outdated = this.#polls.filter(({ turn }) => turn !== instance.turns);
    if (outdated.length === 0) return;
    this.#polls = this.#polls.filter((poll) => !outdated.includes(poll));
    for (const { exchange, positions } of outdated) instance.post(['empty poll', positions], () => exchange.reply({}));
    await instance.settle();
    for (const poll of this.#polls) poll.turn = instance.turns;
  }

  /** Seeks and pauses the simulated consumer as the polls ask. `onRewind` gets a record that is wanted again. */
  moveConsumer(consumer: ConsumerSession, onRewind: (position: PartitionOffset) => void): void {
    const wanted = new Map(this.positions.map((position) => [partitionName(position), position]));
    if (wanted.size === 0 || this.isFetching) return;
    const { client, owner: actor } = consumer;
    for (const { topic, partition } of client.assigned()) {
      const position = wanted.get(partitionName({ topic, partition }));
      const isPaused = client.paused(topic).includes(partition);
      if (isPaused === Boolean(position))
        consumer.setPaused(isPaused ? 'resume' : 'pause', { actor, topic, partition });
      // The simulated consumer skips markers and aborted records, which the client never gets.
      const current = client.gapStart(partition, topic) ?? 0;
      if (!position || (position.offset === current && client.position(partition, topic) !== null)) continue;
      if (position.offset < current) onRewind(position);
      consumer.seek(partition, position.offset, topic);
    }
  }

  /** One operation serves all waiting polls. `onResult` gets the records, or null after a failure. */
  createFetch(onResult: (records: readonly LogRecord[] | null) => void): PendingCall {
    const consumer = present(this.instance.process.consumer, 'consumer');
    const polls = this.#tested;
    this.#polls = this.#polls.filter((poll) => !polls.includes(poll));
    this.isFetching = true;
    const settle = (result: ClientResult) => {
      this.isFetching = false;
      const failure = toFailure(result);
      const records = result.kind === 'value' ? (result.value as LogRecord[]) : [];
      for (const poll of polls) {
        this.#checkIsolation(poll, consumer);
        if (failure) this.instance.post(failure, () => poll.exchange.fail(failure));
        else this.#answer(poll, records);
      }
      onResult(failure ? null : records);
    };
    return { signal: { kind: 'call', call: new PollCall(consumer), settle }, state: 'fetch' };
  }

  get #tested(): Poll[] {
    return this.#polls.filter(({ member, exchange }) => member && exchange.channel.state === 'open');
  }

  #answer(poll: Poll, records: readonly LogRecord[]): void {
    const { broker } = this.instance.process.world;
    const logs = new Map<string, { topic: string; partition: number; end: number; records: LogRecord[] }>();
    for (const record of records.filter(({ topic }) => poll.member?.topics.includes(topic))) {
      const { topic, partition } = record;
      const end = broker.partition(topic, partition).highWatermark;
      const log = logs.get(partitionName(record)) ?? { topic, partition, end, records: [] };
      log.records.push(record);
      logs.set(partitionName(record), log);
    }
    if (logs.size === 0) {
      this.#polls.push(poll);
      return;
    }
    const responses = [...logs.values()].map(({ topic, partition: partitionIndex, end, records: fetched }) => ({
      topic,
      partitions: [
        { partitionIndex, highWatermark: end, lastStableOffset: end, records: encodeBatches(fetched.map(toBatch)) },
      ],
    }));
    this.instance.post([...logs.values()], () => poll.exchange.reply({ responses }));
  }

  #checkIsolation({ exchange }: Poll, { client, world, owner: name }: ConsumerSession): void {
    const level =
      exchange.body.isolationLevel === isolationLevels.read_committed ? 'read_committed' : 'read_uncommitted';
    if (level !== client.config['isolation.level'] && world.recorder.monitor.world.transactions.size > 0)
      this.instance.fail(kafkaProblems.isolation({ name, location: null }, level));
  }
}

/** Undoes `bytesToText` for binary data. */
function restoreBinary(encodedText: Uint8Array | null): Uint8Array | null {
  const text = encodedText && bytesToText(encodedText);
  const bytes = text?.startsWith('\\x') && Buffer.from(text.slice(2), 'hex');
  return bytes && bytesToText(bytes) === text ? bytes : encodedText;
}

function toBatch(record: LogRecord): RecordBatch {
  const batch = createBatch(record, record.timestamp);
  const records = batch.records.map(({ key, value, headers, ...position }) => ({
    ...position,
    key: restoreBinary(key),
    value: restoreBinary(value),
    headers: headers.map((header) => ({ ...header, value: restoreBinary(header.value) })),
  }));
  return { ...batch, baseOffset: record.offset, records };
}
