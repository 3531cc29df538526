import { createHash } from 'node:crypto';

/** A value that becomes an input when the program reads it. */
export type AmbientSource = 'Date.now()' | 'Math.random()';

/** What a program did in one turn. */
interface Reaction {
  readonly digest: string;
  readonly summary: string;
}

/** What all runs of a program have done. */
export class ReactionLog {
  /** By history id: the source that the program read next, or else how its turn ended. */
  readonly next = new Map<string, Reaction | AmbientSource>();
  /** By digest. Many histories share a reaction, whose summary may be long. */
  readonly distinct = new Map<string, Reaction>();
}

export function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('base64').slice(0, 22);
}

/**
 * Identifies a program's memory by all its inputs since it started, in order. That is exact if the program is
 * deterministic, so each reaction is compared with that of any earlier run with the same inputs.
 *
 * The first run of a turn decides which ambient sources are its inputs. A library may read them in one run only, for
 * example to print a warning once, and that matters only if the reaction differs.
 */
export class InputHistory {
  #id = '';
  #outputs: unknown[] = [];
  #summaries: string[] = [];

  constructor(
    readonly log: ReactionLog,
    /** Returns the value of a source that has become an input. */
    readonly takeValue: (source: AmbientSource) => number,
    readonly onDivergence: (first: string, second: string) => void,
  ) {}

  get id(): string {
    return this.#id;
  }

  addInput(input: unknown): void {
    this.#id = digest([this.#id, input]);
    const next = this.log.next.get(this.#id);
    if (typeof next === 'string') this.addInput(this.takeValue(next));
  }

  /** Makes the source an input, unless an earlier run finished this turn without it. */
  addRead(source: AmbientSource): void {
    if (this.log.next.has(this.#id)) return;
    this.log.next.set(this.#id, source);
    this.addInput(this.takeValue(source));
  }

  addOutput(output: unknown, summary: string): void {
    this.#outputs.push(output);
    if (summary !== '') this.#summaries.push(summary);
  }

  /** Call it at the end of a turn. */
  checkReaction(): void {
    const key = digest(this.#outputs.splice(0));
    const summaries = this.#summaries.splice(0);
    const reaction = this.log.distinct.get(key) ?? { digest: key, summary: summaries.join('; ') };
    this.log.distinct.set(key, reaction);
    const earlier = this.log.next.get(this.#id);
    if (typeof earlier !== 'object') this.log.next.set(this.#id, reaction);
    else if (earlier.digest !== key) this.onDivergence(earlier.summary, reaction.summary);
  }
}
