import type { Fault } from '../../../common/model/fault.js';
import type { Operation } from '../../../common/model/names.js';
import type { PlannedFault } from '../../scenario/scenario.js';

/** The faults of one step, handed out as its operations are sent. Occurrences count from 1 within the step. */
export class FaultPlan {
  /** The ids of the step's operations, including those sent after a wait, while a later step runs. */
  readonly operationIds = new Set<number>();
  readonly #sentCounts = new Map<Operation, number>();
  readonly #unfired: PlannedFault[];

  constructor(faults: readonly PlannedFault[]) {
    this.#unfired = [...faults];
  }

  /** Counts an operation that is being sent and returns its fault, if any. */
  take(operation: Operation): Fault | null {
    const occurrence = (this.#sentCounts.get(operation) ?? 0) + 1;
    this.#sentCounts.set(operation, occurrence);
    const index = this.#unfired.findIndex(
      (planned) => planned.operation === operation && planned.occurrence === occurrence,
    );
    return index < 0 ? null : (this.#unfired.splice(index, 1)[0]?.fault ?? null);
  }

  /** Whether the next operation of this name gets a fault. */
  hasFaultFor(operation: Operation): boolean {
    const occurrence = (this.#sentCounts.get(operation) ?? 0) + 1;
    return this.#unfired.some((planned) => planned.operation === operation && planned.occurrence === occurrence);
  }

  unfiredFaults(): readonly PlannedFault[] {
    return this.#unfired;
  }
}
