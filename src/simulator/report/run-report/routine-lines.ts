import { packItems } from '../../../common/text/layout.ts';
import type { StepEvents } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { type Formatter, indent } from '../formatter.ts';
import { type Routine, summarizeRoutineStep } from '../narration/routines.ts';
import type { Lookahead } from '../narration/violation.ts';

/** Collects the steps of a routine, and renders them under one heading. */
export class RoutineLines {
  readonly format: Formatter;
  readonly #summaries: string[] = [];
  readonly #stateLines: string[] = [];
  #hasShownHint = false;

  constructor(format: Formatter) {
    this.format = format;
  }

  /** Returns the routine that contains `step`, unless the reader asked for details or `--predict` asks about it. */
  find(step: number, lookahead: Lookahead | undefined): Routine | undefined {
    const { sql, payloads, tables, isReplay } = this.format.options;
    const wantsDetails = sql || payloads || isReplay || tables === 'all';
    if (!lookahead || wantsDetails) return undefined;
    const routine = lookahead.routines?.find((candidate) => contains(candidate, step));
    // A routine's first steps are missing if the report folded them as shared with the previous branch.
    if (!routine || step !== routine.firstStep + this.#summaries.length) return undefined;
    return lookahead.questions.some((questionStep) => contains(routine, questionStep)) ? undefined : routine;
  }

  /** Adds a step, and the rendered tables and logs that it changed. Returns no lines until the routine's last step. */
  add(routine: Routine, step: StepEvents, stateLines: readonly string[], world: WorldState): string[] {
    const { format } = this;
    this.#summaries.push(summarizeRoutineStep(step, world, format));
    this.#stateLines.push(...stateLines);
    if (step.began.step < routine.lastStep) return [];
    const hint = this.#hasShownHint ? [] : format.prose(format.words.expandRoutines);
    this.#hasShownHint = true;
    const numbers = `${routine.firstStep}–${routine.lastStep}`;
    return [
      ...format.item(`${numbers} ${routine.heading(format)}`, 0).map(format.paint.heading),
      ...packItems(this.#summaries.splice(0), ' ·', indent, format.columns),
      ...this.#stateLines.splice(0),
      ...hint.map(format.paint.quiet),
    ];
  }
}

function contains({ firstStep, lastStep }: Routine, step: number): boolean {
  return firstStep <= step && step <= lastStep;
}
