// Builds the picture of an edited run. Only invariants are checked, because the author's expectations describe the
// original steps.

import { assertDefined } from '../../common/base/assert.ts';
import type { LocalText } from '../../common/model/text.ts';
import { decideVerdict } from '../../common/model/verdict.ts';
import { type EditedRun, isChanged } from '../../explore/stepping/edited-run.ts';
import { isCutShort, type Run } from '../../simulator/engine/run.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { sentences } from '../../simulator/report/picture/local-text.ts';
import { buildPicture } from '../../simulator/report/picture/picture.ts';
import { stopText } from '../../simulator/stored/problems/stop.ts';
import { eventsOf, groupBySteps } from '../../simulator/trace/steps.ts';
import { type editMessages, editText } from './edit-texts.ts';
import { isStopped, type SpecResult } from './execute-spec.ts';
import { listRecovering } from './pending-work.ts';

export type EditVerdict = keyof typeof editMessages.en.summary;

/** Returns the edited run, labeled with the original branch name. */
export function toDisplayRun({ original, edited: { run } }: SpecResult): Run {
  const { name, title } = original.branch;
  return { ...run, variant: original.variant, branch: { ...run.branch, name, title } };
}

export function toDisplayPicture(executed: SpecResult): Picture {
  const { report, edited } = executed;
  const run = toDisplayRun(executed);
  const picture = buildPicture(report, run, assertDefined(run.sessions, 'session history'));
  if (!isChanged(edited)) return picture;
  const summary = editText((words) => words.summary[evaluateEdits(executed)]);
  const problems = [...verdictNotes(executed), ...describeRunProblems(run)];
  return { ...picture, end: { ...picture.end, summary, problems, differences: [], teaches: null, next: [] } };
}

export function evaluateEdits(executed: SpecResult): EditVerdict {
  const { original, edited } = executed;
  const { run } = edited;
  const held = invariantNames(run, 'holds');
  const isRecovering = findRecovering(executed).length > 0;
  const verdict = decideVerdict({
    hasFailure: invariantNames(run, 'violated').length > 0,
    wasCutShort: isRecovering || isCutShort(run.trace),
    hasChecked: held.length > 0,
  });
  if (verdict === 'not-as-expected') {
    const originalKeys = violationKeys(original);
    return violationKeys(run).every((key) => originalKeys.includes(key)) ? 'still-violated' : 'violated';
  }
  if (verdict === 'as-expected') {
    const violatedBefore = invariantNames(original, 'violated');
    return violatedBefore.length > 0 && violatedBefore.every((name) => held.includes(name)) ? 'fixed' : 'holds';
  }
  if (isStopped(run)) return 'stopped';
  if (run.invariants.every(({ applies }) => !applies)) return 'unchecked';
  if (isRecovering) return 'recovering';
  return held.length === 0 ? 'unchecked' : 'incomplete';
}

function findRecovering({ original, edited }: SpecResult): string[] {
  return listRecovering(edited.scenario.processes, edited.run, original);
}

/**
 * Returns the violated invariants with their events, because an edit may violate the same invariant for a different
 * event.
 */
function violationKeys({ invariants }: Run): string[] {
  return invariants
    .filter(({ applies, verdict }) => applies && verdict === 'violated')
    .flatMap(({ name, evidence }) => [
      name,
      ...evidence.flatMap(({ args }) => ('event' in args ? `${name} ${args.event}` : [])),
    ]);
}

export function invariantNames({ invariants }: Run, wanted: 'holds' | 'violated'): string[] {
  return invariants.filter(({ applies, verdict }) => applies && verdict === wanted).map(({ name }) => name);
}

/**
 * Says who has yet to recover, or warns that a new violation may be caused by a scripted actor that ignores failures,
 * rather than by the design being demonstrated.
 */
export function verdictNotes(executed: SpecResult): LocalText[] {
  const verdict = evaluateEdits(executed);
  if (verdict === 'recovering') return [editText(({ recovering }) => recovering(findRecovering(executed)))];
  const actors = verdict === 'violated' ? scriptedActors(executed.edited).join(', ') : '';
  return actors ? [editText(({ scriptedActors }) => scriptedActors(actors))] : [];
}

/**
 * Lists the scripted actors that may affect the result. An actor that only produces records is included only if an edit
 * names it.
 */
function scriptedActors({ scenario, run, edits }: EditedRun): string[] {
  const editedActors = edits.map(({ edit }) =>
    edit.kind === 'fault' ? edit.at.actor : 'process' in edit && edit.process,
  );
  const activeActors = eventsOf(run.trace, 'operation').flatMap(({ name, actor }) => (name === 'produce' ? [] : actor));
  return scenario.actors
    .map(({ name }) => name)
    .filter((name) => editedActors.includes(name) || activeActors.includes(name));
}

function describeRunProblems({ trace }: Run): LocalText[] {
  const skippedSteps = groupBySteps(trace).flatMap(({ began, events }) =>
    eventsOf(events, 'step-skipped').map(({ of: skippedStep }) => (skippedStep ?? began).step),
  );
  const blockedNames = eventsOf(trace, 'run-ended')
    .flatMap((ended) => ended.blocked)
    .join(', ');
  return [
    ...(skippedSteps.length > 0 ? [editText((words) => words.skipped([...new Set(skippedSteps)]))] : []),
    ...eventsOf(trace, 'fault-unfired').map(({ fault, operation, step }) =>
      editText(({ stepping }) => stepping.faultNotTriggered(fault, operation, step)),
    ),
    ...sentences(({ wording }) => [
      ...eventsOf(trace, 'run-stopped').map((event) => stopText(event, wording)),
      blockedNames && wording.atEnd.stillBlocked(blockedNames),
    ]),
  ];
}
