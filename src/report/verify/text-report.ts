import type { CleanRun, Played, Schedule } from '../../verify/result.js';
import { closingLines } from './closing.js';
import { happeningLines } from './happenings.js';
import { obstacleDetails, obstacleSentence } from './obstacle.js';
import { cleanRunLines } from './opening.js';
import { outcomeDetails, outcomeHeading } from './outcome.js';
import { scheduleText } from './phrases.js';
import type { Ending } from './verdict.js';
import { cut, type View } from './view.js';

/** The report for people, piece by piece. Each method returns the next text to print. */
export class TextReport {
  #wasShort = false;

  constructor(readonly view: View) {}

  begin(): string {
    const { view } = this;
    return textOf(view.prose(view.words.begins(cut(view.subject.given.target, 200)), 0));
  }

  cleanRun(clean: CleanRun, schedules: readonly Schedule[]): string {
    const { view } = this;
    if (view.subject.replay === null) return textOf(cleanRunLines(clean, schedules, view));
    const headings = schedules.map((each) => view.words.replays(each.id, scheduleText(each, view)));
    return textOf(headings.flatMap((heading) => ['', ...view.item(heading, 0).map(view.paint.heading)]));
  }

  played(played: Played, clean: CleanRun): string {
    const { view } = this;
    const { outcome } = played;
    const isReplay = view.subject.replay !== null;
    if (!isReplay && (outcome.kind === 'same' || (outcome.kind === 'out-of-time' && !outcome.unconfirmed))) return '';
    const story = isReplay && played.happenings.length > 0 ? ['', ...happeningLines(played, view)] : [];
    const isShort = outcome.kind === 'like';
    const gap = isShort && this.#wasShort ? [] : [''];
    this.#wasShort = isShort;
    return textOf([
      ...story,
      ...gap,
      ...outcomeHeading(played, view),
      ...(isShort ? [] : outcomeDetails(played, clean, view)),
    ]);
  }

  end(ending: Ending): string {
    const { view } = this;
    const { stoppedBy } = ending;
    if (stoppedBy === null || stoppedBy === 'interrupt') return textOf(closingLines(ending, view));
    const heading = view.item(`✗ ${obstacleSentence(stoppedBy, view)}`, 0).map(view.paint.bad);
    return textOf(['', ...heading, ...obstacleDetails(stoppedBy, view)]);
  }
}

function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
