import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import type { Schedule } from '../../../verify/model/schedule.js';
import { outcomeName, scheduleSeverity } from '../../../verify/verdict/severity.js';
import { buildBugEntry } from './bug-entry.js';
import { type FoundBug, groupIntoBugs, wouldFail } from './bugs.js';
import { closingLines } from './closing.js';
import { findInputEffects, inputSummaryLines } from './input-summary.js';
import { baselineLines, listLines } from './opening.js';
import { outcomeHeading } from './outcome.js';
import { outcomeDetails } from './outcome-details.js';
import { scheduleText } from './phrases.js';
import { setupErrorDetails, setupErrorSentence } from './setup-error.js';
import { timelineLines } from './timeline.js';
import type { ReportedVerification } from './verdict.js';
import { ellipsize, type ReportView } from './view.js';
import { formatBaselineWarning, lateWarnings, questionDetails, warningLines } from './warnings.js';

/** Builds the text report incrementally. Each method returns the next text to print. */
export class TextReport {
  #wasShort = false;
  /** The schedule results received so far, by id. */
  readonly #seen = new Map<string, ScheduleResult>();
  /** The ids of the schedules reported as suspected. `#found` has those with a final result. */
  readonly #suspects = new Set<string>();
  readonly #found = new Set<string>();
  readonly #printedQuestions = new Set<string>();

  constructor(readonly view: ReportView) {}

  begin(): string {
    const { view } = this;
    return joinLines(view.prose(view.words.begins(ellipsize(view.subject.invocation.target, 200)), 0));
  }

  list(baselineSummary: BaselineSummary, schedules: readonly Schedule[]): string {
    return joinLines(listLines(baselineSummary, schedules, this.view));
  }

  baseline(baselineSummary: BaselineSummary, schedules: readonly Schedule[]): string {
    const { view } = this;
    if (view.subject.replay === null) return joinLines(baselineLines(baselineSummary, schedules, view));
    return joinLines(
      baselineSummary.warnings.flatMap((warning) => ['', ...warningLines(formatBaselineWarning(warning, view), view)]),
    );
  }

  followUps(schedules: readonly Schedule[]): string {
    const { view } = this;
    const { replay, isVerbose } = view.subject;
    const areRecoveries = schedules.some(({ faults }) => faults.length > 0);
    return replay === null && isVerbose && areRecoveries
      ? joinLines(['', ...view.prose(view.words.followUps(schedules.length), 0)])
      : '';
  }

  /** Reports a schedule whose difference is not confirmed yet. Only the first schedule of each bug is reported. */
  suspected(result: ScheduleResult, baselineSummary: BaselineSummary): string {
    const { view } = this;
    const bug = this.#recordAndFindBug(result, baselineSummary);
    const isReported = ({ schedule: { id } }: ScheduleResult) => this.#suspects.has(id) || this.#found.has(id);
    if (!bug || bug.known || !wouldFail(result) || bug.shown.some(isReported)) return '';
    this.#suspects.add(result.schedule.id);
    const { facts } = buildBugEntry({ ...bug, representative: result }, baselineSummary, view);
    const [difference] = facts.find(({ key }) => key === 'difference')?.lines ?? [];
    return joinLines([
      ...this.#gap(true),
      ...outcomeHeading(result, view),
      ...(difference ? view.data(difference) : []),
    ]);
  }

  result(result: ScheduleResult, baselineSummary: BaselineSummary): string {
    const { view } = this;
    const { replay, isVerbose } = view.subject;
    const { id } = result.schedule;
    const bug = this.#recordAndFindBug(result, baselineSummary);
    const comparable = wouldFail(result) ? bug?.shown.filter(wouldFail) : bug?.shown;
    const sameAsId = comparable?.find(({ schedule }) => this.#found.has(schedule.id))?.schedule.id;
    if (bug && result.outcome.kind !== 'out-of-time') this.#found.add(id);
    if (replay !== null) return this.#detailedText(result, baselineSummary, sameAsId);
    if (this.#suspects.delete(id) && scheduleSeverity(result) === 'passed')
      return joinLines([...this.#gap(true), ...view.item(`✓ ${view.words.bug.cameRight(id)}`, 0).map(view.paint.good)]);
    if (isVerbose) return this.#detailedText(result, baselineSummary, sameAsId);
    const shouldPrint = scheduleSeverity(result) === 'failed' && !bug?.known && sameAsId === undefined;
    return shouldPrint ? joinLines([...this.#gap(true), ...outcomeHeading(result, view)]) : '';
  }

  #recordAndFindBug(result: ScheduleResult, baselineSummary: BaselineSummary): FoundBug | undefined {
    this.#seen.set(result.schedule.id, result);
    return groupIntoBugs([...this.#seen.values()], baselineSummary, this.view.subject).find(({ shown }) =>
      shown.includes(result),
    );
  }

  /** An empty line between two pieces of the report, unless both are short. */
  #gap(isShort: boolean): string[] {
    const gap = isShort && this.#wasShort ? [] : [''];
    this.#wasShort = isShort;
    return gap;
  }

  /** Renders a schedule result in detail. `sameAsId` is the id of an earlier schedule with the same bug. */
  #detailedText(result: ScheduleResult, baselineSummary: BaselineSummary, sameAsId: string | undefined): string {
    const { view } = this;
    const { schedule } = result;
    const name = outcomeName(result);
    const isReplay = view.subject.replay !== null;
    const questions = result.questions.filter(
      ({ entry }) => !this.#printedQuestions.has(entry) && this.#printedQuestions.add(entry),
    );
    const shouldPrint =
      name === 'question' ? questions.length > 0 : !['same', 'out-of-time', 'no-occasion', 'undecided'].includes(name);
    if (!isReplay && !shouldPrint) return '';
    const heading = view.item(view.words.replays(schedule.id, scheduleText(schedule, view)), 0).map(view.paint.heading);
    const timelineBlock = result.timeline.length > 0 ? ['', ...timelineLines(result, view)] : [];
    return joinLines([
      ...(isReplay ? ['', ...heading, ...timelineBlock] : []),
      ...this.#gap(!isReplay && sameAsId !== undefined && questions.length === 0),
      ...outcomeHeading(result, view, sameAsId),
      ...(sameAsId === undefined || isReplay ? outcomeDetails(result, baselineSummary, view) : []),
      ...questions.flatMap((question) => [
        ...view.prose(view.words.question.heading),
        ...questionDetails(question, view),
      ]),
    ]);
  }

  end(verification: ReportedVerification): string {
    const { view } = this;
    const { stoppedBy } = verification;
    if (stoppedBy === null || stoppedBy === 'interrupt') return joinLines(closingLines(verification, view));
    const heading = view.item(`✗ ${setupErrorSentence(stoppedBy, view)}`, 0).map(view.paint.bad);
    const warnings = lateWarnings({ ...verification, unusedEntries: [] }, view).flatMap((warning) => [
      '',
      ...warningLines(warning, view),
    ]);
    const summary = verification.results.length > 0 ? closingLines(verification, view) : warnings;
    const inputs = verification.baselineSummary ? [] : inputSummaryLines(findInputEffects(verification), view);
    return joinLines([...inputs, ...summary, '', ...heading, ...setupErrorDetails(stoppedBy, view)]);
  }
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
