import { findListings } from '../../simulator/engine/listings/find-listings.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { collapsesRoutines } from '../../simulator/report/narration/routines.ts';
import { buildLookahead } from '../../simulator/report/narration/violation.ts';
import type { RunReport } from '../../simulator/report/run-report/run-report.ts';
import { listExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { WorldState } from '../../simulator/trace/world-state.ts';

/**
 * A longer branch prints its earlier steps while it is still running. Their violations then appear only at the end of
 * the report.
 */
const maxBufferedSteps = 500;

/**
 * Buffers a branch's steps until its verdicts are known, so that each violation can be shown at the step that caused
 * it.
 */
export class StepBuffer {
  readonly report: RunReport;
  readonly print: (text: string, options: { readonly isQuestion: boolean }) => void;
  /** The events of each step. The last step is still in progress. */
  #steps: TraceEvent[][] = [[]];
  #world = new WorldState();
  readonly #limit: number;

  constructor(report: RunReport, print: (text: string, options: { readonly isQuestion: boolean }) => void) {
    this.report = report;
    this.print = print;
    this.#limit =
      needsLookahead(report.scenario) || collapsesRoutines(report.scenario, report.options) ? maxBufferedSteps : 0;
  }

  add(event: TraceEvent): void {
    this.#steps.at(-1)?.push(event);
    if (event.kind !== 'step-ended') return;
    const finishedSteps = this.#steps.length;
    this.#steps.push([]);
    if (finishedSteps > this.#limit) this.#print(this.#steps.shift() ?? []);
  }

  /** Prints the buffered steps. `run` is absent if the branch stopped without verdicts. */
  release(run?: Run): void {
    const events = this.#steps.flat();
    this.#steps = [[]];
    this.report.setLookahead(run && buildLookahead(run));
    this.#print(events);
    this.report.setLookahead(undefined);
  }

  #print(events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'world-began') this.#world = new WorldState();
      this.#world.apply(event);
      const [sharedSteps, question, text] = this.report.addEvent(event, this.#world);
      this.print(sharedSteps, { isQuestion: false });
      this.print(question, { isQuestion: true });
      this.print(text, { isQuestion: false });
    }
  }
}

/**
 * Whether the end of a run can affect how its steps are printed, through a verdict, a warning, a listing, or a topic
 * whose replicas are never used.
 */
function needsLookahead(scenario: Scenario): boolean {
  return (
    listExternalHandlers(scenario).size > 0 ||
    scenario.branches.some((branch) => findListings(scenario, branch, undefined).size > 0) ||
    scenario.topics.some(({ replicas }) => replicas !== undefined) ||
    scenario.branches.some(({ steps }) => steps.some(mayWarn)) ||
    scenario.branches.some(
      ({ invariants, dataInvariants, customInvariants }) =>
        invariants.length + dataInvariants.length + customInvariants.length > 0,
    )
  );
}

function mayWarn({ action, faults }: Step): boolean {
  return faults.length > 0 || (action !== 'sql' && action !== 'check' && action !== 'say');
}
