import { words } from '../../../app/words.js';
import type { Run } from '../../../engine/run.js';
import type { ManualRun } from '../../../explore/stepping/by-hand.js';
import type { Stop } from '../../../explore/stepping/stops.js';
import type { Language } from '../../../model/text.js';
import type { RunOptionsShown } from '../../../report/report.js';
import type { TextOptions } from '../../../report/story/look.js';
import { operationLines } from '../../../report/story/operation.js';
import { holdingsText, textOfStep } from '../../../report/story/render.js';
import { sqlText } from '../../../report/story/sql.js';
import { Story } from '../../../report/story/story.js';
import { paragraph } from '../../../report/text/layout.js';
import { type Holdings, holdingsOf, summaryText } from '../../../report/text/summary.js';
import { visible } from '../../../report/text/visible.js';
import type { Scenario, Step } from '../../../scenario/scenario.js';
import type { TraceEvent } from '../../../trace/event.js';
import { WorldState } from '../../../trace/world-state.js';
import type { Output } from '../../output.js';
import { stepNotes, unfiredFaults } from './step-notes.js';

/** What somebody sees who goes through a run: each operation as it happens, each step as soon as it is over. */
export class SteppingScreen {
  readonly lang: Language;
  #report: Story;
  #world = new WorldState();
  /** So many events have been shown. */
  #shown = 0;
  #held: Holdings = new Map();
  /** The run whose end has been told. */
  #ended: Run | null = null;

  constructor(
    readonly scenario: Scenario,
    readonly options: RunOptionsShown,
    readonly textOptions: TextOptions,
    readonly output: Output,
    /** The run as its author has it, for the end where nothing was changed. */
    readonly written: () => Promise<Run>,
  ) {
    this.lang = options.lang;
    this.#report = new Story(scenario, options, textOptions);
  }

  get columns(): number {
    return this.textOptions.columns;
  }

  /** Whether a process lives at the moment that is shown. */
  isAlive(process: string): boolean {
    return this.#world.processes.get(process)?.alive === true;
  }

  /** What the stores hold, in short, so that it stays in view; what has changed since the last time is marked. */
  summary(): void {
    const now = holdingsOf(this.#world);
    const { paint, columns } = this.#context;
    this.#put(['', ...paragraph(summaryText(now, this.#held), 3, columns).map(paint.quiet)]);
    this.#held = now;
  }

  /** What the author asks before a step. */
  question({ ask }: Step): void {
    const { wording, columns } = this.#context;
    if (ask) this.#put(['', ...paragraph(wording.question(ask[this.lang]), 3, columns)]);
  }

  /** Shows what has happened up to `at`. */
  show(trace: readonly TraceEvent[], at: number): void {
    const isInside = trace.slice(this.#shown, at).every(({ kind }) => kind !== 'step-ended');
    for (const event of trace.slice(this.#shown, at)) {
      this.output.put(this.#see(event));
      if (event.kind === 'world-began') this.output.put(this.#report.head(this.#world));
      // Once its step is over, an operation is told with that.
      if (isInside && event.kind === 'operation') this.#put(operationLines(event, this.#world, this.#context));
    }
    this.#putNotes(unfiredFaults(trace.slice(this.#shown, at)));
    this.#shown = at;
  }

  /** Takes an event in; returns the text of a step that is over with it. */
  #see(event: TraceEvent): string {
    this.#world.apply(event);
    // The author's question has been asked before.
    return this.#report.see(event.kind === 'step-began' ? { ...event, ask: null } : event, this.#world).join('');
  }

  /** Is at `at` in another trace from now on, without showing how it came there. */
  enter(trace: readonly TraceEvent[], at: number): void {
    this.#report = new Story(this.scenario, this.options, this.textOptions);
    this.#world = new WorldState();
    for (const event of trace.slice(0, at)) this.#see(event);
    this.#shown = at;
    this.#ended = null;
  }

  /** Goes back to an earlier moment, and shows what there was. */
  goBack(trace: readonly TraceEvent[], at: number): void {
    this.enter(trace, at);
    this.#put(['', this.#context.paint.heading(words().stepping.isBack)]);
    this.look(trace);
  }

  /** All that the stores hold now. */
  look(trace: readonly TraceEvent[]): void {
    this.output.put(holdingsText(trace.slice(0, this.#shown), this.lang, this.textOptions));
  }

  /** What the programs keep between two units of work. */
  memory(memories: readonly (readonly [process: string, memory: unknown])[]): void {
    this.#put(memories.map(([process, memory]) => `   ${process}: ${visible(JSON.stringify(memory) ?? '-')}`));
  }

  /** The statements of the step that `stop` lies in, as they were sent. */
  sql({ run, statements: said }: ManualRun, stop: Stop | undefined): void {
    const at = stop?.at ?? run.trace.length;
    const began = run.trace.findLastIndex(({ kind }, index) => index < at && kind === 'step-began');
    const own = said.filter((each) => each.at >= began && each.at < at);
    this.#put(
      own.length === 0
        ? [`   ${words().stepping.nothingSaid}`]
        : own.flatMap(({ session, text, parameters }) =>
            paragraph(`${session}: ${sqlText({ text, values: parameters })}`, 3, this.columns),
          ),
    );
  }

  /** One step of another run. */
  step(played: ManualRun, number: number): void {
    const { scenario, run } = played;
    this.output.put(textOfStep({ scenario, runs: [run], options: this.options }, this.textOptions, number));
    this.#putNotes(stepNotes(played, number, this.lang));
  }

  /** How it has come out: what the scenario announces counts only where nobody has changed anything. */
  async end(run: Run, isChanged: boolean): Promise<void> {
    if (this.#ended === run) return;
    this.#ended = run;
    const judged = isChanged ? run : await this.written();
    this.output.put(
      isChanged ? this.#report.verdicts(judged) : this.#report.branchEnd(judged) + this.#report.closing([judged]),
    );
  }

  get #context() {
    return this.#report.look;
  }

  #putNotes(notes: readonly string[]): void {
    for (const note of notes) this.#put(paragraph(note, 3, this.columns).map(this.#context.paint.doubtful));
  }

  #put(lines: readonly string[]): void {
    this.output.put(`${lines.join('\n')}\n`);
  }
}
