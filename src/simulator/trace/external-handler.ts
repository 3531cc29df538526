import { externalHandlerVariantName } from '../../common/model/external-handler.ts';
import type { TraceEvent } from './event.ts';
import type { WorldState } from './world-state.ts';

export function runsExternalHandler(process: string, world: WorldState): boolean {
  return world.processes.get(process)?.variant === externalHandlerVariantName;
}

/** Whether the event only says that an external handler did not send an operation that the scenario mentions, or is an expected skip. */
export function isOptionalOperation(event: TraceEvent): boolean {
  return 'byExternalHandler' in event || 'isExpected' in event;
}
