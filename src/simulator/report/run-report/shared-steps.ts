import type { StepBegan } from '../../trace/event.ts';

/** Detects the leading steps that a branch shares with the previous branch, so that the report can fold them. */
export class SharedSteps {
  /** The source line and text last seen for each step number. */
  readonly #texts = new Map<number, string>();
  #foldedCount = 0;

  /** Returns null if this step is folded. Otherwise returns the number of folded steps directly before it. */
  foldedBefore({ step, line }: StepBegan, text: string): number | null {
    if (step === 1) this.#foldedCount = 0;
    const isSame = this.#texts.get(step) === `${line} ${text}`;
    this.#texts.set(step, `${line} ${text}`);
    const areEarlierStepsFolded = this.#foldedCount === step - 1;
    if (!areEarlierStepsFolded) return 0;
    if (!isSame) return this.#foldedCount;
    this.#foldedCount++;
    return null;
  }
}
