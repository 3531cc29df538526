// Which request and which gap the panel offers on a screen.

import type { Choices, Gap, Target } from '../../../app/lab/choices.js';
import type { Picture } from '../../../output/picture/picture.js';
import { type Edit, pointKey } from '../../../simulator/stepping/edit.js';
import type { Screen } from '../../player/screens.js';

/** A failure of these leaves the client in doubt, which makes the best first fault. */
const suggested = ['commit', 'commit-transaction', 'effect', 'commit-offset', 'produce'];

/** A program comes before a scripted actor, which does not retry: its failure often leaves nothing to check. */
function suggestedTarget(targets: readonly Target[], cast: Picture['cast']): Target | undefined {
  const programs = cast.filter((member) => member.kind === 'participant' && member.variant !== null);
  const ranked = suggested.flatMap((name) => targets.filter(({ at }) => at.operation === name));
  return ranked.find(({ at }) => programs.some(({ id }) => id === at.actor)) ?? ranked[0] ?? targets[0];
}

/** The request in the picture, or else the next one. The start and the end get the last changed one, or a suggestion. */
export function targetOn(
  { kind, at: [at = 0] }: Screen,
  { targets, changes }: Choices,
  { cast, moments }: Picture,
): Target | undefined {
  if (kind === 'start' || kind === 'end')
    return targets.find(({ moment }) => moment === changes.at(-1)?.moment) ?? suggestedTarget(targets, cast);
  const shown = kind === 'question' ? at + 1 : at;
  const id = moments[shown - 1]?.message?.id;
  return (
    targets.find(({ moment }) => moments[moment - 1]?.message?.id === id) ??
    targets.find(({ moment }) => moment >= shown) ??
    targets.at(-1)
  );
}

export function gapAfter(at: number, { gaps }: Choices): Gap | undefined {
  return gaps.find(({ moment }) => moment > at) ?? gaps.at(-1);
}

/** Trying one fault after another on a request is one change, and none if the request gets its earlier fault back. */
export function addEdit(edits: readonly Edit[], edit: Edit, { changes }: Choices): Edit[] {
  const last = edits.at(-1);
  if (edit.kind !== 'fault' || last?.kind !== 'fault' || pointKey(last.at) !== pointKey(edit.at))
    return [...edits, edit];
  return edit.fault === changes.at(-1)?.replaces ? edits.slice(0, -1) : edits.with(-1, edit);
}
