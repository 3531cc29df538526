import type { ArmedFaults, WireFault, WireRule } from '../../armed-faults.ts';
import type { SlotState } from './slot.ts';

/**
 * Injects a fault into a request that confirms a transaction to a replication slot. An error fault terminates the
 * session, as in a shutdown, regardless of its code.
 */
export interface ConfirmRule extends WireRule<SlotState> {
  readonly fault: WireFault<string>;
}

export type ConfirmFaults = ArmedFaults<ConfirmRule, SlotState>;
