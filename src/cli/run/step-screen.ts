import type { Language } from '../../common/model/text.ts';
import { wrapParagraph } from '../../common/text/layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { ManualRun } from '../../explore/stepping/manual-run.ts';
import { codePanelLines } from '../../explore/stepping/panels/code-panel.ts';
import { dataPanelLines } from '../../explore/stepping/panels/data-panel.ts';
import type { Stop } from '../../explore/stepping/stops.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { TextOptions } from '../../simulator/report/formatter.ts';
import { sqlText } from '../../simulator/report/narration/sql.ts';
import { buildLookahead } from '../../simulator/report/narration/violation.ts';
import type { ReportOptions } from '../../simulator/report/report.ts';
import { operationLines } from '../../simulator/report/run-report/moment-lines.ts';
import { renderStep, renderStores } from '../../simulator/report/run-report/render.ts';
import { RunReport } from '../../simulator/report/run-report/run-report.ts';
import {
  kafkaCounts,
  type StoreCount,
  tableCounts,
  withChanges,
} from '../../simulator/report/run-report/store-counts.ts';
import { countLines, uncommittedLines } from '../../simulator/report/run-report/stores.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { findUncommitted, type OpenTransaction } from '../../simulator/trace/session-history.ts';
import { WorldState } from '../../simulator/trace/world-state.ts';
import type { Output } from '../../terminal/output.ts';
import { explainMovingOn } from './redelivery.ts';
import { stepNotes, unfiredFaults } from './step-notes.ts';

/** The output of `run --step`. Prints each operation as it happens, and each step when it ends. */
export class StepScreen {
  readonly scenario: Scenario;
  readonly options: ReportOptions;
  readonly textOptions: TextOptions;
  readonly output: Output;
  /** Runs the unmodified branch, which provides the verdict if the user changed nothing. */
  readonly runOriginal: () => Promise<Run>;
  /** Whether a panel above the menu shows the code and the data, in place of the steps' text. */
  readonly hasPanel: boolean;
  readonly lang: Language;
  #report: RunReport;
  #world = new WorldState();
  #shownEvents = 0;
  /** The lines printed since the last menu. */
  #newLineCount = 0;
  #previousCounts: readonly StoreCount[] = [];
  #uncommitted: readonly OpenTransaction[] = [];
  /** The transactions whose rows have already been printed. */
  #shownUncommitted: readonly OpenTransaction[] = [];
  /** The run whose verdict has already been printed. */
  #endedRun: Run | null = null;

  constructor(
    scenario: Scenario,
    options: ReportOptions,
    textOptions: TextOptions,
    output: Output,
    runOriginal: () => Promise<Run>,
    hasPanel: boolean,
  ) {
    this.scenario = scenario;
    this.options = options;
    this.textOptions = textOptions;
    this.output = output;
    this.runOriginal = runOriginal;
    this.hasPanel = hasPanel;
    this.lang = options.lang;
    this.#report = this.#createReport();
  }

  #createReport(): RunReport {
    const overrides = { omitsListings: this.hasPanel, omitsState: this.hasPanel };
    return new RunReport(this.scenario, this.options, { ...this.textOptions, ...overrides });
  }

  /** Renders the panel. It shows less code if the text since the last menu needs some of the `freeRows`. */
  takePanel(run: Run, stop: Stop | undefined, freeRows: number): string[] {
    const preferredRows = freeRows - this.#newLineCount;
    this.#newLineCount = 0;
    if (!this.hasPanel) return [];
    const data = dataPanelLines(this.#world, this.#uncommitted, this.#format);
    const code = stop ? codePanelLines(run, stop, preferredRows - data.length, this.#format) : [];
    return ['', ...code, ...data].slice(0, Math.max(0, freeRows));
  }

  get columns(): number {
    return this.textOptions.columns;
  }

  /** Whether the process is alive at the current position in the trace. */
  isAlive(process: string): boolean {
    return this.#world.processes.get(process)?.alive === true;
  }

  /** Prints a short summary of the stored data, and marks the changes since the previous summary. */
  showSummary(): void {
    const format = this.#format;
    const counts = [...tableCounts(this.#world, this.#uncommitted, format), ...kafkaCounts(this.#world, format)];
    const unseenTransactions = this.#uncommitted.filter(
      ({ changes }) =>
        format.options.tables !== 'none' && !this.#shownUncommitted.some((shown) => shown.changes === changes),
    );
    this.#print([
      ...unseenTransactions.flatMap((transaction) => uncommittedLines(transaction, this.#world, format)),
      '',
      ...countLines(withChanges(counts, this.#previousCounts, format), format).map(format.paint.quiet),
    ]);
    this.#shownUncommitted = this.#uncommitted;
    this.#previousCounts = counts;
  }

  showQuestion({ ask }: Step): void {
    const { wording, columns } = this.#format;
    if (ask) this.#print(['', ...wrapParagraph(wording.question(ask[this.lang]), 3, columns)]);
  }

  /** Prints the events from the current position up to `traceIndex`, exclusive. */
  showUpTo(run: Run, traceIndex: number): void {
    const { trace } = run;
    if (this.#shownEvents === 0) this.#report.setLookahead({ ...buildLookahead(run), routines: [] });
    const isWithinStep = trace.slice(this.#shownEvents, traceIndex).every(({ kind }) => kind !== 'step-ended');
    for (const event of trace.slice(this.#shownEvents, traceIndex)) {
      this.#write(this.#applyEvent(event));
      if (event.kind === 'step-ended') this.showNotes(explainMovingOn(trace, event.step));
      if (event.kind === 'world-began') this.#write(this.#report.header(this.#world));
      // The text of a finished step already includes its operations.
      if (isWithinStep && event.kind === 'operation') this.#print(operationLines(event, this.#world, this.#format));
    }
    this.showNotes(unfiredFaults(trace.slice(this.#shownEvents, traceIndex)));
    this.#moveTo(run, traceIndex);
    // With `--tables all`, the text of a finished step includes the uncommitted rows.
    if (!isWithinStep && this.textOptions.tables === 'all') this.#shownUncommitted = this.#uncommitted;
  }

  #moveTo({ trace, sessions }: Run, traceIndex: number): void {
    this.#shownEvents = traceIndex;
    this.#uncommitted = findUncommitted(sessions, trace.slice(0, traceIndex));
  }

  /** Returns the step's text if the event ends a step. */
  #applyEvent(event: TraceEvent): string {
    this.#world.apply(event);
    // `showQuestion` prints the question before the step.
    return this.#report.addEvent(event.kind === 'step-began' ? { ...event, ask: null } : event, this.#world).join('');
  }

  /** Moves to `traceIndex` without printing anything. */
  seek(run: Run, traceIndex: number): void {
    this.#report = this.#createReport();
    this.#report.setLookahead({ ...buildLookahead(run), routines: [] });
    this.#world = new WorldState();
    for (const event of run.trace.slice(0, traceIndex)) this.#applyEvent(event);
    this.#moveTo(run, traceIndex);
    this.#shownUncommitted = this.#uncommitted;
    this.#endedRun = null;
  }

  /** Moves to an earlier position and prints the state there. */
  goBack(run: Run, traceIndex: number): void {
    this.seek(run, traceIndex);
    this.#print(['', this.#format.paint.heading(simulatorMessages().stepping.restoredState)]);
    this.showState(run.trace);
  }

  /** Prints all stored data at the current position. */
  showState(trace: readonly TraceEvent[]): void {
    this.#write(renderStores(trace.slice(0, this.#shownEvents), this.lang, this.textOptions, this.#uncommitted));
  }

  /** Prints the state that each program keeps between units of work. */
  showMemory(memories: readonly (readonly [process: string, memory: unknown])[]): void {
    this.#print(
      memories.map(([process, memory]) => `   ${process}: ${escapeControlChars(JSON.stringify(memory) ?? '-')}`),
    );
  }

  /** Prints the statements that the current step has sent before `stop`. */
  showSql({ run, statements }: ManualRun, stop: Stop | undefined): void {
    const traceIndex = stop?.at ?? run.trace.length;
    const stepStart = run.trace.findLastIndex(({ kind }, index) => index < traceIndex && kind === 'step-began');
    const stepStatements = statements.filter((statement) => statement.at >= stepStart && statement.at < traceIndex);
    this.#print(
      stepStatements.length === 0
        ? [`   ${simulatorMessages().stepping.noSqlYet}`]
        : stepStatements.flatMap(({ session, text, parameters }) =>
            wrapParagraph(`${session}: ${sqlText({ text, values: parameters })}`, 3, this.columns),
          ),
    );
  }

  /** Prints one step of another run, such as the user's query. */
  showStep(manualRun: ManualRun, stepNumber: number): void {
    const { scenario, run } = manualRun;
    this.#write(renderStep({ scenario, runs: [run], options: this.options }, this.textOptions, stepNumber));
    this.showNotes(stepNotes(manualRun, stepNumber, this.lang));
  }

  /** Prints the verdict once per run. The scenario's expectations apply only if the user changed nothing. */
  async showVerdict(run: Run, isChanged: boolean): Promise<void> {
    if (this.#endedRun === run) return;
    this.#endedRun = run;
    if (isChanged) {
      this.#write(this.#report.verdicts(run));
      return;
    }
    const original = await this.runOriginal();
    this.#write(this.#report.branchEnd(original) + this.#report.closing([original]));
  }

  get #format() {
    return this.#report.format;
  }

  showNotes(notes: readonly string[]): void {
    for (const note of notes) this.#print(wrapParagraph(note, 3, this.columns).map(this.#format.paint.warning));
  }

  #write(text: string): void {
    this.#newLineCount += text.split('\n').length - 1;
    this.output.write(text);
  }

  #print(lines: readonly string[]): void {
    this.#write(`${lines.join('\n')}\n`);
  }
}
