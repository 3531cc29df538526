import type { StepBegan } from '../../trace/event.js';

/** Finds the first steps of a branch that went exactly as in the branch before. */
export class SharedSteps {
  /** The latest text of each step, with its line in the scenario. */
  readonly #texts = new Map<number, string>();
  #folded = 0;

  /** Null for a step that need not be shown again; else the number of such steps directly before it. */
  foldedBefore({ step, line }: StepBegan, text: string): number | null {
    if (step === 1) this.#folded = 0;
    const isSame = this.#texts.get(step) === `${line} ${text}`;
    this.#texts.set(step, `${line} ${text}`);
    if (this.#folded !== step - 1) return 0;
    if (!isSame) return this.#folded;
    this.#folded++;
    return null;
  }
}
