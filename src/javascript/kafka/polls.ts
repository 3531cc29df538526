// A Fetch request waits here until a step or the search takes the operation `fetch`. The client's own empty polls are
// not operations.

import { assertDefined } from '../../common/base/assert.ts';
import type { LogRecord, PartitionOffset } from '../../common/model/record.ts';
import { pollException } from '../../servers/kafka/client/exceptions.ts';
import { partitionName } from '../../servers/kafka/client/topic-partition.ts';
import { isolationLevels } from '../../servers/kafka/protocol/fetch.ts';
import type { RecordBatch } from '../../servers/kafka/protocol/record-batch.ts';
import { bytesToText, createBatch } from '../../servers/kafka/protocol/record-text.ts';
import { encodeBatches } from '../../servers/wire/kafka/codec/batches.ts';
import { errorNumber } from '../../servers/wire/kafka/codec/error-codes.ts';
import type { ConsumerSession } from '../../simulator/engine/clients/consumer-session.ts';
import { FetchCall } from '../../simulator/engine/operations/consumer-calls.ts';
import { injectedFailure } from '../../simulator/engine/operations/kafka-call.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import type { ServerResult } from '../../simulator/engine/operations/server-call.ts';
import { restartPosition } from '../../simulator/trace/restart-position.ts';
import type { PendingCall, ProgramInstance } from '../instance/instance.ts';
import { type Exchange, loseRequest, type RequestFailure, toFailure } from './exchange.ts';
import type { LastingFaults } from './lasting-faults.ts';
import type { Members } from './members.ts';
import type { Seek } from './peer.ts';
import { kafkaProblems } from './problems.ts';

interface Poll {
  readonly exchange: Exchange<'Fetch'>;
  /** False for a consumer of another group. */
  readonly isTested: boolean;
  readonly positions: readonly PartitionOffset[];
  /** The latest turn whose effects the request reflects. */
  turn: number;
}

/** A client limits a reply by its size, which the records of a scenario rarely reach. */
const maxRecords = 1000;

/** Leaves every failure to the service's own client. */
class PollCall extends FetchCall {
  constructor(consumer: ConsumerSession, limit: number) {
    super(consumer, limit, { topic: null, partition: null }, 'many');
    this.client.noReply = loseRequest;
  }

  override async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, pollException('fetch', code) ?? 'KafkaException');
  }
}

/** The long polls of one start of a service. */
export class Polls {
  readonly instance: ProgramInstance;
  readonly members: Members;
  readonly lastingFaults: LastingFaults;
  /** Whether the operation `fetch` has begun, and has no result yet. */
  isFetching = false;
  #polls: Poll[] = [];
  /** The latest call of `seek()` for each partition. */
  readonly #seeks = new Map<string, Seek>();
  /** The seeks that have skipped records which the group had not committed. */
  readonly #forwardSeeks: Seek[] = [];

  constructor(instance: ProgramInstance, members: Members, lastingFaults: LastingFaults) {
    this.instance = instance;
    this.members = members;
    this.lastingFaults = lastingFaults;
  }

  /** Where the tested consumer wants to continue; empty unless it waits in a poll. */
  get positions(): readonly PartitionOffset[] {
    return this.#tested?.positions ?? [];
  }

  /** Whether any consumer of the service waits for records. */
  get isWaiting(): boolean {
    return this.isFetching || this.#polls.some(({ exchange }) => exchange.channel.state === 'open');
  }

  /** A seek past records that are still uncommitted. */
  get uncommittedSeek(): Seek | undefined {
    return this.#forwardSeeks.find((seek) => this.#isAheadOfGroup(seek));
  }

  noteSeek(seek: Seek): void {
    this.#seeks.set(partitionName(seek), seek);
  }

  add(exchange: Exchange<'Fetch'>): void {
    const { topics } = exchange.body;
    const { tested } = this.members;
    const isTested = topics.some(({ topic }) => tested?.topics.includes(topic));
    const positions = topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, fetchOffset: offset }) => ({ topic, partition, offset })),
    );
    const invalid = isTested && positions.find((position) => this.#isOutOfRange(position));
    const retryError = isTested && this.lastingFaults.refuse('fetch');
    // A real client hears of an eviction from its next heartbeat, and reacts in the same way. That would take time.
    if (isTested && tested?.isEvicted) exchange.fail('UNKNOWN_MEMBER_ID');
    else if (retryError) exchange.fail(retryError);
    else if (invalid) {
      const partitions = [{ partitionIndex: invalid.partition, errorCode: errorNumber('OFFSET_OUT_OF_RANGE') }];
      exchange.reply({ responses: [{ topic: invalid.topic, partitions }] });
    } else this.#polls.push({ exchange, isTested, positions, turn: this.instance.turns });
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
      const seek = this.#seeks.get(partitionName(position));
      if (position.offset < current) onRewind(position);
      else if (seek?.offset === position.offset && this.#isAheadOfGroup(seek)) this.#forwardSeeks.push(seek);
      consumer.seek(partition, position.offset, topic);
    }
  }

  /** `onResult` gets the records, or null after a failure. */
  createFetch(isPartial: boolean, onResult: (records: readonly LogRecord[] | null) => void): PendingCall {
    const consumer = assertDefined(this.instance.process.consumer, 'consumer');
    const poll = assertDefined(this.#tested, 'poll');
    this.#polls = this.#polls.filter((other) => other !== poll);
    this.isFetching = true;
    const settle = (result: ClientResult) => {
      this.isFetching = false;
      const failure = toFailure(result);
      const records = result.kind === 'value' ? (result.value as LogRecord[]) : [];
      this.#checkIsolation(poll, consumer);
      if (failure) this.#fail(poll, failure);
      else this.#answer(poll, records);
      onResult(failure ? null : records);
    };
    return {
      signal: { kind: 'call', call: new PollCall(consumer, isPartial ? 1 : maxRecords), settle },
      state: 'fetch',
    };
  }

  get #tested(): Poll | undefined {
    return this.#polls.findLast(({ isTested, exchange }) => isTested && exchange.channel.state === 'open');
  }

  #isAheadOfGroup({ topic, partition, offset }: PartitionOffset): boolean {
    const { world, name } = this.instance.process;
    const state = world.recorder.monitor.world;
    const group = assertDefined(state.groupOf(name), 'group');
    // After an offset past the end of the log, the client's own reset policy decides.
    const committed = state.committed(group.name, topic, partition);
    return offset > (committed ?? restartPosition(state, group, partition, topic) ?? offset);
  }

  #isOutOfRange({ topic, partition, offset }: PartitionOffset): boolean {
    return this.instance.readBroker(() => {
      const { start, end } = this.instance.process.world.broker.partition(topic, partition);
      return offset < start || offset > end;
    });
  }

  #fail({ exchange }: Poll, failure: RequestFailure): void {
    const lasts = this.lastingFaults.isCurrent;
    this.instance.post([failure, lasts], () => {
      if (lasts) this.lastingFaults.begin('fetch', failure);
      exchange.fail(failure);
    });
  }

  #answer(poll: Poll, records: readonly LogRecord[]): void {
    const { broker } = this.instance.process.world;
    const logs = new Map<string, { topic: string; partition: number; end: number; records: LogRecord[] }>();
    for (const record of records) {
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
