// Selects the request and the insertion point (gap) that the panel offers on each screen.

import type { Choices, FaultTarget, InsertionPoint } from '../../../course/playground/choices.ts';
import { type Edit, pointKey } from '../../../explore/stepping/edit.ts';
import type { Picture } from '../../../simulator/picture/picture.ts';
import type { Screen } from '../../player/screens.ts';

/** The best operations for a first fault, because their failure leaves the client unsure of the result. */
const suggestedOperations = ['commit', 'commit-transaction', 'effect', 'commit-offset', 'produce'];

/**
 * Suggests a fault target. Prefers programs to scripted actors, which do not retry and so often leave nothing to check.
 */
function suggestedTarget(targets: readonly FaultTarget[], cast: Picture['cast']): FaultTarget | undefined {
  const programs = cast.filter((member) => member.kind === 'participant' && member.variant !== null);
  const ranked = suggestedOperations.flatMap((name) => targets.filter(({ at }) => at.operation === name));
  return ranked.find(({ at }) => programs.some(({ id }) => id === at.actor)) ?? ranked[0] ?? targets[0];
}

/**
 * Returns the request shown in the diagram, or else the nearest one of the same step. On the start and end screens,
 * returns the last edited request or a suggestion.
 */
export function findTarget(
  { kind, at: [at = 0] }: Screen,
  { targets, changes }: Choices,
  { cast, moments }: Picture,
): FaultTarget | undefined {
  if (kind === 'start' || kind === 'end')
    return targets.find(({ moment }) => moment === changes.at(-1)?.moment) ?? suggestedTarget(targets, cast);
  const shownMoment = kind === 'question' ? at + 1 : at;
  const id = moments[shownMoment - 1]?.message?.id;
  const shownTarget = targets.find(({ moment }) => moments[moment - 1]?.message?.id === id);
  if (shownTarget) return shownTarget;
  const stepTargets = targets.filter(({ moment }) => moments[moment - 1]?.step === moments[shownMoment - 1]?.step);
  return stepTargets.find(({ moment }) => moment >= shownMoment) ?? stepTargets.at(-1);
}

export function gapAfter(at: number, { gaps }: Choices): InsertionPoint | undefined {
  return gaps.find(({ moment }) => moment > at) ?? gaps.at(-1);
}

/**
 * Appends an edit. Consecutive fault edits on the same request collapse into one, or into none if the earlier fault is
 * restored.
 */
export function addEdit(edits: readonly Edit[], edit: Edit, { changes }: Choices): Edit[] {
  const last = edits.at(-1);
  if (edit.kind !== 'fault' || last?.kind !== 'fault' || pointKey(last.at) !== pointKey(edit.at))
    return [...edits, edit];
  return edit.fault === changes.at(-1)?.replaces ? edits.slice(0, -1) : edits.with(-1, edit);
}
