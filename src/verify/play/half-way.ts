// An input command may send several requests. If it fails between them, a partial result is not a bug in the service.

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
 * If a partially completed command among the `failed` inputs could explain the finding, returns the questions to ask
 * about it (none with `atomic: false`). Otherwise returns null.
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
  // A relay must publish the events of completed requests, even if the command failed later.
  if (name === 'half-done' && hasRelay(reference) && !lacksOwnWork) return false;
  const { steps: made, hasOtherInputs } = stepsSince(journal.happenings, index);
  // With side effects from other inputs mixed in, we cannot tell how far the command got.
  if (hasOtherInputs) return true;
  const usual = reference.plays[0].checkpoints[index + 1]?.changes ?? [];
  // A deposit without its subsequent withdrawal also looks duplicated, but then no COMMIT occurred more often than in
  // the baseline.
  const isRepeat = (step: InputStep) =>
    step.change?.kind === 'commit' && !isMark(step.change, reference) && countOf(made, step) > countOf(usual, step);
  if (name === 'doubled' && (!lacksOwnWork || made.some(isRepeat))) return false;
  return own.some((step) => countOf(made, step) > 0) && own.some((step) => countOf(made, step) < countOf(own, step));
}

/**
 * Returns the steps that the command may cause directly: those that precede its exit in both baseline runs and do not
 * belong to a relay or a consumer.
 */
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
