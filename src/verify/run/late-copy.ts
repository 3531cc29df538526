import type { Baseline } from '../baseline/baseline.js';
import type { Difference } from '../compare/difference.js';
import { rowEntry } from '../compare/entries.js';
import type { Harness } from '../harness/harness.js';
import { firstInputs } from '../model/inputs.js';
import type { LateCopyFeed, Schedule } from '../model/schedule.js';
import { Goal } from './goal.js';
import { buildFinding, isFinding, type UnconfirmedFinding } from './recovery.js';
import { type DriverContext, type Excuse, type ExcuseContext, ScheduleDriver } from './schedule-driver.js';
import { feedInOrder } from './without-fault.js';

/** Sends a copy of one input after all the others. */
export class LateCopyDriver extends ScheduleDriver {
  constructor(
    harness: Harness,
    schedule: Schedule,
    context: DriverContext,
    readonly feed: LateCopyFeed,
  ) {
    super(harness, schedule, context);
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness, schedule } = this;
    const { baseline } = this.context;
    const inputCount = harness.service.input.length;
    const goal = new Goal(harness, baseline, inputCount - 1);
    await feedInOrder(harness, baseline, firstInputs(inputCount));
    this.hasVariedInput = true;
    harness.journal.faultLog.begin(harness.first.instance);
    await harness.feed(this.feed.input, { isRepeat: true });
    const firstResult = await this.reach(goal);
    if (((await this.watchForLateWork(goal)) ?? firstResult) === 'stalled') {
      const before = new Goal(harness, baseline, this.feed.input).before.state;
      const state = await harness.state();
      const candidate = { finding: buildFinding(goal, before, state), state, hasWaited: false, mayBeUndone: false };
      // The service is idle, and a restart would not undo what the copy did.
      if (excuseLateCopy({ candidate, schedule, baseline })) return candidate;
      const result = await this.attemptRecovery(goal, before, []);
      if (isFinding(result)) return result;
    }
    await this.checkQuestionsAndOrder(goal, goal.after.state, { checksOrder: false });
    return 'same';
  }
}

/** Only duplicated work and a stuck service are failures. The copy may leave something new, such as a rejection. */
export function excuseLateCopy({ candidate, schedule: { feed }, baseline }: ExcuseContext): Excuse | null {
  const { diagnosis, differences } = candidate.finding;
  if (feed.way !== 'late-copy' || diagnosis.name === 'stuck' || differences.length === 0) return null;
  const restored = differences.filter((difference) => isRestored(difference, feed.input, baseline));
  if (restored.length > 0)
    return { name: 'overwritten', isRestored: true, differences: [...new Set([...restored, ...differences])] };
  if (differences.every((difference) => difference.kind === 'extra' && !difference.isCopy)) return { name: 'contains' };
  return diagnosis.name === 'doubled' ? null : { name: 'overwritten', isRestored: false, differences };
}

/** Whether the place is back to how the copied input left it, although a later input changed that. */
function isRestored(difference: Difference, input: number, { runs, checker }: Baseline): boolean {
  const { checkpoints } = runs[0];
  const earlier = checkpoints[input + 1]?.state;
  const final = checkpoints.at(-1)?.state;
  const { place } = difference;
  // An inbox that holds the id again shows only that the service had forgotten it.
  if (!earlier || !final || checker.roles.kindOf(place) === 'inbox') return false;
  const laterChanges = checker
    .compare(earlier, final)
    .filter((change) => change.place.kind === place.kind && change.place.name === place.name);
  if (difference.kind === 'extra') return !difference.isCopy && laterChanges.some(({ kind }) => kind === 'missing');
  if (difference.kind !== 'changed') return false;
  // Only the last PUT or DELETE of a URL is compared.
  if (place.kind === 'stub') return laterChanges.some(({ kind }) => kind === 'changed');
  const table = earlier.tables.find(({ name }) => place.kind === 'table' && name === place.name);
  const isChangedLater = (field: string) =>
    laterChanges.some((change) => change.kind === 'changed' && change.fields.some((other) => other.field === field));
  const earlierLeaves = table?.rows.flatMap((row) => rowEntry(table, row).leaves) ?? [];
  return difference.fields.some(
    ({ field, found }) =>
      isChangedLater(field) && earlierLeaves.some(({ path, text }) => path === field && text === found),
  );
}
