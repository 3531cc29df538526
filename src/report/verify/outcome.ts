// Tells how one schedule has ended.

import type { CleanRun, Finding, Played } from '../../verify/result.js';
import type { VerifyWording } from '../../wording/en/verify.js';
import { additionLines } from './addition.js';
import { aftermathOf } from './aftermath.js';
import { cureOf, isDoubtful, lessonByCure } from './cure.js';
import { differenceLines } from './differences.js';
import { ignoring } from './obstacle.js';
import { aroundFault, inputText, scheduleText } from './phrases.js';
import type { View } from './view.js';

export type OutcomeName = keyof VerifyWording['names'] | 'same';

/** A `warning` has neither passed nor failed. */
export type Weight = 'passed' | 'failed' | 'warning' | 'inconclusive';

export function nameOf({ outcome }: Played): OutcomeName {
  return outcome.kind === 'finding' || outcome.kind === 'like' ? outcome.finding.diagnosis.name : outcome.kind;
}

export const weights: Readonly<Record<OutcomeName, Weight>> = {
  lost: 'failed',
  doubled: 'failed',
  'half-done': 'failed',
  stuck: 'failed',
  different: 'failed',
  parked: 'warning',
  'not-confirmed': 'warning',
  'not-fired': 'warning',
  impossible: 'warning',
  'out-of-time': 'inconclusive',
  same: 'passed',
};

export function styleOf(weight: Weight, { paint }: View) {
  const colour = { passed: paint.good, failed: paint.bad, warning: paint.warning, inconclusive: paint.warning }[weight];
  return { sign: { passed: '✓', failed: '✗', warning: '!', inconclusive: '○' }[weight], colour };
}

export function outcomeSentence(played: Played, view: View): string {
  const { schedule, happenings, outcome } = played;
  const { words } = view;
  const name = nameOf(played);
  if (name === 'same') return words.story.page.same;
  const id = outcome.kind === 'like' ? `${schedule.id}, ${words.like(outcome.like)}` : schedule.id;
  return `${words.names[name]} (${id}): ${scheduleText(schedule, view, outcome.kind === 'like' ? [] : happenings)}`;
}

export function outcomeHeading(played: Played, view: View): string[] {
  const { sign, colour } = styleOf(weights[nameOf(played)], view);
  return view.item(`${sign} ${outcomeSentence(played, view)}`, 0).map(colour);
}

/** The lines below the heading. */
export function outcomeDetails(played: Played, clean: CleanRun, view: View): string[] {
  const { outcome, schedule } = played;
  const { words, subject } = view;
  if (outcome.kind === 'same') return [];
  if (outcome.kind === 'not-fired' || outcome.kind === 'impossible') return view.prose(words.warnings[outcome.kind]);
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : outcome.finding;
  if (!finding) return [];
  const { diagnosis, differences } = finding;
  const cure = cureOf(played, finding, clean, subject);
  const { input } = aroundFault(schedule, played.happenings, finding.input);
  const story = `${words.at(inputText(input, view))} ${words.afterwards} ${aftermathOf(played, finding.input, view).join(' → ')}.`;
  const meaning =
    outcome.kind === 'not-confirmed' || outcome.kind === 'out-of-time'
      ? words.warnings[outcome.kind]
      : meaningOf(finding, view);
  const command = (label: string, text: string) =>
    `  ${label.padEnd(Math.max(words.lesson.length, words.again.length))} ${view.code([text], 0).join('')}`;
  return [
    ...(subject.replay === null ? view.prose(story) : []),
    ...(meaning === null ? [] : view.prose(meaning)),
    ...(differences.length > 0
      ? [...view.prose(words.differs(finding.input + 1)), ...differenceLines(differences, view)]
      : []),
    ...(diagnosis.name === 'stuck' || (subject.replay !== null && finding.log.length > 0) ? view.log(finding.log) : []),
    ...view.prose(words.cures[cure]),
    ...(isDoubtful(finding, clean)
      ? [...view.prose(words.mayIgnore), ...additionLines(ignoring(differences, view), view)]
      : []),
    command(words.lesson, subject.lessonCommand(lessonByCure[cure])),
    ...(subject.replay === null ? [command(words.again, subject.verifyCommand(subject.given, schedule.id))] : []),
  ];
}

/** What the name alone does not say. */
export function meaningOf({ diagnosis, hasReadAborted }: Finding, { words }: View): string | null {
  const { meanings } = words;
  if (diagnosis.name === 'half-done')
    return diagnosis.event === 'lost' ? meanings.lostEvent : hasReadAborted ? meanings.aborted : meanings.phantom;
  if (diagnosis.name === 'parked') return meanings.parked(words.place(diagnosis.place));
  if (diagnosis.name !== 'stuck') return null;
  if (diagnosis.how === 'crash-loop') return meanings.crashLoop(diagnosis.process);
  return diagnosis.how === 'lag' ? meanings.lag(diagnosis.group, diagnosis.topic, diagnosis.records) : meanings.noStart;
}
