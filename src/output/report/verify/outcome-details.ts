import type { CleanRun, Played } from '../../../verify/result.js';
import { overlaps } from '../../../verify/schedule.js';
import { additionLines, ignoreAddition } from './addition.js';
import { storyOf } from './aftermath.js';
import { evidenceOf } from './bug-entry.js';
import { factLines } from './bug-lines.js';
import { cureOf, cureOfFate } from './cure.js';
import { type Cure, lessonByCure } from './cure-lessons.js';
import { differenceLines } from './differences.js';
import { fateText, meaningOf } from './outcome.js';
import type { View } from './view.js';

/** The lines below the heading of one schedule. */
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
  const evidence = evidenceOf(played, clean, view).filter(({ key }) => key !== 'log' || finding.news.length > 0);
  return [
    ...(subject.replay === null ? view.prose(story) : []),
    ...(meaning === null ? [] : view.prose(meaning)),
    ...(differences.length > 0 ? [...view.prose(compared), ...differenceLines(differences, view)] : []),
    ...factLines(evidence, view),
    ...(diagnosis.name === 'stuck' || (subject.replay !== null && finding.log.length > 0) ? view.log(finding.log) : []),
    ...(cure ? view.prose(words.cures[cure]) : []),
    ...(finding.mayIgnore.length > 0
      ? [...view.prose(words.mayIgnore), ...additionLines(ignoreAddition(finding.mayIgnore, view), view)]
      : []),
    ...commandsFor(cure),
  ];
}
