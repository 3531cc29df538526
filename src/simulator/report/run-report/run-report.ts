import { isLoss } from '../../../common/model/fault.ts';
import { widthOf } from '../../../common/text/layout.ts';
import { withoutColors } from '../../../common/text/paint.ts';
import { quoteArgument } from '../../../common/text/shell.ts';
import { runningVariants } from '../../engine/participants/running-variants.ts';
import { overallVerdict, type Run } from '../../engine/run.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import { scenarioVariants } from '../../scenario/variants.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { StepCollector } from '../../trace/step-collector.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { block, Formatter, indent, type TextOptions } from '../formatter.ts';
import { showsAuthorTexts } from '../narration/author-texts.ts';
import { isExperiment, withoutExpectedViolations } from '../narration/experiment.ts';
import { scenarioHeading } from '../narration/heading.ts';
import { isIdleDrain, type NarratedStep, Narrator } from '../narration/narrator.ts';
import { collapsesRoutines } from '../narration/routines.ts';
import type { Lookahead } from '../narration/violation.ts';
import { answerText } from '../quiz-answer.ts';
import type { ReportOptions } from '../report.ts';
import { branchChangeLines } from './branch-changes.ts';
import { branchHeading, branchTable } from './branches.ts';
import { dataFlowLines } from './data-flow.ts';
import { describeExperimentEnd } from './experiment-end.ts';
import { commandNotes, diagnosisLines } from './external-handler.ts';
import { NewListings } from './new-listings.ts';
import { RoutineLines } from './routine-lines.ts';
import { runVerdictText } from './run-verdict.ts';
import { SharedSteps } from './shared-steps.ts';
import { headingLines, statementLines, stepLines } from './step.ts';
import { initialKafkaLines, storeLines } from './stores.ts';
import { suggestionsFor } from './suggestions.ts';
import { findUsedDatabases, namesOfOtherBranches } from './tables.ts';
import { TermHints } from './term-hints.ts';
import { invariantLines, reasonLines, violationLines } from './verdicts.ts';
import { WarningLines } from './warning-lines.ts';

/** A step's text, split at the points where the output may pause. Any part may be empty. */
export type StepText = readonly [sharedSteps: string, question: string, step: string];

const emptyStep: StepText = ['', '', ''];

/**
 * The report that `run` prints. It is built incrementally, so that each step can be printed as soon as it ends. Call
 * `header` once; then `beginBranch`, `addEvent` and `branchEnd` for each branch; then `comparison` and `closing`.
 */
export class RunReport {
  readonly scenario: Scenario;
  readonly options: ReportOptions;
  readonly format: Formatter;
  /** Whether the variant is one that the author did not declare. */
  readonly isExperiment: boolean;
  /** For an experiment, the runs of the scenario as written. Set them before the first branch ends. */
  writtenRuns: readonly Run[] | undefined;
  readonly #steps = new StepCollector();
  #narrator: Narrator;
  #lookahead: Lookahead | undefined;
  /** Collects glossary terms; null unless the scenario is a lesson. */
  readonly #termHints: TermHints | null;
  /** The Kafka state, captured when the first step begins and printed above it. */
  #initialKafka: string[] = [];
  readonly #sharedSteps = new SharedSteps();
  readonly #listings = new NewListings();
  readonly #warnings: WarningLines;
  readonly #routines: RoutineLines | null;
  /** The databases that the current branch uses; null in a scenario without branches. */
  #databases: ReadonlySet<string> | null = null;
  #unusedNames: ReadonlySet<string> = new Set();
  #hasExplainedRetry = false;

  constructor(scenario: Scenario, options: ReportOptions, textOptions: TextOptions) {
    this.scenario = scenario;
    this.options = options;
    this.format = new Formatter(options.lang, textOptions);
    this.isExperiment = isExperiment(scenario, options);
    this.#narrator = new Narrator(scenario, options);
    this.#termHints = textOptions.offersTerms ? new TermHints(scenario, this.format) : null;
    this.#warnings = new WarningLines(this.format);
    this.#routines = collapsesRoutines(scenario, options) ? new RoutineLines(this.format) : null;
  }

  /** Sets the lookahead, so that subsequent steps can report the invariants that they violate. */
  setLookahead(lookahead: Lookahead | undefined): void {
    this.#lookahead = lookahead;
    this.#narrator.setLookahead(lookahead);
  }

  /** Whether a branch is shown in full; the others are rows of a table. */
  shows(branch: BranchSpec): boolean {
    const { options } = this.format;
    const selectedBranch = options.branch ?? (options.tables === 'all' ? 'all' : undefined);
    if (selectedBranch === undefined) return branch.isAlwaysShown ?? this.scenario.branches[0]?.name === branch.name;
    return selectedBranch === 'all' || this.scenario.branches[selectedBranch - 1]?.name === branch.name;
  }

  /** Renders the title, the overview, and a note for each deliberately buggy or user-selected variant. */
  header(world: WorldState): string {
    const { scenario, options, format } = this;
    const variants = runningVariants(scenario, options.variant)
      .filter(({ variant }) => !variant.correct || variant.name === options.variant)
      .filter(({ processes }) => processes.some((name) => this.#hasShownStep(name)))
      .map(({ variant, processes }) =>
        format.words.variant(processes.join(', '), variant.name, variant.correct, variant.summary[options.lang]),
      );
    const scenarioVariant = scenarioVariants(scenario).find(({ name }) => name === options.variant);
    if (scenarioVariant)
      variants.push(
        format.words.variant(
          scenario.id,
          scenarioVariant.name,
          scenarioVariant.correct,
          scenarioVariant.summary[options.lang],
        ),
      );
    const notes = [
      ...commandNotes(scenario, format),
      ...variants,
      ...(options.server ? [format.wording.atEnd.ranOnServer(options.server)] : []),
    ];
    const title = format.prose(scenarioHeading(scenario, options.lang), 0).map(format.paint.heading);
    return `${[...title, ...this.overview(world), ...notes.flatMap((text) => format.item(text, 0))].join('\n')}\n`;
  }

  /** The intro and the data flow diagram. Neither reveals a quiz answer. */
  overview(world: WorldState): string[] {
    const { scenario, options, format } = this;
    const shownBranches = scenario.branches.filter((branch) => this.shows(branch));
    const intro =
      scenario.intro && showsAuthorTexts(scenario, options.variant)
        ? format.prose(scenario.intro[format.language], 0)
        : [];
    return [...intro, ...dataFlowLines(scenario, shownBranches, world, format)];
  }

  /** Returns the branch's heading and what it overrides, or '' in a scenario without branches. */
  beginBranch(branch: BranchSpec): string {
    const { format, scenario } = this;
    if (branch.name === null) return '';
    this.#databases = findUsedDatabases(scenario, branch);
    this.#unusedNames = namesOfOtherBranches(scenario, branch);
    return block([...branchHeading(scenario, branch, format), ...branchChangeLines(scenario, branch, format)]);
  }

  /**
   * Adds a trace event, which must already be applied to `world`. Returns the step's text if the event ends a step,
   * otherwise empty parts.
   */
  addEvent(event: TraceEvent, world: WorldState): StepText {
    if (event.kind === 'world-began')
      this.#narrator = new Narrator(this.scenario, this.options, undefined, this.#lookahead);
    const step = this.#steps.add(event);
    if (event.kind === 'step-began' && event.step === 1) this.#initialKafka = initialKafkaLines(world, this.format);
    return !step || isIdleDrain(step) ? emptyStep : this.#stepText(this.#narrator.narrate(step, world), world);
  }

  /** Tracks an event of a hidden branch, so that {@link abortedEnding} can name its step. */
  skipEvent(event: TraceEvent): void {
    this.#steps.add(event);
  }

  #stepText(step: NarratedStep, world: WorldState): StepText {
    const { format } = this;
    const { language, wording, words, paint } = format;
    const { ask, quiz } = step.began;
    const { heading, body } = stepLines(step, world, format);
    const question = ask ? format.prose(wording.question(ask[language])).map(paint.question) : [];
    const answer = quiz ? format.prose(words.answer(answerText(quiz, language))).map(paint.question) : [];
    const violations = violationLines(step.violations, format);
    const omitsState = format.options.omitsState && violations.length === 0;
    const stateLines = omitsState
      ? []
      : storeLines(step, world, this.#databases, format, violations, this.#unusedNames);
    const foldsSharedSteps = typeof format.options.branch !== 'number' && format.options.tables !== 'all';
    const foldedCount = foldsSharedSteps
      ? this.#sharedSteps.foldedBefore(step.began, [...heading, ...body, ...violations].join('\n'))
      : 0;
    if (foldedCount === null) {
      if (!format.options.omitsListings) this.#listings.postpone(step, this.#lookahead?.code, format);
      return emptyStep;
    }
    const routine = this.#routines?.find(step.began.step, this.#lookahead);
    const routineLines = routine && this.#routines?.add(routine, step, stateLines, world);
    const warnings =
      routineLines || this.isExperiment ? [] : this.#warnings.atStep(step.began.step, this.#lookahead?.warnings);
    const lines = routineLines ?? [
      ...heading,
      ...body,
      ...this.#explainRetry(step),
      ...stateLines,
      ...warnings,
      ...answer,
    ];
    // A question opens its step's paragraph, so the step needs no empty line of its own.
    const text = ask ? block(lines).slice('\n'.length) : block(lines);
    const sharedStepsNote = foldedCount > 0 ? format.prose(words.sharedSteps(foldedCount)).map(paint.quiet) : [];
    const listings =
      routine || format.options.omitsListings ? [] : this.#listings.linesBefore(step, this.#lookahead?.code, format);
    const preamble = [[...this.#initialKafka.splice(0), ...sharedStepsNote], ...listings].map(block).join('');
    return [preamble, this.#noteTerms(block(question)), this.#noteTerms(text)];
  }

  /** At the first loss that a retry hides, tells the author how to let the application see it. */
  #explainRetry({ events }: NarratedStep): string[] {
    const { format } = this;
    const hidesLoss = eventsOf(events, 'operation').some(
      ({ attempt, fault, client }) => attempt === 'retry' && isLoss(fault?.kind) && client === 'ok',
    );
    if (!hidesLoss || this.#hasExplainedRetry || this.isExperiment) return [];
    this.#hasExplainedRetry = true;
    return format.prose(format.words.howToFailRetries).map(format.paint.quiet);
  }

  /** The verdicts of a run's invariants. */
  verdicts(run: Run): string {
    return this.#noteTerms(block(this.#invariantLines(run)));
  }

  #invariantLines(run: Run): string[] {
    return invariantLines(this.isExperiment ? withoutExpectedViolations(run) : run, this.format);
  }

  #experimentLines(run: Run): string[] {
    const texts = this.isExperiment ? describeExperimentEnd(run, this.writtenRuns, this.format) : [];
    return texts.flatMap((text) => this.format.item(text));
  }

  /** The code that the branch has not shown yet, and its verdicts. For an only branch, {@link closing} prints those. */
  branchEnd(run: Run): string {
    if (this.scenario.branches.length === 1) return '';
    const verdicts = this.#noteTerms(block([...this.#invariantLines(run), ...this.#experimentLines(run)]));
    return this.#listings.linesAtBranchEnd().map(block).join('') + verdicts;
  }

  /** Renders the end of an aborted report, or the end of a rejected branch if `othersContinue` is set. */
  abortedEnding(reason: string, othersContinue = false): string {
    const { format } = this;
    const step = this.#steps.current;
    const heading = step
      ? [...headingLines(step, format).map(format.paint.heading), ...statementLines(step, format)]
      : [];
    const describeStop = othersContinue ? format.words.branchStopped : format.wording.atEnd.aborted;
    const stopMessage = describeStop(step?.began.step ?? null);
    return block([...heading, ...[...format.prose(reason), '', ...format.prose(stopMessage, 0)].map(format.paint.bad)]);
  }

  /** The table that compares the branches, or '' if the default report shows them all. */
  comparison(runs: readonly Run[]): string {
    return this.scenario.branches.slice(1).some(({ isAlwaysShown }) => !isAlwaysShown)
      ? this.#section(this.format.words.allBranches, branchTable(this.scenario, runs, this.format, this.isExperiment))
      : '';
  }

  /** The conclusion and suggested commands, followed by the reasons if a run did not end as expected. */
  closing(runs: readonly Run[]): string {
    const { scenario, options, format } = this;
    const { words, paint } = format;
    const verdict = overallVerdict(runs);
    const isExpected = verdict === 'as-expected' || this.isExperiment;
    // If a branch was rejected, that error ends the report.
    if (isExpected && runs.length < scenario.branches.length) return '';
    const verdictText = this.#describeVerdict(runs);
    const showsTakeaway = isExpected && showsAuthorTexts(scenario, options.variant);
    const conclusion = [
      ...(showsTakeaway && scenario.teaches ? format.prose(scenario.teaches[options.lang]) : []),
      ...this.#verdictLines(runs, isExpected ? verdictText : null),
    ];
    const shownRuns = runs.filter(({ branch }) => this.shows(branch));
    // Do not wrap a command, so that the user can copy it.
    const suggestionLines = suggestionsFor({ scenario, runs, options }, shownRuns, format, quoteArgument).flatMap(
      ({ command, why }) => [
        paint.code(' '.repeat(indent) + (format.options.toCommand?.(command) ?? `inbox-sim ${command}`)),
        ...format.prose(why, indent + 2).map(paint.quiet),
      ],
    );
    const summary = this.#noteTerms(this.#section(words.whatYouSaw, conclusion));
    const advice = suggestionLines.length === 0 ? [] : [paint.heading(words.tryNext), ...suggestionLines];
    const warnings = this.isExperiment ? [] : this.#warnings.atEnd(runs);
    const text = summary + block([...advice, ...(this.#termHints?.hintLines() ?? [])]) + block(warnings);
    if (isExpected) return text;
    const reasons = [
      ...format
        .prose(verdictText, 0)
        .map((line) => paint.heading(verdict === 'inconclusive' ? paint.warning(line) : paint.bad(line))),
      ...runs.flatMap((run) => reasonLines(run, format)),
      ...diagnosisLines(runs, format),
    ];
    return text + block(reasons);
  }

  #describeVerdict(runs: readonly Run[]): string {
    const { wording } = this.format;
    if (this.isExperiment) return wording.experiment.summary;
    return this.#hasExternalHandler
      ? wording.programReport.verdict[overallVerdict(runs)]
      : runVerdictText(runs, wording);
  }

  /** The invariants of a scenario without branches, and `verdictText`. They share a line if it has room for both. */
  #verdictLines(runs: readonly Run[], verdictText: string | null): string[] {
    const { format } = this;
    const ownRuns = this.scenario.branches.length > 1 ? [] : runs;
    const lines = ownRuns.flatMap((run) => [...this.#invariantLines(run), ...this.#experimentLines(run)]);
    if (verdictText === null) return lines;
    const joined = `${lines[0]} ${format.paint.quiet(verdictText)}`;
    const fits = lines.length === 1 && widthOf(withoutColors(joined)) <= format.columns;
    return fits ? [joined] : [...lines, ...format.prose(verdictText).map(format.paint.quiet)];
  }

  get #hasExternalHandler(): boolean {
    return listExternalHandlers(this.scenario).size > 0;
  }

  #noteTerms(text: string): string {
    this.#termHints?.read(text);
    return text;
  }

  #section(title: string, lines: readonly string[]): string {
    return lines.length === 0 ? '' : block([this.format.paint.heading(title), ...lines]);
  }

  /** Whether a process takes a step in a branch that is shown. */
  #hasShownStep(process: string): boolean {
    return this.scenario.branches.some(
      (branch) => this.shows(branch) && branch.steps.some((step) => 'actor' in step && step.actor === process),
    );
  }
}
