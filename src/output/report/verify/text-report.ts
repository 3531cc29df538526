import type { CleanRun, Played } from '../../../verify/result.js';
import type { Schedule } from '../../../verify/schedule.js';
import { entryOf } from './bug-entry.js';
import { bugsOf, type FoundBug, wouldFail } from './bugs.js';
import { closingLines } from './closing.js';
import { happeningLines } from './happenings.js';
import { obstacleDetails, obstacleSentence } from './obstacle.js';
import { cleanRunLines, listLines } from './opening.js';
import { nameOf, outcomeHeading, weightOf } from './outcome.js';
import { outcomeDetails } from './outcome-details.js';
import { scheduleText } from './phrases.js';
import type { Ending } from './verdict.js';
import { cut, type View } from './view.js';
import { cleanWarning, lateWarnings, questionDetails, warningLines } from './warnings.js';

/** Builds the text report incrementally. Each method returns the next text to print. */
export class TextReport {
  #wasShort = false;
  /** The schedule results received so far, by id. */
  readonly #seen = new Map<string, Played>();
  /** The ids of the schedules reported as suspected. `#found` has those with a final result. */
  readonly #suspects = new Set<string>();
  readonly #found = new Set<string>();
  readonly #asked = new Set<string>();

  constructor(readonly view: View) {}

  begin(): string {
    const { view } = this;
    return textOf(view.prose(view.words.begins(cut(view.subject.given.target, 200)), 0));
  }

  list(clean: CleanRun, schedules: readonly Schedule[]): string {
    return textOf(listLines(clean, schedules, this.view));
  }

  cleanRun(clean: CleanRun, schedules: readonly Schedule[]): string {
    const { view } = this;
    if (view.subject.replay === null) return textOf(cleanRunLines(clean, schedules, view));
    return textOf(clean.warnings.flatMap((each) => ['', ...warningLines(cleanWarning(each, view), view)]));
  }

  followUps(schedules: readonly Schedule[]): string {
    const { view } = this;
    const { replay, isVerbose } = view.subject;
    return replay === null && isVerbose ? textOf(['', ...view.prose(view.words.followUps(schedules.length), 0)]) : '';
  }

  /** Reports a schedule whose difference is not confirmed yet. Only the first schedule of each bug is reported. */
  suspected(played: Played, clean: CleanRun): string {
    const { view } = this;
    const bug = this.#bugOf(played, clean);
    const isTold = ({ schedule: { id } }: Played) => this.#suspects.has(id) || this.#found.has(id);
    if (!bug || bug.known || !wouldFail(played) || bug.shown.some(isTold)) return '';
    this.#suspects.add(played.schedule.id);
    const { facts } = entryOf({ ...bug, clearest: played }, clean, view);
    const [difference] = facts.find(({ key }) => key === 'difference')?.lines ?? [];
    return textOf([...this.#gap(true), ...outcomeHeading(played, view), ...(difference ? view.data(difference) : [])]);
  }

  played(played: Played, clean: CleanRun): string {
    const { view } = this;
    const { replay, isVerbose } = view.subject;
    const { id } = played.schedule;
    const bug = this.#bugOf(played, clean);
    const like = bug?.shown.find(({ schedule }) => this.#found.has(schedule.id))?.schedule.id;
    if (bug && played.outcome.kind !== 'out-of-time') this.#found.add(id);
    if (replay !== null) return this.#inFull(played, clean, like);
    if (this.#suspects.delete(id) && weightOf(played) === 'passed')
      return textOf([...this.#gap(true), ...view.item(`✓ ${view.words.bug.cameRight(id)}`, 0).map(view.paint.good)]);
    if (isVerbose) return this.#inFull(played, clean, like);
    const isNews = weightOf(played) === 'failed' && !bug?.known && like === undefined;
    return isNews ? textOf([...this.#gap(true), ...outcomeHeading(played, view)]) : '';
  }

  #bugOf(played: Played, clean: CleanRun): FoundBug | undefined {
    this.#seen.set(played.schedule.id, played);
    return bugsOf([...this.#seen.values()], clean, this.view.subject).find(({ shown }) => shown.includes(played));
  }

  /** An empty line between two pieces of the report, unless both are short. */
  #gap(isShort: boolean): string[] {
    const gap = isShort && this.#wasShort ? [] : [''];
    this.#wasShort = isShort;
    return gap;
  }

  /** `sameAsId` is the id of an earlier schedule with the same bug. */
  #inFull(played: Played, clean: CleanRun, like: string | undefined): string {
    const { view } = this;
    const { schedule } = played;
    const name = nameOf(played);
    const isReplay = view.subject.replay !== null;
    const questions = played.questions.filter(({ entry }) => !this.#asked.has(entry) && this.#asked.add(entry));
    const isNews = name === 'question' ? questions.length > 0 : !['same', 'out-of-time', 'no-occasion'].includes(name);
    if (!isReplay && !isNews) return '';
    const heading = view.item(view.words.replays(schedule.id, scheduleText(schedule, view)), 0).map(view.paint.heading);
    const story = played.happenings.length > 0 ? ['', ...happeningLines(played, view)] : [];
    return textOf([
      ...(isReplay ? ['', ...heading, ...story] : []),
      ...this.#gap(!isReplay && like !== undefined && questions.length === 0),
      ...outcomeHeading(played, view, like),
      ...(like === undefined || isReplay ? outcomeDetails(played, clean, view) : []),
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
