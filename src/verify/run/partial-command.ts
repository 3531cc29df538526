// An input command may send several requests. If it fails between them, a partial result is not a bug in the service.

import type { Baseline } from '../baseline/baseline.ts';
import type { Question } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import { type InputStep, stepsSince } from '../model/input-steps.ts';
import type { Finding } from '../model/result.ts';
import type { SideEffect } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { isBackground } from '../plan/fault-points.ts';

const stepKey = ({ effect }: InputStep): string => (effect ? sideEffectKey(effect) : 'record');
const countMatching = (steps: readonly InputStep[], step: InputStep): number =>
  steps.filter((otherStep) => stepKey(otherStep) === stepKey(step)).length;

/**
 * If a partially completed command among `failedInputs` could explain the finding, returns the questions to ask
 * about it (none with `atomic: false`). Otherwise returns null.
 */
export function partialCommandQuestions(
  harness: Harness,
  baseline: Baseline,
  failedInputs: readonly number[],
  finding: Finding,
): Question[] | null {
  for (const index of failedInputs) {
    const input = harness.service.input[index];
    if (input?.kind !== 'run' || input.atomic === true || !explainsFinding(harness, baseline, index, finding)) continue;
    if (input.atomic === false) return [];
    return [{ entry: `input ${index + 1}`, isByName: false, command: index, differences: finding.differences }];
  }
  return null;
}

/** Two kinds of `half-done` are about the tables alone: they have too much work, or too little. */
function classifyWork({ diagnosis }: Finding): Finding['diagnosis']['name'] {
  if (diagnosis.name !== 'half-done') return diagnosis.name;
  if (diagnosis.isOfFailedRequest) return 'duplicated';
  return diagnosis.isFromOutbox ? 'lost' : 'half-done';
}

function explainsFinding({ journal }: Harness, baseline: Baseline, index: number, finding: Finding): boolean {
  const name = classifyWork(finding);
  const expectedSteps = commandSteps(baseline, index);
  if (expectedSteps.length < 2 || !['lost', 'half-done', 'different', 'duplicated'].includes(name)) return false;
  const writtenTables = expectedSteps.flatMap(({ effect }) =>
    effect?.kind === 'commit' ? effect.writes.map(({ table }) => table) : [],
  );
  const differsInCommandTables = finding.differences.some(
    ({ sink }) => sink.kind === 'table' && writtenTables.includes(sink.name),
  );
  // A relay must publish the events of completed requests, even if the command failed later.
  if (name === 'half-done' && hasRelay(baseline) && !differsInCommandTables) return false;
  const { steps: actualSteps, hasOtherInputs } = stepsSince(journal.timeline, index);
  // With side effects from other inputs mixed in, we cannot tell how far the command got.
  if (hasOtherInputs) return true;
  const baselineEffects = baseline.runs[0].checkpoints[index + 1]?.sideEffects ?? [];
  // A deposit without its subsequent withdrawal also looks duplicated, but then no COMMIT occurred more often than in
  // the baseline.
  const isRepeat = (step: InputStep) =>
    step.effect?.kind === 'commit' &&
    !isRelayUpdate(step.effect, baseline) &&
    countMatching(actualSteps, step) > countMatching(baselineEffects, step);
  if (name === 'duplicated') {
    const isRealDuplicate = !differsInCommandTables || actualSteps.some(isRepeat);
    if (isRealDuplicate) return false;
  }
  return (
    expectedSteps.some((step) => countMatching(actualSteps, step) > 0) &&
    expectedSteps.some((step) => countMatching(actualSteps, step) < countMatching(expectedSteps, step))
  );
}

/**
 * Returns the steps that the command may cause directly: those that precede its exit in both baseline runs and do not
 * belong to a relay or a consumer.
 */
function commandSteps(baseline: Baseline, index: number): InputStep[] {
  const [firstRunSteps = [], secondRunSteps = []] = baseline.runs.map(
    ({ checkpoints }) => checkpoints[index + 1]?.stepsBeforeReply ?? [],
  );
  const inboxes = baseline.checker.roles.tablesWithRole('inbox');
  const mayBeFromCommand = ({ effect, followsFetch }: InputStep) => {
    if (effect === null) return true;
    if (effect.kind === 'produce') return !hasRelay(baseline);
    if (effect.kind === 'call') return !['GET', 'HEAD', 'OPTIONS'].includes(effect.method);
    if (effect.kind !== 'commit' || isBackground(effect, baseline) || isRelayUpdate(effect, baseline)) return false;
    return !(followsFetch && effect.writes.some(({ table }) => inboxes.includes(table)));
  };
  return intersectSteps(firstRunSteps, secondRunSteps).filter(mayBeFromCommand);
}

/** Keeps each step of `steps` at most as often as it occurs in `otherSteps`. */
function intersectSteps(steps: readonly InputStep[], otherSteps: readonly InputStep[]): InputStep[] {
  return steps.filter((step, index) => {
    const earlierOccurrences = countMatching(steps.slice(0, index), step);
    return earlierOccurrences < countMatching(otherSteps, step);
  });
}

function hasRelay({ checker, subscriptions }: Baseline): boolean {
  return checker.roles.tablesWithRole('outbox').length > 0 || subscriptions.slots.length > 0;
}

function isRelayUpdate({ writes }: SideEffect & { readonly kind: 'commit' }, { checker }: Baseline): boolean {
  const outboxes = checker.roles.tablesWithRole('outbox');
  return writes.every(({ table, kind }) => kind !== 'insert' && outboxes.includes(table));
}
