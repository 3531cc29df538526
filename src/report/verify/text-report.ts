import type { CleanRun, Played } from '../../verify/result.js';
import type { Schedule } from '../../verify/schedule.js';
import { closingLines } from './closing.js';
import { happeningLines } from './happenings.js';
import { obstacleDetails, obstacleSentence } from './obstacle.js';
import { cleanRunLines } from './opening.js';
import { causeOf, nameOf, outcomeDetails, outcomeHeading } from './outcome.js';
import { scheduleText } from './phrases.js';
import type { Ending } from './verdict.js';
import { cut, type View } from './view.js';
import { cleanWarning, lateWarnings, questionDetails, warningLines } from './warnings.js';

/** The report for people, piece by piece. Each method returns the next text to print. */
export class TextReport {
  #wasShort = false;
  /** The first schedule that has shown each cause. */
  readonly #causes = new Map<string, string>();
  readonly #asked = new Set<string>();

  constructor(readonly view: View) {}

  begin(): string {
    const { view } = this;
    return textOf(view.prose(view.words.begins(cut(view.subject.given.target, 200)), 0));
  }

  cleanRun(clean: CleanRun, schedules: readonly Schedule[]): string {
    const { view } = this;
    if (view.subject.replay === null) return textOf(cleanRunLines(clean, schedules, view));
    return textOf([
      ...clean.warnings.flatMap((each) => ['', ...warningLines(cleanWarning(each, view), view)]),
      ...this.#headings(schedules),
    ]);
  }

  followUps(schedules: readonly Schedule[]): string {
    const { view } = this;
    if (view.subject.replay === null) return textOf(['', ...view.prose(view.words.followUps(schedules.length), 0)]);
    return textOf(this.#headings(schedules));
  }

  #headings(schedules: readonly Schedule[]): string[] {
    const { view } = this;
    const headings = schedules.map((each) => view.words.replays(each.id, scheduleText(each, view)));
    return headings.flatMap((heading) => ['', ...view.item(heading, 0).map(view.paint.heading)]);
  }

  played(played: Played, clean: CleanRun): string {
    const { view } = this;
    const { schedule } = played;
    const name = nameOf(played);
    const isReplay = view.subject.replay !== null;
    const questions = played.questions.filter(({ entry }) => !this.#asked.has(entry) && this.#asked.add(entry));
    const isNews = name === 'question' ? questions.length > 0 : !['same', 'out-of-time', 'no-occasion'].includes(name);
    if (!isReplay && !isNews) return '';
    const story = isReplay && played.happenings.length > 0 ? ['', ...happeningLines(played, view)] : [];
    const cause = causeOf(played, clean, view.subject);
    const like = cause === null ? undefined : this.#causes.get(cause);
    if (cause !== null && like === undefined) this.#causes.set(cause, schedule.id);
    const gap = like !== undefined && this.#wasShort ? [] : [''];
    this.#wasShort = like !== undefined && questions.length === 0;
    return textOf([
      ...story,
      ...gap,
      ...outcomeHeading(played, view, like),
      ...(like === undefined ? outcomeDetails(played, clean, view) : []),
      ...questions.flatMap((each) => [...view.prose(view.words.question.heading), ...questionDetails(each, view)]),
    ]);
  }

  end(ending: Ending): string {
    const { view } = this;
    const { stoppedBy } = ending;
    if (stoppedBy === null || stoppedBy === 'interrupt') return textOf(closingLines(ending, view));
    const heading = view.item(`✗ ${obstacleSentence(stoppedBy, view)}`, 0).map(view.paint.bad);
    const warnings = lateWarnings({ ...ending, unusedEntries: [] }, view).flatMap((each) => [
      '',
      ...warningLines(each, view),
    ]);
    const summary = ending.played.length > 0 ? closingLines(ending, view) : warnings;
    return textOf([...summary, '', ...heading, ...obstacleDetails(stoppedBy, view)]);
  }
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
