/** The expected times of a series of steps, in milliseconds. `tailTime` follows the last step. */
export interface ExpectedSteps {
  readonly count: number;
  readonly stepTime: number;
  readonly tailTime: number;
}

/** The expected step time counts as this many measured steps, so that one slow step does not dominate. */
const expectationWeight = 3;

/** Estimates the time that a series of steps still needs, from its pace so far. */
export class Countdown {
  #stepsDone = 0;
  #timeSpent = 0;
  #lastEventAt: number | null = null;

  constructor(
    private readonly clock: { now(): number },
    private readonly expected: ExpectedSteps,
  ) {}

  /** Iterate over the steps through this method. */
  *measure<Step>(steps: readonly Step[]): Generator<Step> {
    const startedAt = this.clock.now();
    this.#lastEventAt = startedAt;
    for (const step of steps) {
      yield step;
      this.#stepsDone++;
      this.#lastEventAt = this.clock.now();
      this.#timeSpent = this.#lastEventAt - startedAt;
    }
  }

  get timeLeft(): number {
    const { count, stepTime, tailTime } = this.expected;
    const sinceLastEvent = this.#lastEventAt === null ? 0 : this.clock.now() - this.#lastEventAt;
    if (this.#stepsDone === count) return Math.max(0, tailTime - sinceLastEvent);
    const pace = (expectationWeight * stepTime + this.#timeSpent) / (expectationWeight + this.#stepsDone);
    return (count - this.#stepsDone) * pace - Math.min(pace, sinceLastEvent) + tailTime;
  }
}
