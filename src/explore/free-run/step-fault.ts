import type { Fault } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { ScheduledFault } from '../../simulator/scenario/generate/schedule.ts';

/**
 * Injects one fault into an actor's step. In a scenario, `each` continues after a failed operation, but a real service
 * would stop. The actor therefore crashes before its next operation, which a saved scenario can also express.
 */
export class StepFault extends FaultPlan {
  /** The faults that reproduce the step. The list may grow after a lock wait. */
  readonly fired: ScheduledFault[] = [];
  /** Whether the actor got an error from the fault. With `acks=0`, for example, it does not. */
  isNoticed = false;
  #sentCount = 0;

  constructor(planned: ScheduledFault) {
    super([{ line: 0, ...planned }]);
  }

  override take(operation: Operation): Fault | null {
    const occurrence = ++this.#sentCount;
    const fault: Fault | null = this.isNoticed ? { kind: 'crash-before' } : super.take(operation);
    if (fault) this.fired.push({ operation, occurrence, fault });
    return fault;
  }
}
