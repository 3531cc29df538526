import type { Baseline } from '../baseline/baseline.ts';
import type { Harness } from '../harness/harness.ts';
import { mayRepeat } from '../model/inputs.ts';
import { outageAttempts, timing } from '../model/timing.ts';
import { ExpectedState, succeeded } from '../run/expected-state.ts';
import type { SendInput } from '../service-file/service.ts';
import type { StressFaults } from './faults.ts';
import { areRelated, type StressInput } from './input-source.ts';
import type { SentInput } from './observed-order.ts';
import type { StressStep } from './plan.ts';

/** Long enough for a few fetches to find the transaction open. */
const openTransactionTime = 4 * timing.fetchWait;
const retryDelay = 100;

/** Sends the bursts of a stress schedule, and arms their faults. */
export class StressSender {
  private readonly harness: Harness;
  private readonly baseline: Baseline;
  private readonly faults: StressFaults;
  /** The inputs in the order of their last attempts. */
  sent: SentInput[] = [];
  #requestCount = 0;

  constructor(harness: Harness, baseline: Baseline, faults: StressFaults) {
    this.harness = harness;
    this.baseline = baseline;
    this.faults = faults;
  }

  async send({ fault, inputs, sending, pause }: StressStep): Promise<void> {
    if (!fault && inputs.length === 0) return;
    await this.#awaitService();
    if (fault) await this.faults.arm(fault);
    const records = inputs.flatMap(({ content }) => (content.kind === 'send' ? content : []));
    const areIndependent = inputs.every(
      (input, index) => input.markers.length > 0 && !inputs.slice(0, index).some((other) => areRelated(input, other)),
    );
    if (sending !== 'single' && records.length === inputs.length)
      await this.#produce(inputs, records, sending === 'transaction');
    else if (sending !== 'single' && areIndependent) await Promise.all(inputs.map((input) => this.#sendOne(input)));
    else for (const input of inputs) await this.#awaitService().then(() => this.#sendOne(input));
    await this.harness.waitFor(pause * Math.min(this.baseline.quietTime, timing.inputGap));
  }

  /** Retries the failed requests that are idempotent, as their client would. No other request is ever sent twice. */
  async retryIdempotent(): Promise<void> {
    for (const failedRequest of this.sent.filter(
      ({ input, isAcknowledged }) => !isAcknowledged && mayRepeat(input.content),
    )) {
      for (let attempt = 0; attempt < outageAttempts; attempt++) {
        this.sent = this.sent.filter(({ input }) => input !== failedRequest.input);
        await this.#awaitService();
        if (await this.#sendOne(failedRequest.input, { isRepeat: true })) break;
        await this.harness.pause(retryDelay);
      }
    }
  }

  async #produce(inputs: readonly StressInput[], records: readonly SendInput[], isTransaction: boolean): Promise<void> {
    const { harness } = this;
    const { journal } = harness;
    if (inputs.length === 0) return;
    for (const input of inputs) {
      this.sent.push({ input, isAcknowledged: true, sentAt: journal.timeline.length });
      journal.add({ kind: 'input', index: input.source, isRepeat: false, copy: input.round });
    }
    await harness.client.produceTogether(records, isTransaction ? () => harness.pause(openTransactionTime) : undefined);
    journal.markActive();
  }

  async #sendOne(input: StressInput, { isRepeat = false } = {}): Promise<boolean> {
    const { harness } = this;
    const sent = { input, isAcknowledged: false, sentAt: harness.journal.timeline.length };
    this.sent.push(sent);
    const instance = this.#pickInstance();
    const reply = await harness.sendCopy({ index: input.source, isRepeat, copy: input.round }, input.content, instance);
    sent.isAcknowledged = succeeded(reply, new ExpectedState(harness, this.baseline, input.source));
    return sent.isAcknowledged;
  }

  /** Alternates between the instances if there are two. Undefined stands for the first. */
  #pickInstance(): Harness['second'] {
    if (!this.faults.hasSecondInstance) return undefined;
    const isOddRequest = this.#requestCount % 2 === 1;
    this.#requestCount++;
    return isOddRequest ? this.harness.second : undefined;
  }

  async #awaitService(): Promise<void> {
    const { harness, faults } = this;
    const isDown = async () => faults.isRestarting || (await harness.readinessProblem()) !== null;
    await harness.waitWhile(
      async () => (await isDown()) && !harness.detectCrashLoop(),
      2 * harness.service.startTimeout,
    );
  }
}
