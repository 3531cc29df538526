// An early exit or a missing subscription usually means a wrong setup. After a fault, a pause or a restart, it may as well
// be a correct reaction or a bug, so only the invariants can judge it.

import type { ProgramModule } from '../../common/model/program-module.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import type { ProgramProcess } from './operation-source.ts';

/** A full disk or an unavailable topic is no error of the program. */
const outageErrors = ['53100', 'NOT_ENOUGH_REPLICAS'];

/** The steps that can upset a program without a failed operation. */
const disturbingSteps: readonly string[] = ['advance', 'freeze', 'broker', 'postgres'] satisfies Step['action'][];

export function isFault(event: TraceEvent): boolean {
  if (event.kind === 'operation')
    return event.fault !== null || event.client === 'no-reply' || outageErrors.includes(event.error?.code ?? '');
  if (event.kind === 'step-began') return event.action === 'postgres';
  if (event.kind === 'membership-lost') return true;
  return event.kind === 'session-ended' || (event.kind === 'process' && event.state !== 'started');
}

function isDisturbance(event: TraceEvent): boolean {
  return isFault(event) || (event.kind === 'step-began' && disturbingSteps.includes(event.action));
}

/** Whether this is the run without faults and conditions, in which a problem may be blamed on the setup. */
export function isBaseline({ process, module }: { readonly process: ProgramProcess; readonly module: ProgramModule }) {
  return module.setupChecks !== 'off' && !process.world.recorder.events.some(isDisturbance);
}
