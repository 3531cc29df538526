import type { ClientView, TraceEvent } from '../trace/event.js';
import { fetchedRecords } from '../trace/fetched-records.js';

interface Answer {
  readonly name: string;
  readonly client: ClientView;
  /** What the server has told, or will tell once its answer arrives. */
  readonly told: unknown;
}

/** What a process or an actor knows beyond its memory. */
interface Hearer {
  unit: number;
  answers: Answer[];
  /** Its consumer has polled, and so has taken up its positions. */
  hasPolled: boolean;
  /** The partition that it read from last: the next fetch begins behind it. */
  partition: number | null;
}

/**
 * What everybody has heard since their memory was plain data: a process within its unit of work, an actor in its whole life.
 * A program is where its memory and these answers have brought it.
 */
export class RepliesSeen {
  readonly #hearers = new Map<string, Hearer>();

  see(event: TraceEvent): void {
    if (event.kind === 'process') this.#hearers.delete(event.name);
    if (event.kind !== 'operation') return;
    const { actor, unit, name, client, server, result, error } = event;
    const hearer = this.#hearers.get(actor) ?? { unit, answers: [], hasPolled: false, partition: null };
    this.#hearers.set(actor, hearer);
    if (hearer.unit !== unit) hearer.answers = [];
    hearer.unit = unit;
    // That an answer was long in coming makes no difference once it is there.
    if (event.arrived && hearer.answers.at(-1)?.client === 'waiting') hearer.answers.pop();
    // Whoever waits cannot tell where its request is, but what comes of it hangs on that.
    hearer.answers.push({ name, client, told: [result, error?.code, client === 'waiting' && server] });
    hearer.hasPolled ||= name === 'fetch' && server === 'done';
    hearer.partition = fetchedRecords(event).at(-1)?.partition ?? hearer.partition;
  }

  hasPolled(name: string): boolean {
    return this.#hearers.get(name)?.hasPolled ?? false;
  }

  /** How often a process has sent an operation in its unit of work `unit`. */
  count(name: string, unit: number, operation: string | null): number {
    const hearer = this.#hearers.get(name);
    return hearer?.unit === unit ? hearer.answers.filter((answer) => answer.name === operation).length : 0;
  }

  /** As plain data; `unit` is the unit of work that somebody is in, 0 for an actor. */
  of(name: string, unit: number): unknown {
    const hearer = this.#hearers.get(name);
    return hearer && [hearer.unit === unit ? hearer.answers : [], hearer.partition];
  }
}
