// A command may send several requests. If it fails between them, the service is right to have done only the first.

import { keyOf } from '../change.js';
import type { Harness } from '../harness/harness.js';
import { type InputStep, stepsSince } from '../input-steps.js';
import type { Question } from '../judge/difference.js';
import { isBackground } from '../plan/sites.js';
import type { Reference } from '../reference.js';
import type { Finding } from '../result.js';
import type { LastingChange } from '../schedule.js';

const keyOfStep = ({ change }: InputStep): string => (change ? keyOf(change) : 'record');
const countOf = (steps: readonly InputStep[], step: InputStep): number =>
  steps.filter((each) => keyOfStep(each) === keyOfStep(step)).length;

/**
 * Null unless one of the `failed` inputs is a command that has stopped between its changes, and that may explain the
 * finding. Otherwise the questions about it, which are none if the file allows that.
 */
export function halfWayQuestions(
  harness: Harness,
  reference: Reference,
  failed: readonly number[],
  finding: Finding,
): Question[] | null {
  for (const index of failed) {
    const input = harness.service.input[index];
    if (input?.kind !== 'run' || input.atomic === true || !explains(harness, reference, index, finding)) continue;
    const { differences } = finding;
    return input.atomic === null ? [{ entry: `input ${index + 1}`, isByName: false, command: index, differences }] : [];
  }
  return null;
}

function explains({ journal }: Harness, reference: Reference, index: number, finding: Finding): boolean {
  const { name } = finding.diagnosis;
  const own = ownSteps(reference, index);
  if (own.length < 2 || !['lost', 'half-done', 'different', 'doubled'].includes(name)) return false;
  const written = own.flatMap(({ change }) =>
    change?.kind === 'commit' ? change.writes.map(({ table }) => table) : [],
  );
  const lacksOwnWork = finding.differences.some(({ place }) => place.kind === 'table' && written.includes(place.name));
  // A relay sends the events of the requests that were made, whatever has become of the command.
  if (name === 'half-done' && hasRelay(reference) && !lacksOwnWork) return false;
  const { steps: made, hasOtherInputs } = stepsSince(journal.happenings, index);
  // The changes of other inputs hide how far the command has come.
  if (hasOtherInputs) return true;
  const usual = reference.plays[0].checkpoints[index + 1]?.changes ?? [];
  // A deposit without the withdrawal after it looks doubled too, but then no COMMIT has come more often than usual.
  const isRepeat = (step: InputStep) =>
    step.change?.kind === 'commit' && !isMark(step.change, reference) && countOf(made, step) > countOf(usual, step);
  if (name === 'doubled' && (!lacksOwnWork || made.some(isRepeat))) return false;
  return own.some((step) => countOf(made, step) > 0) && own.some((step) => countOf(made, step) < countOf(own, step));
}

/** What the command may do itself: it has come before the command's end in both clean runs, and is no relay's or consumer's. */
function ownSteps(reference: Reference, index: number): InputStep[] {
  const [first = [], second = []] = reference.plays.map(({ checkpoints }) => checkpoints[index + 1]?.beforeReply ?? []);
  const inboxes = reference.judge.roles.tablesOf('inbox');
  const mayBeOwn = ({ change, followsFetch }: InputStep) => {
    if (change === null) return true;
    if (change.kind === 'produce') return !hasRelay(reference);
    if (change.kind === 'call') return !['GET', 'HEAD', 'OPTIONS'].includes(change.method);
    if (change.kind !== 'commit' || isBackground(change, reference) || isMark(change, reference)) return false;
    return !(followsFetch && change.writes.some(({ table }) => inboxes.includes(table)));
  };
  return first.filter((step, at) => mayBeOwn(step) && countOf(first.slice(0, at), step) < countOf(second, step));
}

function hasRelay({ judge, subscriptions }: Reference): boolean {
  return judge.roles.tablesOf('outbox').length > 0 || subscriptions.slots.length > 0;
}

function isMark({ writes }: LastingChange & { readonly kind: 'commit' }, { judge }: Reference): boolean {
  const outboxes = judge.roles.tablesOf('outbox');
  return writes.every(({ table, kind }) => kind !== 'insert' && outboxes.includes(table));
}
