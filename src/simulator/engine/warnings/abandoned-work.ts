import type { LocalText } from '../../../common/model/text.js';
import type { TraceEvent } from '../../trace/event.js';
import { isRunning, isWorking, type WatchedStep, type Watcher } from './run-warning.js';

function notGraceful({ en, ru }: LocalText): LocalText {
  return {
    en: `${en}, use "crash", or give this step an "expect" if you mean that`,
    ru: `${ru}, используйте "crash" или, если так и задумано, добавьте к шагу "expect"`,
  };
}

const texts = {
  unit: (name: string) =>
    notGraceful({
      en: `"restart" abandons what ${name} is working on, although a graceful shutdown usually finishes it. Let it run first`,
      ru: `"restart" бросает то, над чем работает ${name}, хотя штатная остановка обычно даёт закончить. Сначала дайте ему доработать`,
    }),
  buffer: (name: string) =>
    notGraceful({
      en: `"restart" drops the records in the buffer of ${name}, which a real producer sends when it closes. Send them first`,
      ru: `"restart" теряет записи в буфере ${name}, а настоящий продюсер отправляет их при закрытии. Сначала отправьте их`,
    }),
  queuedRequest: (name: string): LocalText => ({
    en: `${name} handles one request at a time, so this one waits for a later "run" step; to run both at once, give it "instances: 2"`,
    ru: `${name} обрабатывает запросы по одному, поэтому этот ждёт следующего шага "run"; чтобы запросы шли одновременно, задайте "instances: 2"`,
  }),
};

/** Finds work that a step drops or postpones, although a real service would do it. */
export class AbandonedWork implements Watcher {
  /** How many records each producer has in its buffer and never tried to send, by event id. */
  readonly #unsent = new Map<string, Map<string | null, number>>();

  beforeStep({ step, world, warn }: WatchedStep): void {
    if (step.action !== 'run' && step.action !== 'restart') return;
    const process = world.processes.get(step.actor);
    // A module may handle several requests at once, and has its own shutdown hooks.
    if (process?.spec.module || !isRunning(world, step.actor)) return;
    if (step.action === 'run') {
      const isQueued =
        step.request && step.until !== 'idle' && process?.state === 'ready' && process.unfinishedRequests.length > 0;
      if (isQueued) warn(texts.queuedRequest(step.actor));
    } else if (step.expect) return;
    else if (process && isWorking(process)) warn(texts.unit(step.actor));
    else if (this.#unsent.get(step.actor)?.size) warn(texts.buffer(step.actor));
  }

  afterStep({ world }: WatchedStep, events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'process') this.#unsent.delete(event.name);
      else if (event.kind === 'operation' && event.name === 'produce' && !event.arrived)
        this.#count(event.actor, event.subject, -1);
      else if (event.kind === 'record-queued') {
        // Closing aborts a transaction, so its records are dropped on the real thing too.
        const actor = world.options.scenario.actors.find(({ name }) => name === event.actor);
        if (actor?.producer['transactional.id'] === undefined) this.#count(event.actor, event.event, 1);
      }
    }
  }

  #count(producer: string, event: string | null, change: number): void {
    const counts = this.#unsent.get(producer) ?? new Map<string | null, number>();
    const count = (counts.get(event) ?? 0) + change;
    if (count > 0) counts.set(event, count);
    else counts.delete(event);
    this.#unsent.set(producer, counts);
  }
}
