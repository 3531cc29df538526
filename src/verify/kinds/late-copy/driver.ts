import type { Baseline } from '../../baseline/baseline.ts';
import type { Difference } from '../../compare/difference.ts';
import { rowEntry, sinkKey } from '../../compare/entries.ts';
import type { Harness } from '../../harness/harness.ts';
import { firstInputs, inputLeaves, mayRepeat } from '../../model/inputs.ts';
import type { LateCopyWorkload, Schedule } from '../../model/schedule.ts';
import { ExpectedState } from '../../run/expected-state.ts';
import { buildFinding, isFinding, type UnconfirmedFinding } from '../../run/recovery.ts';
import {
  type DriverContext,
  ScheduleDriver,
  type ToleranceContext,
  type ToleratedDifference,
} from '../../run/schedule-driver.ts';
import { sendInOrder } from '../../run/without-fault.ts';

type Changed = Extract<Difference, { kind: 'changed' }>;
type ChangedField = Changed['fields'][number];

const roundingError = 1e-6;

/** Sends a copy of one input after all the others. */
export class LateCopyDriver extends ScheduleDriver {
  readonly workload: LateCopyWorkload;

  constructor(harness: Harness, schedule: Schedule, context: DriverContext, workload: LateCopyWorkload) {
    super(harness, schedule, context);
    this.workload = workload;
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, schedule } = this;
    const { baseline } = this.context;
    const inputCount = harness.service.input.length;
    const expectedState = new ExpectedState(harness, baseline, inputCount - 1);
    await sendInOrder(harness, baseline, firstInputs(inputCount));
    this.hasVariedInput = true;
    harness.journal.faultLog.begin(harness.first.instance);
    await harness.sendInput(this.workload.input, { isRepeat: true });
    const firstResult = await this.reach(expectedState);
    if (((await this.watchForLateWork(expectedState)) ?? firstResult) === 'stalled') {
      const before = new ExpectedState(harness, baseline, this.workload.input).before.state;
      const state = await harness.state();
      const candidate = {
        finding: buildFinding(expectedState, before, state),
        state,
        hasWaited: false,
        mayBeUndone: false,
      };
      // The service is idle, and a restart would not undo what the copy did.
      if (tolerateLateCopy({ candidate, schedule, baseline })) return candidate;
      const result = await this.attemptRecovery(expectedState, before, []);
      if (isFinding(result)) return result;
    }
    if (!isUnmarked(this.workload, baseline))
      await this.checkQuestionsAndOrder(expectedState, expectedState.after.state, { checksOrder: false });
    return 'same';
  }
}

/** Whether the copy is of a request that the service file does not require to be idempotent. */
function isUnmarked({ input }: LateCopyWorkload, { resources }: Baseline): boolean {
  const request = resources.service.input[input];
  return request !== undefined && !mayRepeat(request);
}

const isNewItem = (difference: Difference): boolean => difference.kind === 'extra' && !difference.isCopy;

/** Only duplicated work and a stuck service are failures. The copy may leave something new, such as a rejection. */
export function tolerateLateCopy({
  candidate,
  schedule: { workload },
  baseline,
}: ToleranceContext): ToleratedDifference | null {
  const { diagnosis, differences } = candidate.finding;
  if (workload.way !== 'late-copy') return null;
  if (isUnmarked(workload, baseline)) {
    const isContained = diagnosis.name !== 'stuck' && differences.every(isNewItem);
    return isContained ? { name: 'contains' } : { name: 'not-idempotent', differences };
  }
  if (diagnosis.name === 'stuck' || differences.length === 0) return null;
  if (differences.some((difference) => isCountedAgain(difference, workload.input, baseline))) return null;
  const restored = differences.filter((difference) => isRestored(difference, workload.input, baseline));
  if (restored.length > 0)
    return { name: 'overwritten', isRestored: true, differences: [...new Set([...restored, ...differences])] };
  if (differences.every(isNewItem)) return { name: 'contains' };
  return diagnosis.name === 'duplicated' ? null : { name: 'overwritten', isRestored: false, differences };
}

/**
 * Whether a row got numbers that it never had, because the copy was added to them again. A version also grows when a row
 * is only overwritten. So the step must be an amount of the input, or nothing but the input's id may be restored.
 */
function isCountedAgain(difference: Difference, input: number, baseline: Baseline): boolean {
  if (difference.kind !== 'changed') return false;
  const { roles } = baseline.checker;
  const restored = findRestoredFields(difference, input, baseline);
  const isNumber = (text: string | null) => /^-?[\d.]+$/.test(text ?? '');
  const steps = difference.fields
    .filter((changed) => !restored.includes(changed) && isNumber(changed.found) && isNumber(changed.expected))
    .map(({ found, expected }) => Math.abs(Number(found) - Number(expected)));
  const leaves = inputLeaves(baseline.resources.service.input[input]);
  const amounts = leaves.flatMap(({ name, text }) =>
    isNumber(text) && !roles.mayHoldId(name) ? Math.abs(Number(text)) : [],
  );
  const isAmount = (step: number) =>
    step !== 1 && amounts.some((amount) => amount > 0 && Math.abs(amount - step) < roundingError);
  const isId = ({ field, found }: ChangedField) =>
    roles.mayHoldId(field) || leaves.some(({ name, text }) => text === found && roles.mayHoldId(name));
  return steps.some(isAmount) || (steps.length > 0 && restored.length > 0 && restored.every(isId));
}

/** Whether the sink is back to how the copied input left it, although a later input changed that. */
function isRestored(difference: Difference, input: number, baseline: Baseline): boolean {
  // An inbox that holds the id again shows only that the service had forgotten it.
  if (baseline.checker.roles.kindOf(difference.sink) === 'inbox') return false;
  const laterChanges = listLaterChanges(difference, input, baseline);
  if (difference.kind === 'extra') return !difference.isCopy && laterChanges.some(({ kind }) => kind === 'missing');
  if (difference.kind !== 'changed') return false;
  // Only the last PUT or DELETE of a URL is compared.
  if (difference.sink.kind === 'stub') return laterChanges.some(({ kind }) => kind === 'changed');
  return findRestoredFields(difference, input, baseline).length > 0;
}

function findRestoredFields(difference: Changed, input: number, baseline: Baseline): ChangedField[] {
  const { sink } = difference;
  const earlier = baseline.runs[0].checkpoints[input + 1]?.state;
  const table = earlier?.tables.find(({ name }) => sink.kind === 'table' && name === sink.name);
  const earlierLeaves = table?.rows.flatMap((row) => rowEntry(table, row).leaves) ?? [];
  const laterFields = listLaterChanges(difference, input, baseline).flatMap((change) =>
    change.kind === 'changed' ? change.fields.map(({ field }) => field) : [],
  );
  return difference.fields.filter(
    ({ field, found }) =>
      laterFields.includes(field) && earlierLeaves.some(({ path, text }) => path === field && text === found),
  );
}

/** Returns what the inputs after this one change in the same sink of the baseline. */
function listLaterChanges({ sink }: Difference, input: number, { runs, checker }: Baseline): Difference[] {
  const { checkpoints } = runs[0];
  const earlier = checkpoints[input + 1]?.state;
  const final = checkpoints.at(-1)?.state;
  const changes = earlier && final ? checker.compare(earlier, final) : [];
  return changes.filter((change) => sinkKey(change.sink) === sinkKey(sink));
}
