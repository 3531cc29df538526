import { isDelay } from '../../../common/model/fault.ts';
import { isSqlOperation } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { ConfigValues } from '../../scenario/setup.ts';
import type { OperationDone, RecordRef, TraceEvent } from '../../trace/event.ts';
import { isOneWay } from '../../trace/step-facts.ts';
import type { World } from '../world/world.ts';
import { findProducerConfig, type WatchedStep, type Watcher } from './run-warning.ts';

const texts = {
  noStatementTimeout: {
    en: 'this fault delays a message in the network, so statement_timeout does not count that time; to time out, let the statement wait for a lock, or inject {error: "57014"}',
    ru: 'этот сбой задерживает сообщение в сети, а statement_timeout это время не считает; чтобы он сработал, заставьте запрос ждать блокировку или внесите {error: "57014"}',
  },
  overtaken: (producer: string): LocalText => ({
    en: `a later record of ${producer} overtakes this one, and the client retries neither; with these settings, a real client keeps their order. Use "enqueue" and "ack" to script each attempt, or leave "enable.idempotence: false" as the only producer setting`,
    ru: `более поздняя запись ${producer} обгоняет эту, и клиент не повторяет ни одну; с такими настройками настоящий клиент сохраняет порядок. Опишите каждую попытку через "enqueue" и "ack" или оставьте продюсеру только настройку "enable.idempotence: false"`,
  }),
};

interface Delayed {
  readonly watched: WatchedStep;
  readonly sent: OperationDone;
  readonly sentAt: number;
  readonly statementTimeout: number | undefined;
  /** The partitions to which the same producer has sent since; null once it has restarted. */
  laterPartitions: Set<string> | null;
}

/** Finds delays that a real client or server would not sit out, or let a later request pass. */
export class DelayedRequests implements Watcher {
  /** By operation id. */
  readonly #delayed = new Map<number, Delayed>();
  #clock = 0;

  beforeStep({ world }: WatchedStep): void {
    this.#clock = world.now();
  }

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    for (const event of events) {
      const isDelayed = event.kind === 'operation' && !event.arrived && isDelay(event.fault?.kind);
      this.#observe(event, watched.world);
      if (isDelayed) this.#add(event, watched);
    }
  }

  afterRun(world: World, events: readonly TraceEvent[]): void {
    for (const event of events) this.#observe(event, world);
  }

  #add(sent: OperationDone, watched: WatchedStep): void {
    const { step, world } = watched;
    // A module has its own timeouts, and `ack` is a single attempt.
    if (world.processes.get(sent.actor)?.spec.module || step.action === 'ack') return;
    const session = step.action === 'sql' ? step.session : '';
    const statementTimeout = isSqlOperation(sent.name)
      ? world.participant(sent.actor).statementTimeout(session)
      : undefined;
    this.#delayed.set(sent.id, { watched, sent, sentAt: this.#clock, statementTimeout, laterPartitions: new Set() });
  }

  #observe(event: TraceEvent, world: World): void {
    if (event.kind === 'clock-advanced') this.#clock = event.clock;
    if (event.kind === 'process')
      for (const delayed of this.#delayed.values())
        if (delayed.sent.actor === event.name) delayed.laterPartitions = null;
    if (event.kind !== 'operation') return;
    const arrived = this.#delayed.get(event.id);
    if (arrived && event.client !== 'waiting') {
      this.#delayed.delete(event.id);
      this.#checkArrival(arrived, event, world);
    }
    if (event.name !== 'produce' || event.server === 'pending' || event.server === 'nothing') return;
    for (const { watched, sent, laterPartitions } of this.#delayed.values()) {
      if (sent.actor !== event.actor || sent.server !== 'pending' || sent.id >= event.id || !laterPartitions) continue;
      laterPartitions.add(partitionOf(event));
      if (isOutOfOrder(event)) watched.warn(texts.overtaken(sent.actor));
    }
  }

  #checkArrival(
    { watched, sent, sentAt, statementTimeout, laterPartitions }: Delayed,
    arrival: OperationDone,
    world: World,
  ): void {
    const elapsed = this.#clock - sentAt;
    const succeeds = arrival.client === 'ok' && !isOneWay(arrival);
    if (succeeds && statementTimeout !== undefined && elapsed > statementTimeout)
      watched.warn(texts.noStatementTimeout);
    if (sent.name !== 'produce') return;
    if (!laterPartitions?.size) return;
    const config = findProducerConfig(world, sent.actor);
    const isReordered = laterPartitions.has(partitionOf(arrival)) && !mayReorder(config);
    if (isReordered || isOutOfOrder(arrival)) watched.warn(texts.overtaken(sent.actor));
  }
}

function isOutOfOrder({ error }: OperationDone): boolean {
  return error?.code === 'OUT_OF_ORDER_SEQUENCE_NUMBER';
}

function partitionOf({ id, result }: OperationDone): string {
  const record: RecordRef | null = result?.kind === 'record' ? result.record : null;
  return record ? `${record.partition} ${record.topic}` : `unknown ${id}`;
}

/** Only a retry can pass a later request of the same connection, and idempotence puts it back in order (rule P5). */
function mayReorder(config: ConfigValues): boolean {
  const isIdempotent = config['enable.idempotence'] !== false && config.acks !== '1';
  const retries = config.retries !== 0 && config.acks !== '0';
  return retries && !isIdempotent && config['max.in.flight.requests.per.connection'] !== 1;
}
