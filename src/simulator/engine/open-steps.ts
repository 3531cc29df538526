import type { Step } from '../scenario/scenario.ts';
import type { TraceEvent } from '../trace/event.ts';
import { eventsOf } from '../trace/steps.ts';
import type { FaultPlan } from './operations/fault-plan.ts';
import type { WaitingCalls } from './world/waiting-calls.ts';

export interface OpenStep {
  readonly number: number;
  readonly step: Step;
  readonly plan: FaultPlan;
  /** The index of its first event in the trace. */
  readonly firstEvent: number;
}

/**
 * The steps whose expectations are not checked yet, because they wait for a reply. Any number of sends can wait for the
 * broker, so those are looked at again only after a call has ended.
 */
export class OpenSteps {
  readonly waitingCalls: WaitingCalls;
  #steps: OpenStep[] = [];
  #awaitingBroker: OpenStep[] = [];
  #endedCalls = 0;

  constructor(waitingCalls: WaitingCalls) {
    this.waitingCalls = waitingCalls;
  }

  add(step: OpenStep): void {
    this.#steps.push(step);
  }

  /** Removes and returns the steps that wait neither for the broker nor for anything else. */
  takeFinished(isWaiting: (step: Step) => boolean): OpenStep[] {
    const { waitingCalls } = this;
    const hasCallEnded = waitingCalls.endedCount !== this.#endedCalls;
    this.#endedCalls = waitingCalls.endedCount;
    const finished: OpenStep[] = [];
    for (const open of hasCallEnded ? this.takeAll() : this.#steps.splice(0)) {
      if ([...open.plan.operationIds].some((id) => waitingCalls.isBlocked(id))) this.#awaitingBroker.push(open);
      else if (isWaiting(open.step)) this.#steps.push(open);
      else finished.push(open);
    }
    return finished;
  }

  takeAll(): OpenStep[] {
    return [...this.#awaitingBroker.splice(0), ...this.#steps.splice(0)].sort(
      (one, other) => one.number - other.number,
    );
  }
}

/** Returns a function that finds the events which the check of one of the `steps` needs. The steps are in order. */
export function createEventFinder(
  steps: readonly OpenStep[],
  trace: readonly TraceEvent[],
): (open: OpenStep) => readonly TraceEvent[] {
  const operations = eventsOf(trace.slice(steps[0]?.firstEvent ?? trace.length), 'operation');
  const operationsById = Map.groupBy(operations, ({ id }) => id);
  return ({ step, plan, firstEvent }) => {
    const isPlainSend = steps.length > 1 && step.action === 'produce' && !step.expect?.outcome;
    return isPlainSend ? [...plan.operationIds].flatMap((id) => operationsById.get(id) ?? []) : trace.slice(firstEvent);
  };
}
