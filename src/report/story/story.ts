import type { Run } from '../../engine/run.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';
import { overallVerdict } from '../../suite/play.js';
import type { TraceEvent } from '../../trace/event.js';
import { eventsOf, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { answerText } from '../predict/answer.js';
import type { RunOptionsShown } from '../report.js';
import { changedProcesses, isAnnounced, runningVariants } from '../running-variants.js';
import { StepCollector } from '../step-collector.js';
import { branchNumber, branchTable, branchTitle } from './branches.js';
import { castLines } from './cast.js';
import { block, indent, Look, type TextOptions } from './look.js';
import { wentWell } from './operation.js';
import { SharedSteps } from './shared-steps.js';
import { headingLines, statementLines, stepLines } from './step.js';
import { storeLines } from './stores.js';
import { suggestionsFor } from './suggestions.js';
import { databasesOf } from './tables.js';
import { invariantLines, reasonLines } from './verdicts.js';

/** A step's text, split at the points where the output may pause. Any part may be empty. */
export type StepText = readonly [sharedSteps: string, question: string, step: string];

const nothing: StepText = ['', '', ''];

/**
 * The report that `run` prints. It is built incrementally, so that each step can be printed as soon as it ends. Call
 * `header` once; then `beginBranch`, `addEvent` and `branchEnd` for each branch; then `comparison` and `closing`.
 */
export class Story {
  readonly look: Look;
  readonly #steps = new StepCollector();
  /** The processes whose variant `--variant` changed. The author's narration describes the original variant. */
  readonly #changed: ReadonlySet<string>;
  /** Set once an overridden process has run, because the narration may no longer be true. */
  #isRetold = false;
  /** Set by an unmet expectation, a skipped step or a stop. Hides quiz answers, which may no longer be true. */
  #hasFailed = false;
  /** Whether the previous step was only a heading. Such steps get no empty line between them. */
  #wasBrief = false;
  readonly #shared = new SharedSteps();
  /** The databases that the current branch uses; null in a scenario without branches. */
  #databases: ReadonlySet<string> | null = null;

  constructor(
    readonly scenario: Scenario,
    readonly options: RunOptionsShown,
    textOptions: TextOptions,
  ) {
    this.look = new Look(options.lang, textOptions);
    this.#changed = changedProcesses(scenario, options.variant);
  }

  /** Whether a branch is shown in full; the others are rows of a table. */
  shows(branch: BranchSpec): boolean {
    const { tables, branch: wanted = tables === 'all' ? 'all' : 1 } = this.look.options;
    return wanted === 'all' || this.scenario.branches[wanted - 1]?.name === branch.name;
  }

  /** The title, the data-flow diagram, and a note on each variant that is wrong on purpose or chosen by the user. */
  head(world: WorldState): string {
    const { scenario, options, look } = this;
    const variants = runningVariants(scenario, options.variant)
      .filter(
        ({ variant, processes }) =>
          (!variant.correct || variant.name === options.variant) && processes.some((name) => this.#runs(name)),
      )
      .map(({ variant, processes }) =>
        look.words.variant(processes.join(', '), variant.name, variant.correct, variant.summary[options.lang]),
      );
    const notes = [...variants, ...(options.server ? [look.wording.atEnd.playedOn(options.server)] : [])];
    const title = look.prose(`${scenario.id} · ${scenario.title[options.lang]}`, 0).map(look.paint.heading);
    return `${[...title, ...this.cast(world), ...notes.flatMap((text) => look.fact(text, 0))].join('\n')}\n`;
  }

  cast(world: WorldState): string[] {
    const { scenario, look } = this;
    return castLines(
      scenario,
      scenario.branches.filter((branch) => this.shows(branch)),
      world,
      look,
    );
  }

  /** Returns the branch's heading, or '' in a scenario without branches. */
  branch(branch: BranchSpec): string {
    const { look, scenario } = this;
    if (branch.name === null) return '';
    this.#databases = databasesOf(scenario, branch);
    const heading = look.wording.branch(
      branchTitle(branch, look),
      branchNumber(scenario, branch),
      scenario.branches.length,
    );
    return block(look.prose(heading, 0).map(look.paint.heading));
  }

  /** Apply `event` to `world` first. Returns the step's text if the event ends a step, otherwise empty parts. */
  see(event: TraceEvent, world: WorldState): StepText {
    if (event.kind === 'world-began') this.#isRetold = this.#hasFailed = this.#wasBrief = false;
    this.#isRetold ||= event.kind === 'operation' && this.#changed.has(event.actor);
    this.#hasFailed ||=
      (event.kind === 'expectation' && !event.met) || event.kind === 'step-skipped' || event.kind === 'run-stopped';
    const step = this.#steps.see(event);
    if (!step || isIdleDrain(step)) return nothing;
    if (!this.#isRetold) return this.#stepText(step, world);
    const { quiz, ...began } = step.began;
    const action = began.action === 'say' ? 'check' : began.action;
    return this.#stepText({ ...step, began: { ...began, action, ask: null, say: null } }, world);
  }

  /** Tracks an event of a hidden branch, so that {@link abortText} can name its step. */
  skip(event: TraceEvent): void {
    this.#steps.see(event);
  }

  #stepText(step: StepEvents, world: WorldState): StepText {
    const { look } = this;
    const { language, wording, words, paint } = look;
    const { ask, quiz } = step.began;
    const { heading, body } = stepLines(step, world, look);
    const question = ask ? look.prose(wording.question(ask[language])).map(paint.question) : [];
    const answer =
      quiz && !this.#hasFailed ? look.prose(words.answer(answerText(quiz, language))).map(paint.question) : [];
    const lines = [...heading, ...body, ...storeLines(step, world, this.#databases, look), ...answer];
    const folds = look.options.branch === 'all' && look.options.tables !== 'all';
    const folded = folds ? this.#shared.foldedBefore(step.began, [...heading, ...body].join('\n')) : 0;
    if (folded === null) return nothing;
    const isBrief = !ask && lines.length === heading.length;
    const text = block(lines).slice(ask || (isBrief && this.#wasBrief) ? 1 : 0);
    this.#wasBrief = isBrief;
    return [block(folded > 0 ? look.prose(words.sharedSteps(folded)).map(paint.quiet) : []), block(question), text];
  }

  /** The verdicts of a run's invariants. */
  verdicts(run: Run): string {
    return block(invariantLines(run, this.look));
  }

  /** The verdicts after a branch. If there is only one branch, {@link closing} prints them instead. */
  branchEnd(run: Run): string {
    return this.scenario.branches.length > 1 ? this.verdicts(run) : '';
  }

  /** The end of the report if the run is aborted. */
  brokenOff(reason: string): string {
    const { look } = this;
    const step = this.#steps.open;
    const heading = step ? [...headingLines(step, look).map(look.paint.heading), ...statementLines(step, look)] : [];
    const last = look.wording.atEnd.brokenOff(step?.began.step ?? null);
    return block([...heading, ...[...look.prose(reason), '', ...look.prose(last, 0)].map(look.paint.bad)]);
  }

  /** The table that compares the branches, or '' for a single run. */
  comparison(runs: readonly Run[]): string {
    return runs.length > 1
      ? this.#section(this.look.words.allBranches, branchTable(this.scenario, runs, this.look))
      : '';
  }

  /** The conclusion and suggested commands, followed by the reasons if a run did not end as expected. */
  closing(runs: readonly Run[]): string {
    const { scenario, options, look } = this;
    const { words, wording, paint } = look;
    const verdict = overallVerdict(runs);
    const isGood = verdict === 'as-announced';
    const seen = [
      ...(isGood && scenario.teaches && this.#changed.size === 0 ? look.prose(scenario.teaches[options.lang]) : []),
      ...(scenario.branches.length > 1 ? [] : runs.flatMap((run) => invariantLines(run, look))),
      ...(isGood ? look.prose(wording.run[verdict]).map(paint.quiet) : []),
    ];
    const shown = runs.filter(({ branch }) => this.shows(branch));
    // Do not wrap a command, so that the user can copy it.
    const next = suggestionsFor({ scenario, runs, options }, shown, look).flatMap(({ command, why }) => [
      paint.code(
        `${' '.repeat(indent)}inbox-sim ${command}${look.options.namesLanguage ? ` --lang ${options.lang}` : ''}`,
      ),
      ...look.prose(why, indent + 2).map(paint.quiet),
    ]);
    const text = this.#section(words.whatYouSaw, seen) + this.#section(words.tryNext, next);
    if (isGood) return text;
    const { variant } = options;
    const reasons = [
      ...look
        .prose(wording.run[verdict], 0)
        .map((line) => paint.heading(verdict === 'inconclusive' ? paint.doubtful(line) : paint.bad(line))),
      ...(variant === null || isAnnounced(scenario, variant) ? [] : look.prose(wording.notNamed(variant))),
      ...runs.flatMap((run) => reasonLines(run, look)),
    ];
    return text + block(reasons);
  }

  #section(title: string, lines: readonly string[]): string {
    return lines.length === 0 ? '' : block([this.look.paint.heading(title), ...lines]);
  }

  /** Whether a process takes a step in a branch that is shown. */
  #runs(process: string): boolean {
    return this.scenario.branches.some(
      (branch) => this.shows(branch) && branch.steps.some((step) => 'actor' in step && step.actor === process),
    );
  }
}

/** Whether the processes find nothing to do after the last step. */
function isIdleDrain({ began, events }: StepEvents): boolean {
  if (began.action !== 'drain') return false;
  const news = [
    'rows-committed',
    'record-appended',
    'offset-committed',
    'concluded',
    'run-stopped',
    'step-skipped',
    'expectation',
  ];
  return !events.some(({ kind }) => news.includes(kind)) && eventsOf(events, 'operation').every(wentWell);
}
