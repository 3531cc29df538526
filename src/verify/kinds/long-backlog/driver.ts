import { assertDefined } from '../../../common/base/assert.ts';
import { batchingQuestions } from '../../compare/batching.ts';
import type { Question } from '../../compare/difference.ts';
import type { RecordedSideEffect } from '../../harness/journal.ts';
import { NotTested } from '../../model/evidence.ts';
import { firstInputs, inputValues } from '../../model/inputs.ts';
import type { Observations } from '../../model/observations.ts';
import type { State } from '../../model/state.ts';
import { interleaves } from '../../plan/footprint.ts';
import { Backlog } from '../../run/backlog.ts';
import { ExpectedState, type StateMatch } from '../../run/expected-state.ts';
import { diagnoseInterleaving, hasEventStages } from '../../run/interleaving.ts';
import type { UnconfirmedFinding } from '../../run/recovery.ts';
import { isFinding } from '../../run/recovery.ts';
import { ScheduleDriver } from '../../run/schedule-driver.ts';
import { computeWaitLimits } from '../../run/wait-limits.ts';
import { sendInOrder } from '../../run/without-fault.ts';
import type { Input } from '../../service-file/service.ts';
import { drainTimeout, listCopies, sendCopy } from './copies.ts';
import type { PacedStep } from './paced-control.ts';

/** A table is written in batches if it gets less than this share of the commits. A few lost copies stay above it. */
export const batchedShare = 0.85;

/** Sends the copies of each repeated input as a backlog. The service must reach the states of the paced control run. */
export class LongBacklogDriver extends ScheduleDriver {
  readonly #backlogOutcomes = new Set<Observations['backlog']>();
  /** The side effects since the first repeated input, in this run and in the control run. */
  readonly #sideEffects: RecordedSideEffect[] = [];
  readonly #pacedSideEffects: RecordedSideEffect[] = [];
  readonly #sentCopies: Input[] = [];

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, context } = this;
    const control = assertDefined(context.pacedControl, 'control run');
    if ('problem' in control) throw new NotTested(control.problem);
    const { steps } = control;
    await sendInOrder(harness, context.baseline, firstInputs(steps[0]?.input ?? 0));
    harness.journal.faultLog.begin(harness.first.instance);
    harness.journal.drainSideEffects();
    this.hasVariedInput = true;
    const checksOrder = !hasEventStages(
      context.baseline,
      steps.map(({ input }) => input),
    );
    for (const { input, sideEffects } of steps) {
      const expectedState = this.#createExpectedState(input, steps);
      this.#pacedSideEffects.push(...sideEffects);
      await this.#send(expectedState);
      const finding = await this.#checkState(expectedState);
      if (finding) return finding;
      await this.checkQuestionsAndOrder(expectedState, expectedState.after.state, { checksOrder });
    }
    harness.journal.observations.backlog =
      (['timeout', 'built'] as const).find((end) => this.#backlogOutcomes.has(end)) ?? 'synchronous';
    return this.reorderingFinding ?? 'same';
  }

  #createExpectedState(input: number, steps: readonly PacedStep[]): ExpectedState {
    const { baseline } = this.context;
    const [first, second] = baseline.runs;
    // The checker recognizes a baseline state by identity, and would then expect the work of a single copy.
    const checkpoints = first.checkpoints.map((checkpoint, checkpointIndex) => ({
      ...checkpoint,
      state: steps.find((step) => step.input === checkpointIndex - 1)?.state ?? { ...checkpoint.state },
    }));
    return new ExpectedState(this.harness, { ...baseline, runs: [{ ...first, checkpoints }, second] }, input);
  }

  async #send(expectedState: ExpectedState): Promise<void> {
    const { harness, context } = this;
    const copies = listCopies(expectedState);
    if (copies.length === 0) {
      await harness.sendInput(expectedState.input);
      return;
    }
    this.#sentCopies.push(...copies);
    const backlog = new Backlog(
      harness,
      context.baseline,
      computeWaitLimits([expectedState], harness.service, context.isExtended),
    );
    let sentCount = 0;
    await backlog.build(
      copies.map(() => expectedState.input),
      () => sendCopy(expectedState, copies, sentCount++),
    );
    this.#backlogOutcomes.add(harness.journal.observations.backlog);
    // Reading and comparing a large state is costly, so look at it rarely until the service is idle.
    const isWorking = async () => {
      await harness.pause(context.baseline.quietTime);
      await harness.state();
      return harness.journal.idleFor < expectedState.stallTimeout;
    };
    await harness.waitWhile(isWorking, drainTimeout(expectedState, copies.length));
  }

  async #checkState(expectedState: ExpectedState): Promise<UnconfirmedFinding | null> {
    expectedState.alsoAccept((state) => this.#findBatchingQuestions(expectedState, state) !== null);
    const recover = (result: StateMatch) =>
      result === 'stalled' ? this.attemptRecovery(expectedState, expectedState.before.state, []) : result;
    let end = await recover(await this.reach(expectedState));
    if (!isFinding(end)) end = await recover((await this.watchForLateWork(expectedState)) ?? end);
    if (isFinding(end)) return end;
    this.addQuestions(this.#findBatchingQuestions(expectedState, await this.harness.state()) ?? []);
    return null;
  }

  #findBatchingQuestions({ after, baseline }: ExpectedState, state: State): Question[] | null {
    const { journal, service } = this.harness;
    const differences = baseline.checker.compare(after.state, state);
    if (differences.length === 0) return null;
    this.#sideEffects.push(...journal.drainSideEffects());
    const countCommits = (sideEffects: readonly RecordedSideEffect[], table: string) =>
      sideEffects.filter(({ rows }) => rows.some((row) => row.table === table)).length;
    const isBatched = (table: string) =>
      countCommits(this.#sideEffects, table) < batchedShare * countCommits(this.#pacedSideEffects, table);
    const tables = [...new Set(differences.map(({ sink }) => sink.name))];
    const questions = batchingQuestions(differences, {
      values: [...new Set(this.#sentCopies.flatMap(inputValues))],
      // If nothing replaces the missing rows, a small number in them is the counter rather than a batch size.
      inputs: differences.every(({ kind }) => kind === 'missing') ? 0 : this.#sentCopies.length,
      rarelyWritten: new Set(tables.filter(isBatched)),
    });
    return questions?.some(({ entry }) => service.compare.includes(entry)) ? null : questions;
  }

  protected override refineDiagnosis(candidate: UnconfirmedFinding): UnconfirmedFinding {
    const { baseline } = this.context;
    const { input } = candidate.finding;
    return interleaves(baseline, [input, input]) ? diagnoseInterleaving(baseline, candidate) : candidate;
  }
}
