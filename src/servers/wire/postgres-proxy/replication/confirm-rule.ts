import type { ArmedFaults, WireFault, WireRule } from '../../armed-faults.js';
import type { SlotState } from './slot.js';

/** Picks a request that confirms a transaction to a slot. An error ends the session, as at a shutdown, whatever its code. */
export interface ConfirmRule extends WireRule<SlotState> {
  readonly fault: WireFault<string>;
}

export type ConfirmFaults = ArmedFaults<ConfirmRule, SlotState>;
