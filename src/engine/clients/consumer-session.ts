import type { Instant } from '../../base/time.js';
import { Consumer } from '../../kafka/consumer.js';
import type { ConsumerEvent } from '../../kafka/consumer-event.js';
import type { Outcome } from '../../model/names.js';
import { eventIdOf, type LogRecord } from '../../model/record.js';
import type { GroupSpec, ReaderSpec } from '../../scenario/scenario.js';
import type { Concluded } from '../../trace/event.js';
import type { KafkaWorld } from '../world/kafka-world.js';

/** What a conclusion hangs on: the identity of the record. */
type ConcludedRecord = Pick<LogRecord, 'topic' | 'partition' | 'offset' | 'value'>;

/** The consumer of one life of a process or an actor, and what the trace is told of it. */
export class ConsumerSession {
  /** The partition that answers a fetch first, if it has a record; null lets the partitions take turns. */
  firstPartition: number | null = null;
  #client: Consumer;
  #started = false;
  #frozen = false;
  #hasFailed = false;
  /** What the consumer has done and the trace has not been told yet. */
  readonly #pendingEvents: ConsumerEvent[] = [];

  constructor(
    readonly world: KafkaWorld,
    /** Whose it is. */
    readonly owner: string,
    readonly spec: ReaderSpec,
    readonly group: GroupSpec,
  ) {
    this.#client = this.#createClient();
  }

  get client(): Consumer {
    return this.#client;
  }

  /** Takes its own partitions, or subscribes, and does not poll yet. */
  subscribe(poll: (now: Instant) => void = () => {}): void {
    const now = this.world.now();
    if (!this.#started) this.client.start(now);
    this.#started = true;
    poll(now);
    this.world.recordKafkaEvents();
    this.recordEvents();
  }

  /** Begins and polls; a member asks its group for partitions, and waits for them. */
  start(): void {
    this.subscribe((now) => (this.spec.partitions ? this.client.poll(now) : this.client.pollAndWait(now)));
  }

  /** Polls for records. @throws KafkaRefusal after which the consumer does nothing more before the next fetch. */
  poll(): void {
    this.#hasFailed = true;
    this.client.poll(this.world.now());
    this.#hasFailed = false;
  }

  /** Whether the last fetch ended in an exception of poll. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** A crash says nothing to the broker. A consumer that stops leaves its group; `unheard` says that the group does not learn of it. */
  end(state: 'crashed' | 'stopped' | 'leave-lost'): void {
    const now = this.world.now();
    // Whoever stands still cannot stop in an orderly way.
    if (state === 'crashed' || this.#frozen) this.client.die(now);
    else this.client.close(now, state === 'stopped');
    this.recordEvents();
    this.world.recordKafkaEvents();
    this.#client = this.#createClient();
    this.#started = false;
    this.#frozen = false;
    this.#hasFailed = false;
  }

  get frozen(): boolean {
    return this.#frozen;
  }

  freeze(): void {
    this.#frozen = true;
    this.client.freeze(this.world.now());
    this.world.recordKafkaEvents();
  }

  thaw(): void {
    this.#frozen = false;
    this.client.thaw(this.world.now());
    this.world.recordKafkaEvents();
  }

  /** Between two units of work a program waits in poll. */
  waitInPoll(): void {
    this.client.waitInPoll();
  }

  /** @throws KafkaRefusal where the partition is not assigned, or the offset is negative. */
  seek(partition: number, offset: number): void {
    this.client.seek(partition, offset);
    this.recordEvents();
  }

  /** Says what its owner makes of a record. */
  conclude(
    record: ConcludedRecord,
    outcome: Outcome,
    unit = 0,
    error: Pick<Concluded, 'errorFrom' | 'reason'> = { errorFrom: null, reason: null },
  ): void {
    const { topic, partition, offset, value } = record;
    this.world.recorder.emit({
      kind: 'concluded',
      process: this.owner,
      unit,
      record: { topic, partition, offset, event: eventIdOf(value) },
      outcome,
      ...error,
    });
  }

  #createClient(): Consumer {
    const { world, spec, group, owner } = this;
    // Programs and actors commit what they have handled themselves, unless a scenario switches auto-commit on.
    const config = { 'client.id': owner, 'enable.auto.commit': false, ...spec.config };
    const { name, topic, reset } = group;
    return new Consumer(world.cluster, { group: name, topic, partitions: spec.partitions, reset, config });
  }

  /** Tells the trace what the consumer has done of its own accord up to where it gave up its place, or its partitions. */
  recordEventsUpTo(lastKind: 'membership-lost' | 'partitions-revoked'): void {
    this.#pendingEvents.push(...this.client.takeEvents());
    const last = this.#pendingEvents.findLastIndex(({ kind }) => kind === lastKind);
    this.#emit(this.#pendingEvents.splice(0, last + 1));
  }

  /** Tells the trace what the consumer has done of its own accord. */
  recordEvents(): void {
    this.#emit([...this.#pendingEvents.splice(0), ...this.client.takeEvents()]);
  }

  #emit(events: readonly ConsumerEvent[]): void {
    const { recorder } = this.world;
    const source = { process: this.owner, group: this.group.name, topic: this.group.topic };
    for (const event of events) {
      switch (event.kind) {
        case 'position-moved':
          recorder.emit({ ...event, ...source });
          break;
        case 'partitions-assigned':
          recorder.emit({ kind: 'assignment-changed', ...source, partitions: event.partitions, cause: 'assigned' });
          break;
        case 'partitions-revoked':
          // Eager: whatever is given up, everything is (rule G6).
          recorder.emit({
            ...{ kind: 'assignment-changed', ...source, partitions: [] },
            cause: event.lost ? 'lost' : 'revoked',
          });
          break;
        case 'offset-committed':
          recorder.emit({ ...event, ...source, unasked: true });
          break;
        case 'commit-failed':
          recorder.emit({ kind: 'commit-refused', ...source, code: event.code, exception: event.exception });
          break;
        case 'membership-lost':
          recorder.emit({ kind: 'membership-lost', ...source, cause: event.cause });
          break;
      }
    }
  }
}
