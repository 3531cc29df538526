// Builds the picture of an edited run. Only invariants are checked, because the author's expectations describe the
// original steps.

import { present } from '../../common/base/assert.js';
import type { LocalText } from '../../common/model/text.js';
import type { Picture } from '../../output/picture/picture.js';
import { sentences } from '../../output/report/picture/local-text.js';
import { pictureOf } from '../../output/report/picture/picture.js';
import { stopText } from '../../output/stored/problems/stop.js';
import type { Run } from '../../simulator/engine/run.js';
import { type EditedRun, isChanged } from '../../simulator/stepping/edited-run.js';
import { eventsOf, stepsOf } from '../../simulator/trace/steps.js';
import { editText, type editWords } from './edit-texts.js';
import { isStopped, type PlayedSpec } from './played-spec.js';

export type EditVerdict = keyof typeof editWords.en.summary;

/** The edited run under the name of its branch. */
export function shownRun({ original, edited: { run } }: PlayedSpec): Run {
  const { name, title } = original.branch;
  return { ...run, variant: original.variant, branch: { ...run.branch, name, title } };
}

export function shownPicture(played: PlayedSpec): Picture {
  const { report, edited } = played;
  const run = shownRun(played);
  const picture = pictureOf(report, run, present(run.sessions, 'session history'));
  if (!isChanged(edited)) return picture;
  const summary = editText((words) => words.summary[verdictOf(played)]);
  const problems = [...scriptNotes(played), ...problemsOf(run)];
  return { ...picture, end: { ...picture.end, summary, problems, teaches: null, next: [] } };
}

export function verdictOf({ original, edited: { run } }: PlayedSpec): EditVerdict {
  const [before, violated, held] = [namesOf(original, 'violated'), namesOf(run, 'violated'), namesOf(run, 'holds')];
  const known = harmsOf(original);
  if (violated.length > 0) return harmsOf(run).every((harm) => known.includes(harm)) ? 'still-violated' : 'violated';
  if (isStopped(run)) return 'stopped';
  if (held.length === 0) return 'unchecked';
  return before.length > 0 && before.every((name) => held.includes(name)) ? 'mended' : 'holds';
}

/**
 * Returns the violated invariants with their events, because an edit may violate the same invariant for a different
 * event.
 */
function harmsOf({ invariants }: Run): string[] {
  return invariants
    .filter(({ applies, verdict }) => applies && verdict === 'violated')
    .flatMap(({ name, evidence }) => [
      name,
      ...evidence.flatMap(({ args }) => ('event' in args ? `${name} ${args.event}` : [])),
    ]);
}

export function namesOf({ invariants }: Run, wanted: 'holds' | 'violated'): string[] {
  return invariants.filter(({ applies, verdict }) => applies && verdict === wanted).map(({ name }) => name);
}

/**
 * Warns that a new violation may be caused by a scripted actor that ignores failures, rather than by the design being
 * demonstrated.
 */
export function scriptNotes(played: PlayedSpec): LocalText[] {
  const actors = verdictOf(played) === 'violated' ? scriptedActors(played.edited).join(', ') : '';
  return actors ? [editText(({ scripted }) => scripted(actors))] : [];
}

/** An actor that only produces matters only if an edit names it. */
function scriptedActors({ scenario, run, edits }: EditedRun): string[] {
  const named = edits.map(({ edit }) => (edit.kind === 'fault' ? edit.at.actor : 'process' in edit && edit.process));
  const active = eventsOf(run.trace, 'operation').flatMap(({ name, actor }) => (name === 'produce' ? [] : actor));
  return scenario.actors.map(({ name }) => name).filter((name) => named.includes(name) || active.includes(name));
}

function problemsOf({ trace }: Run): LocalText[] {
  const skipped = stepsOf(trace).flatMap(({ began, events }) =>
    eventsOf(events, 'step-skipped').map(({ of }) => (of ?? began).step),
  );
  const blocked = eventsOf(trace, 'run-ended')
    .flatMap((ended) => ended.blocked)
    .join(', ');
  return [
    ...(skipped.length > 0 ? [editText((words) => words.skipped([...new Set(skipped)]))] : []),
    ...eventsOf(trace, 'fault-unfired').map(({ fault, operation, step }) =>
      editText(({ stepping }) => stepping.unfired(fault, operation, step)),
    ),
    ...sentences(({ wording }) => [
      ...eventsOf(trace, 'run-stopped').map((event) => stopText(event, wording)),
      blocked && wording.atEnd.stillBlocked(blocked),
    ]),
  ];
}
