import { createHash } from 'node:crypto';

/** What a program did after some inputs. */
export interface Reaction {
  readonly digest: string;
  readonly summary: string;
}

export function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('base64').slice(0, 22);
}

/**
 * Identifies a program's memory by all its inputs since it started, in order. That is exact if the program is
 * deterministic, so each reaction is compared with that of any earlier run with the same inputs.
 */
export class InputHistory {
  #id = '';
  #outputs: unknown[] = [];
  #summaries: string[] = [];

  constructor(
    /** By history id, shared by all runs of the program. */
    readonly reactions: Map<string, Reaction>,
    readonly onDivergence: (first: string, second: string) => void,
  ) {}

  get id(): string {
    return this.#id;
  }

  addInput(input: unknown): void {
    this.#id = digest([this.#id, input]);
  }

  addOutput(output: unknown, summary: string): void {
    this.#outputs.push(output);
    if (summary !== '') this.#summaries.push(summary);
  }

  /** Call it before the next input. */
  checkReaction(): void {
    const reaction = { digest: digest(this.#outputs.splice(0)), summary: this.#summaries.splice(0).join('; ') };
    const earlier = this.reactions.get(this.#id);
    if (!earlier) this.reactions.set(this.#id, reaction);
    else if (earlier.digest !== reaction.digest) this.onDivergence(earlier.summary, reaction.summary);
  }
}
