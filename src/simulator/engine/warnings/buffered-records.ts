import type { LocalText } from '../../../common/model/text.ts';
import { partitionName } from '../../../servers/kafka/client/topic-partition.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import type { RecordQueued } from '../../trace/store-event.ts';
import { findProducerConfig, isRunning, type WatchedStep, type Watcher } from './run-warning.ts';

const texts = {
  dropped: (name: string): LocalText => ({
    en: `"restart" drops the records in the buffer of ${name}, which a real producer sends when it closes. Send them first, use "crash", or give this step an "expect" if you mean that`,
    ru: `"restart" теряет записи в буфере ${name}, а настоящий продюсер отправляет их при закрытии. Сначала отправьте их, используйте "crash" или, если так и задумано, добавьте к шагу "expect"`,
  }),
  neverSent: (name: string): LocalText => ({
    en: `the records in the buffer of ${name} are never sent, but a real producer would send them during this time; add an "ack" step, or put "broker: down" before this one`,
    ru: `записи в буфере ${name} так и не отправляются, а настоящий продюсер отправил бы их за это время; добавьте шаг "ack" или поставьте перед этим шагом "broker: down"`,
  }),
  overtaken: (name: string): LocalText => ({
    en: `this record overtakes one in the buffer of ${name}, which a real producer would send first; put its "ack" before this step`,
    ru: `эта запись обгоняет другую из буфера ${name}, а настоящий продюсер отправил бы ту первой; поставьте её "ack" перед этим шагом`,
  }),
};

/** The records that a producer has accepted, and has not tried to send. */
interface UnsentRecords {
  /** By event id. */
  readonly byEvent: Map<string | null, RecordQueued[]>;
  /** The first `advance` since the last send in which a real producer could have sent them. */
  missedChance: WatchedStep | null;
}

/** An enqueued record leaves the buffer only in a step, while a real producer sends it by itself. */
export class BufferedRecords implements Watcher {
  /** By the producer's name. It has no entry for an empty buffer. */
  readonly #unsent = new Map<string, UnsentRecords>();

  beforeStep(watched: WatchedStep): void {
    const { step, world } = watched;
    if (step.action === 'advance' && step.milliseconds > 0 && !world.broker.outages.isDown)
      for (const [name, unsent] of this.#unsent)
        if (!world.processes.has(name) && isRunning(world, name)) unsent.missedChance ??= watched;
    if (step.action !== 'restart' || !isRunning(world, step.actor) || !this.#unsent.delete(step.actor)) return;
    // Closing aborts a transaction, so its records are dropped on the real thing too.
    const isTransactional = 'transactional.id' in findProducerConfig(world, step.actor);
    if (!step.expect && !isTransactional && !world.processes.get(step.actor)?.spec.module)
      watched.warn(texts.dropped(step.actor));
  }

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'record-queued') this.#add(event);
      else if (event.kind === 'process') this.#abandon(event.name);
      else if (event.kind !== 'operation' || event.arrived) continue;
      else if (event.name === 'commit-transaction' || event.name === 'abort-transaction')
        this.#unsent.delete(event.actor);
      else if (event.name === 'produce' && watched.step.action === 'produce') this.#checkOrder(watched, event);
      else if (event.name === 'produce') this.#remove(event);
    }
  }

  afterRun(): void {
    for (const name of this.#unsent.keys()) this.#abandon(name);
  }

  #add(queued: RecordQueued): void {
    const unsent: UnsentRecords = this.#unsent.get(queued.actor) ?? { byEvent: new Map(), missedChance: null };
    const records = unsent.byEvent.get(queued.event) ?? [];
    records.push(queued);
    unsent.byEvent.set(queued.event, records);
    this.#unsent.set(queued.actor, unsent);
  }

  #remove({ actor, subject: event }: OperationDone): void {
    const unsent = this.#unsent.get(actor);
    if (!unsent) return;
    unsent.missedChance = null;
    const records = unsent.byEvent.get(event);
    records?.pop();
    if (records?.length === 0) unsent.byEvent.delete(event);
    if (unsent.byEvent.size === 0) this.#unsent.delete(actor);
  }

  #abandon(name: string): void {
    this.#unsent.get(name)?.missedChance?.warn(texts.neverSent(name));
    this.#unsent.delete(name);
  }

  #checkOrder({ warn }: WatchedStep, { actor, result }: OperationDone): void {
    const stored = result?.kind === 'record' ? result.record : null;
    if (!stored) return;
    for (const [earlier] of this.#unsent.get(actor)?.byEvent.values() ?? []) {
      if (!earlier || partitionName(earlier) !== partitionName(stored)) continue;
      warn(texts.overtaken(actor));
      return;
    }
  }
}
