// Tells how one schedule has ended.

import type { CleanRun, Fate, Finding, Played } from '../../verify/result.js';
import { overlaps } from '../../verify/schedule.js';
import type { VerifyWording } from '../../wording/en/verify.js';
import { additionLines, ignoreAddition } from './addition.js';
import { storyOf } from './aftermath.js';
import { cureOf, cureOfFate } from './cure.js';
import { type Cure, lessonByCure } from './cure-lessons.js';
import { differenceLines } from './differences.js';
import { scheduleText } from './phrases.js';
import type { Subject, View } from './view.js';

export type OutcomeName = keyof VerifyWording['names'] | 'same';

/** A `warning` has neither passed nor failed. */
export type Weight = 'passed' | 'failed' | 'warning' | 'inconclusive';

const fateNames = { blocks: 'blocked', drops: 'dropped', parks: 'kept' } as const;

export function nameOf({ outcome, questions }: Played): OutcomeName {
  if (outcome.kind === 'finding') return outcome.finding.diagnosis.name;
  if (outcome.kind === 'poison') return fateNames[outcome.fate.name];
  if (outcome.kind === 'out-of-time' && outcome.unconfirmed) return 'suspected';
  return outcome.kind === 'same' && questions.length > 0 ? 'question' : outcome.kind;
}

export const weights: Readonly<Record<OutcomeName, Weight>> = {
  lost: 'failed',
  doubled: 'failed',
  'half-done': 'failed',
  stuck: 'failed',
  different: 'failed',
  reordered: 'warning',
  parked: 'warning',
  blocked: 'warning',
  dropped: 'warning',
  interleaved: 'warning',
  'needs-restart': 'warning',
  question: 'warning',
  'not-confirmed': 'warning',
  'not-fired': 'warning',
  impossible: 'warning',
  suspected: 'inconclusive',
  'out-of-time': 'inconclusive',
  kept: 'passed',
  'no-occasion': 'passed',
  same: 'passed',
};

export function weightOf(played: Played): Weight {
  const { outcome } = played;
  if (outcome.kind === 'poison' && outcome.isMeant) return 'passed';
  const diagnosis = outcome.kind === 'finding' ? outcome.finding.diagnosis : null;
  return diagnosis?.name === 'reordered' && diagnosis.isForbidden ? 'failed' : weights[nameOf(played)];
}

/** Equal for confirmed findings with one name, one cause and differences in the same places. Null without a cause. */
export function causeOf(played: Played, clean: CleanRun, subject: Subject): string | null {
  const { outcome } = played;
  if (outcome.kind === 'poison') return JSON.stringify([outcome.fate, cureOfFate(played)]);
  if (outcome.kind !== 'finding' && outcome.kind !== 'needs-restart') return null;
  const cure = cureOf(played, outcome.finding, clean, subject);
  const places = new Set(outcome.finding.differences.map(({ place }) => place.name));
  return cure && JSON.stringify([nameOf(played), cure, [...places].sort()]);
}

export function styleOf(weight: Weight, { paint }: View) {
  const colour = { passed: paint.good, failed: paint.bad, warning: paint.warning, inconclusive: paint.warning }[weight];
  return { sign: { passed: '✓', failed: '✗', warning: '!', inconclusive: '○' }[weight], colour };
}

/** `like` is the id of an earlier schedule with the same cause. */
export function outcomeSentence(played: Played, view: View, like?: string): string {
  const { schedule, happenings } = played;
  const { words } = view;
  const name = nameOf(played);
  if (name === 'same') return words.story.page.same;
  const id = like === undefined ? schedule.id : `${schedule.id}, ${words.like(like)}`;
  return `${words.names[name]} (${id}): ${scheduleText(schedule, view, like === undefined ? happenings : [])}`;
}

export function outcomeHeading(played: Played, view: View, like?: string): string[] {
  const { sign, colour } = styleOf(weightOf(played), view);
  return view.item(`${sign} ${outcomeSentence(played, view, like)}`, 0).map(colour);
}

/** The lines below the heading. */
export function outcomeDetails(played: Played, clean: CleanRun, view: View): string[] {
  const { outcome, schedule } = played;
  const { words, subject } = view;
  if (outcome.kind === 'same') return [];
  if (outcome.kind === 'not-fired' || outcome.kind === 'impossible' || outcome.kind === 'no-occasion')
    return view.prose(words.warnings[outcome.kind]);
  const command = (label: string, text: string) =>
    `  ${label.padEnd(Math.max(words.lesson.length, words.again.length))} ${view.code([text], 0).join('')}`;
  const commandsFor = (cure: Cure | null) => [
    ...(cure ? [command(words.lesson, subject.lessonCommand(lessonByCure[cure]))] : []),
    ...(subject.replay === null ? [command(words.again, subject.verifyCommand(subject.given, schedule.id))] : []),
  ];
  if (outcome.kind === 'poison') {
    const cure = cureOfFate(played);
    const fate = view.prose(fateText(outcome.fate, view));
    if (!cure) return fate;
    const line = additionLines({ lines: [`on-poison: ${outcome.fate.name}`] }, view);
    return [...fate, ...view.prose(`${words.cures[cure]} ${words.ifMeant}`), ...line, ...commandsFor(cure)];
  }
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : outcome.finding;
  if (!finding) return [];
  const { diagnosis, differences } = finding;
  const cure = cureOf(played, finding, clean, subject);
  const story = storyOf(played, finding.input, view);
  const meaning = outcome.kind === 'finding' ? meaningOf(finding, view) : words.warnings[outcome.kind];
  const compared = overlaps(schedule.feed) ? words.differsFromOrders : words.differs(finding.input + 1);
  return [
    ...(subject.replay === null ? view.prose(story) : []),
    ...(meaning === null ? [] : view.prose(meaning)),
    ...(differences.length > 0 ? [...view.prose(compared), ...differenceLines(differences, view)] : []),
    ...(diagnosis.name === 'stuck' || (subject.replay !== null && finding.log.length > 0) ? view.log(finding.log) : []),
    ...(cure ? view.prose(words.cures[cure]) : []),
    ...(finding.mayIgnore.length > 0
      ? [...view.prose(words.mayIgnore), ...additionLines(ignoreAddition(finding.mayIgnore, view), view)]
      : []),
    ...commandsFor(cure),
  ];
}

export function fateText(fate: Fate, { words }: View): string {
  return fate.name === 'parks' ? words.fates.parks(words.place(fate.place)) : words.fates[fate.name];
}

/** What the name alone does not say. */
export function meaningOf({ diagnosis, hasReadAborted }: Finding, { words }: View): string | null {
  const { meanings } = words;
  if (diagnosis.name === 'half-done')
    return diagnosis.event === 'lost' ? meanings.lostEvent : hasReadAborted ? meanings.aborted : meanings.phantom;
  if (diagnosis.name === 'parked') return meanings.parked(words.place(diagnosis.place));
  if (diagnosis.name === 'reordered') return diagnosis.isForbidden ? meanings.orderDemanded : meanings.reordered;
  if (diagnosis.name === 'interleaved') return meanings.interleaved;
  if (diagnosis.name !== 'stuck') return null;
  if (diagnosis.how === 'crash-loop') return meanings.crashLoop(diagnosis.process);
  return diagnosis.how === 'lag' ? meanings.lag(diagnosis.group, diagnosis.topic, diagnosis.records) : meanings.noStart;
}
