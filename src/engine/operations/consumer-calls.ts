import { present } from '../../base/assert.js';
import type { SentCommit } from '../../kafka/async-commits.js';
import { KafkaRefusal } from '../../kafka/errors.js';
import { pollException } from '../../kafka/seen-errors.js';
import { eventIdOf, type LogRecord } from '../../model/record.js';
import { type ConsumedRecord, KafkaError } from '../../programs/ports.js';
import type { RecordRef } from '../../trace/event.js';
import type { ConsumerSession } from '../clients/consumer-session.js';
import { failureOf, injectedFailure, KafkaCall } from './kafka-call.js';
import { type NoReply, type ServerCall, type ServerResult, successResult } from './server-call.js';

/** What a program asks for: one record. */
export function fetchOne(consumer: ConsumerSession): ServerCall {
  return new FetchCall(consumer, 1, null, 'one');
}

/** What a program commits: one offset, waiting for the answer. */
export function commitOne(consumer: ConsumerSession, partition: number, offset: number): ServerCall {
  return new CommitOffsetCall(consumer, partition, offset, '', false);
}

/** Takes the next records of the consumer's partitions. Positions move when the client sees the records. */
export class FetchCall extends KafkaCall {
  readonly name = 'fetch';

  constructor(
    readonly consumer: ConsumerSession,
    readonly max: number,
    /** Null: whichever has something. */
    readonly partition: number | null,
    /** A program takes one record at a time, and gets it with the log start that every response carries. */
    readonly shape: 'one' | 'many',
  ) {
    super(consumer.world);
  }

  execute(): ServerResult {
    const { client, group, firstPartition } = this.consumer;
    const { world, max } = this;
    const now = world.now();
    this.consumer.poll();
    const ready = client.ready(now).filter((partition) => this.partition === null || partition === this.partition);
    world.recordKafkaEvents();
    if (ready.length === 0) {
      client.waitInPoll();
      return this.#resultFor([]);
    }
    const partitions = ready.toSorted(
      (one, other) => Number(other === firstPartition) - Number(one === firstPartition),
    );
    const records: RecordRef[] = [];
    for (const partition of partitions) {
      const log = world.cluster.partition(group.topic, partition);
      for (let offset = client.position(partition) ?? 0; records.length < max; offset++) {
        const record = offset < log.highWatermark ? log.read(offset) : null;
        if (!record) break;
        records.push({ topic: group.topic, partition, offset: record.offset, event: eventIdOf(record.value) });
      }
    }
    return this.#resultFor(records);
  }

  /** A fetch without a reply is an empty poll: the client asks again with the next one. */
  override noReply(): NoReply {
    return { value: this.shape === 'one' ? null : [] };
  }

  async refuse(code: string): Promise<ServerResult> {
    return injectedFailure(code, pollException('fetch', code), this.#resultFor([]));
  }

  #resultFor(records: readonly RecordRef[]): ServerResult {
    const read = () => records.flatMap(({ partition }) => this.consumer.client.read(partition) ?? []);
    if (this.shape === 'many') return successResult({ kind: 'records', records }, read);
    return successResult({ kind: 'record', record: records[0] ?? null }, () => this.#toConsumedRecord(read()[0]));
  }

  #toConsumedRecord(record: LogRecord | undefined): ConsumedRecord | null {
    if (!record) return null;
    const { topic, partition, offset, key, value, headers } = record;
    const logStart = this.world.cluster.partition(topic, partition).start;
    return { topic, partition, offset, key, value, headers, logStart };
  }
}

/** Overwrites what the group has committed. */
export class CommitOffsetCall extends KafkaCall {
  readonly name = 'commit-offset';
  #sent: SentCommit | null = null;

  constructor(
    readonly consumer: ConsumerSession,
    readonly partition: number,
    readonly offset: number,
    readonly metadata: string,
    readonly async: boolean,
  ) {
    super(consumer.world);
  }

  /**
   * A commit without waiting is on its way from here on: later ones of its consumer come after it (rule C10). Whoever
   * knows that it is out of its group sends nothing, and so no fault can meet it.
   */
  override prepare(): Error | null {
    const { client } = this.consumer;
    const { partition, offset, metadata } = this;
    try {
      if (this.async) this.#sent = client.commitAsync(partition, offset, metadata);
      else this.#sent = client.prepareCommit(partition, offset, metadata);
      return null;
    } catch (error) {
      if (error instanceof KafkaRefusal) return this.errorFor(failureOf(error));
      throw error;
    }
  }

  override async loseConnection(): Promise<void> {
    if (this.async) this.consumer.client.loseCommit(this.#sentCommit());
  }

  /**
   * The client makes of the error what it makes of any such answer. One that a synchronous commit would try again after
   * stands for all its attempts within `default.api.timeout.ms`: it ends in a TimeoutException, though the clock stands still.
   */
  async refuse(code: string): Promise<ServerResult> {
    await this.loseConnection();
    const exception = this.consumer.client.commitRefused(this.#sentCommit(), this.async ? 'async' : 'sync', code);
    this.world.recordKafkaEvents();
    return injectedFailure(code, exception);
  }

  #sentCommit(): SentCommit {
    return present(this.#sent, 'sent commit');
  }

  execute(): ServerResult {
    const { client, group, owner } = this.consumer;
    const { partition, offset, world } = this;
    const now = world.now();
    const previous = this.async ? client.deliver(this.#sentCommit(), now) : client.sendCommit(this.#sentCommit(), now);
    this.consumer.recordEvents();
    // A commit without waiting may have come before, with a later one of its consumer, and been overwritten since.
    if (world.cluster.committed(group.name, group.topic, partition) === offset) {
      world.recorder.emit({
        kind: 'offset-committed',
        group: group.name,
        topic: group.topic,
        partition,
        previous,
        offset,
        process: owner,
      });
    }
    return successResult({ kind: 'offset', topic: group.topic, partition, offset });
  }
}

/** No answer comes in time. The application is not told, and a scenario may still name the error. */
const silentPollTimeout: NoReply = {
  value: undefined,
  swallowed: new KafkaError('REQUEST_TIMED_OUT', 'no answer came in time', null),
};

/** Asks the group for partitions. The answer comes with a later poll, when all members have joined. */
export class JoinCall extends KafkaCall {
  readonly name = 'join';

  constructor(readonly consumer: ConsumerSession) {
    super(consumer.world);
  }

  execute(): ServerResult {
    this.consumer.start();
    return successResult({ kind: 'membership', group: this.consumer.group.name });
  }

  /** Poll throws, or goes on trying. Either way the consumer has subscribed, and joins with its next attempt. */
  async refuse(code: string): Promise<ServerResult> {
    const exception = pollException('join', code);
    this.consumer.subscribe();
    if (exception === null) this.consumer.waitInPoll();
    return injectedFailure(code, exception);
  }

  override async loseConnection(): Promise<void> {
    this.consumer.subscribe();
    if (!this.world.broker.down) this.consumer.waitInPoll();
  }

  override noReply(): NoReply {
    return silentPollTimeout;
  }
}

/** Gives the membership up; the group gives the partitions to those who stay. */
export class LeaveCall extends KafkaCall {
  readonly name = 'leave';
  #arrived = false;

  constructor(readonly consumer: ConsumerSession) {
    super(consumer.world);
  }

  execute(): ServerResult {
    this.#arrived = true;
    this.consumer.end('stopped');
    return successResult({ kind: 'membership', group: this.consumer.group.name });
  }

  /** The client is out all the same, and the group learns of it when the session runs out. */
  async refuse(code: string): Promise<ServerResult> {
    this.consumer.end('leave-lost');
    return injectedFailure(code, pollException('leave', code));
  }

  override async loseConnection(): Promise<void> {
    if (!this.#arrived) this.consumer.end(this.world.broker.down ? 'crashed' : 'leave-lost');
  }

  override noReply(): NoReply {
    return silentPollTimeout;
  }
}
