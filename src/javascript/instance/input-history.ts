import { createHash, hash } from 'node:crypto';

/** A value that becomes an input when the program reads it. */
export type AmbientSource = 'Date.now()' | 'Math.random()';

/** What a program did in one turn. */
interface Reaction {
  readonly digest: string;
  readonly summary: string;
}

export type Reactions = ReadonlyMap<string, Reaction | AmbientSource>;

/** What all runs of a program have done. */
export class ReactionLog {
  /** By history id: the source that the program read next, or else how its turn ended. */
  readonly next = new Map<string, Reaction | AmbientSource>();
  /** By digest. Many histories share a reaction, whose summary may be long. */
  readonly distinct = new Map<string, Reaction>();

  /** Whether the runs of another process have reacted differently to the same inputs. */
  contradicts(others: Reactions): boolean {
    for (const [id, other] of others) {
      const own = this.next.get(id);
      if (typeof own === 'object' && typeof other === 'object' && own.digest !== other.digest) return true;
    }
    return false;
  }

  /** Leaves out the sources, because a library may read one only the first time in each process. */
  add(others: Reactions): void {
    for (const [id, other] of others) {
      if (typeof other !== 'object' || this.next.has(id)) continue;
      const reaction = this.distinct.get(other.digest) ?? other;
      this.distinct.set(reaction.digest, reaction);
      this.next.set(id, reaction);
    }
  }
}

const digestChars = 22;

export function digest(value: unknown): string {
  return digestText(JSON.stringify(value));
}

function digestText(text: string): string {
  return hash('sha256', text, 'base64').slice(0, digestChars);
}

/**
 * Identifies a program's memory by all its inputs since it started, in order. That is exact if the program is
 * deterministic, so each reaction is compared with that of any earlier run with the same inputs.
 *
 * The first run of a turn decides which ambient sources are its inputs. A library may read them in one run only, for
 * example to print a warning once, and that matters only if the reaction differs.
 */
export class InputHistory {
  readonly log: ReactionLog;
  /** Returns the value of a source that has become an input. */
  readonly takeValue: (source: AmbientSource) => number;
  readonly onDivergence: (first: string, second: string) => void;
  #id = '';
  /** The inputs that the program may have noticed, except for the latest one. */
  #noticed = createHash('sha256');
  #latest = '';
  readonly #unread: string[] = [];
  #outputs: unknown[] = [];
  #summaries: string[] = [];

  constructor(
    log: ReactionLog,
    takeValue: (source: AmbientSource) => number,
    onDivergence: (first: string, second: string) => void,
  ) {
    this.log = log;
    this.takeValue = takeValue;
    this.onDivergence = onDivergence;
  }

  /** Identifies the program's memory. It does not depend on when an unread input arrived. */
  get memoryId(): string {
    return this.#noticed.copy().update(`${this.#latest}unread\n${this.#unread}`).digest('base64').slice(0, digestChars);
  }

  /** Whether an earlier run has finished the current turn. */
  get isKnownTurn(): boolean {
    return typeof this.log.next.get(this.#id) === 'object';
  }

  /** Declares that the latest input has run none of the program's code; see `unread-replies.ts`. */
  markUnread(): void {
    this.#unread.push(this.#latest);
    this.#unread.sort();
    this.#latest = '';
    // Only a search marks inputs, and its pool may then choose other sessions than that of a plain run.
    this.#id = digestText(`${this.#id}unread`);
  }

  /** Returns a function that leaves the inputs since this call out of `memoryId`, because they have changed nothing. */
  saveMemory(): () => void {
    const noticed = this.#noticed.copy();
    const latest = this.#latest;
    return () => {
      this.#noticed = noticed;
      this.#latest = latest;
    };
  }

  /** Call it when the program could find out that the unread inputs have arrived. Returns false if there are none. */
  noticeUnread(): boolean {
    if (this.#unread.length === 0) return false;
    this.#noticed.update(this.#unread.splice(0).join(''));
    return true;
  }

  addInput(input: unknown): void {
    this.#noticed.update(this.#latest);
    this.#latest = `${JSON.stringify(input)}\n`;
    this.#id = digestText(this.#id + this.#latest);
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
