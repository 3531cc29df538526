import type { Question } from '../compare/difference.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import { type FoundBug, groupIntoBugs } from '../verdict/bugs.ts';
import { outcomeName, scheduleSeverity, wouldFail } from '../verdict/severity.ts';
import { buildBugEntry } from './bug-entry.ts';
import { closingLines } from './closing.ts';
import { findInputEffects, inputSummaryLines } from './input-summary.ts';
import { baselineLines, hintLines, listLines } from './opening.ts';
import { outcomeHeading } from './outcome.ts';
import { outcomeDetails } from './outcome-details.ts';
import { scheduleText } from './phrases.ts';
import { setupErrorDetails, setupErrorSentence } from './setup-error.ts';
import { timelineLines } from './timeline.ts';
import { type ReportedVerification, testsWarning } from './verdict.ts';
import { ellipsize, type ReportView } from './view.ts';
import { formatBaselineWarning, lateWarnings, questionDetails, warningLines } from './warnings.ts';

const maxTargetLength = 200;
/** Only a replay prints these in detail. `no-occasion` means that the fault was never triggered. */
const unprintedOutcomes = ['same', 'out-of-time', 'no-occasion', 'undecided'];

/** Builds the text report incrementally. Each method returns the next text to print. */
export class TextReport {
  readonly view: ReportView;
  #wasLastSectionShort = false;
  /** The schedule results received so far, by id. */
  readonly #resultsById = new Map<string, ScheduleResult>();
  /** The ids of the schedules reported as suspected. */
  readonly #suspectedIds = new Set<string>();
  /** The ids of the schedules whose final result shows a bug. */
  readonly #confirmedIds = new Set<string>();
  readonly #printedQuestions = new Set<string>();

  constructor(view: ReportView) {
    this.view = view;
  }

  begin(): string {
    const { view } = this;
    return joinLines(view.prose(view.words.opening(ellipsize(view.subject.invocation.target, maxTargetLength)), 0));
  }

  list(baselineSummary: BaselineSummary, schedules: readonly Schedule[]): string {
    return joinLines(listLines(baselineSummary, schedules, this.view));
  }

  baseline(baselineSummary: BaselineSummary, schedules: readonly Schedule[]): string {
    const { view } = this;
    const { hints } = baselineSummary;
    // A warning that a schedule tests waits for its result.
    const warnings = baselineSummary.warnings.filter(
      (warning) => !schedules.some((schedule) => testsWarning(schedule, warning)),
    );
    if (view.subject.replay === null)
      return joinLines(baselineLines({ ...baselineSummary, warnings }, schedules, view));
    const fileHints = hints.filter(({ kind }) => kind === 'files-changed' || kind === 'overlay-error');
    return joinLines([
      ...warnings.flatMap((warning) => ['', ...warningLines(formatBaselineWarning(warning, view), view)]),
      ...fileHints.flatMap((hint) => hintLines(hint, view)),
    ]);
  }

  followUps(schedules: readonly Schedule[]): string {
    const { view } = this;
    const hasFaults = schedules.some(({ faults }) => faults.length > 0);
    return view.subject.replay === null && hasFaults
      ? joinLines([...this.#gap({ isShort: false }), ...view.prose(view.words.followUps(schedules.length), 0)])
      : '';
  }

  /** Reports a schedule whose difference is not confirmed yet. Only the first schedule of each bug is reported. */
  suspected(result: ScheduleResult, baselineSummary: BaselineSummary): string {
    const { view } = this;
    const bug = this.#recordAndFindBug(result, baselineSummary);
    const isReported = ({ schedule: { id } }: ScheduleResult) =>
      this.#suspectedIds.has(id) || this.#confirmedIds.has(id);
    if (!bug || bug.known) return '';
    if (!wouldFail(result) || bug.reproductions.some(isReported)) return '';
    this.#suspectedIds.add(result.schedule.id);
    const { facts } = buildBugEntry({ ...bug, representative: result }, baselineSummary, view);
    const [difference] = facts.find(({ key }) => key === 'difference')?.lines ?? [];
    return joinLines([
      ...this.#gap({ isShort: true }),
      ...outcomeHeading(result, view),
      ...(difference ? view.data(difference) : []),
    ]);
  }

  result(result: ScheduleResult, baselineSummary: BaselineSummary): string {
    const { view } = this;
    const { replay, isVerbose } = view.subject;
    const { id } = result.schedule;
    const bug = this.#recordAndFindBug(result, baselineSummary);
    const comparableResults = wouldFail(result) ? bug?.reproductions.filter(wouldFail) : bug?.reproductions;
    const sameAsId = comparableResults?.find(({ schedule }) => this.#confirmedIds.has(schedule.id))?.schedule.id;
    if (bug && result.outcome.kind !== 'out-of-time') this.#confirmedIds.add(id);
    if (replay !== null) return this.#detailedText(result, baselineSummary, sameAsId);
    const wasSuspected = this.#suspectedIds.delete(id);
    if (wasSuspected && scheduleSeverity(result) === 'passed')
      return joinLines([
        ...this.#gap({ isShort: true }),
        ...view.item(`✓ ${view.words.bug.matchedAfterAll(id)}`, 0).map(view.paint.good),
      ]);
    if (isVerbose) return this.#detailedText(result, baselineSummary, sameAsId);
    const shouldPrint = scheduleSeverity(result) === 'failed' && !bug?.known && sameAsId === undefined;
    return shouldPrint ? joinLines([...this.#gap({ isShort: true }), ...outcomeHeading(result, view)]) : '';
  }

  #recordAndFindBug(result: ScheduleResult, baselineSummary: BaselineSummary): FoundBug | undefined {
    this.#resultsById.set(result.schedule.id, result);
    return groupIntoBugs([...this.#resultsById.values()], baselineSummary, this.view.service).find(
      ({ reproductions }) => reproductions.includes(result),
    );
  }

  /** An empty line between two sections of the report, unless both are short. */
  #gap({ isShort }: { isShort: boolean }): string[] {
    const gap = isShort && this.#wasLastSectionShort ? [] : [''];
    this.#wasLastSectionShort = isShort;
    return gap;
  }

  /** Returns the questions that were not printed yet, and marks them as printed. */
  #takeNewQuestions({ questions }: ScheduleResult): Question[] {
    const newQuestions: Question[] = [];
    for (const question of questions) {
      if (!this.#printedQuestions.has(question.entry)) newQuestions.push(question);
      this.#printedQuestions.add(question.entry);
    }
    return newQuestions;
  }

  /** Renders a schedule result in detail. `sameAsId` is the id of an earlier schedule with the same bug. */
  #detailedText(result: ScheduleResult, baselineSummary: BaselineSummary, sameAsId: string | undefined): string {
    const { view } = this;
    const { schedule } = result;
    const name = outcomeName(result);
    const isReplay = view.subject.replay !== null;
    const questions = this.#takeNewQuestions(result);
    const shouldPrint = name === 'question' ? questions.length > 0 : !unprintedOutcomes.includes(name);
    if (!isReplay && !shouldPrint) return '';
    const heading = view
      .item(view.words.scheduleHeading(schedule.id, scheduleText(schedule, view)), 0)
      .map(view.paint.heading);
    const timelineBlock = result.timeline.length > 0 ? ['', ...timelineLines(result, view)] : [];
    const isRepeatedBug = !isReplay && sameAsId !== undefined;
    return joinLines([
      ...(isReplay ? ['', ...heading, ...timelineBlock] : []),
      ...this.#gap({ isShort: isRepeatedBug && questions.length === 0 }),
      ...outcomeHeading(result, view, sameAsId),
      ...(isRepeatedBug ? [] : outcomeDetails(result, baselineSummary, view)),
      ...questionDetails(questions, view).flatMap((details) => [
        ...view.prose(view.words.question.heading),
        ...details,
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
    return joinLines([
      ...inputs,
      ...summary,
      '',
      ...heading,
      ...setupErrorDetails(stoppedBy, view, verification.outsideCalls),
    ]);
  }
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
