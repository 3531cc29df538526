import type { Fault } from '../../../common/model/fault.ts';
import type { Operation } from '../../../common/model/names.ts';
import { matchesSite, type OperationSite } from '../../../common/model/operation-site.ts';
import type { PlannedFault } from '../../scenario/scenario.ts';

/** The faults of one step, handed out as its operations are sent. Occurrences count from 1 within the step. */
export class FaultPlan {
  /** The ids of the step's operations, including those sent after a wait, while a later step runs. */
  readonly operationIds = new Set<number>();
  /** For each fault that has not fired, the number of operations that it has counted. */
  readonly #unfired: Map<PlannedFault, number>;

  constructor(faults: readonly PlannedFault[]) {
    this.#unfired = new Map(faults.map((planned) => [planned, 0]));
  }

  /** Counts an operation that is being sent and returns its fault, if any. */
  take(operation: Operation, codeLine?: number): Fault | null {
    const site = { operation, codeLine };
    const due = this.#findDue(site);
    if (due) this.#unfired.delete(due);
    for (const [planned, count] of this.#unfired) if (matchesSite(planned, site)) this.#unfired.set(planned, count + 1);
    return due?.fault ?? null;
  }

  /** Whether the next operation of this name gets a fault. */
  hasFaultFor(operation: Operation, codeLine?: number): boolean {
    return this.#findDue({ operation, codeLine }) !== null;
  }

  unfiredFaults(): readonly PlannedFault[] {
    return [...this.#unfired.keys()];
  }

  #findDue(site: OperationSite): PlannedFault | null {
    for (const [planned, count] of this.#unfired)
      if (matchesSite(planned, site) && planned.occurrence === count + 1) return planned;
    return null;
  }
}
