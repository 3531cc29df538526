// An inline program has its code in the scenario. It has no statement names, variants or return value.

import { inlinePrograms } from '../../programs/inline/programs.ts';
import type { WorldState } from '../../trace/world-state.ts';

export function isInlineProgram(program: string | null | undefined): boolean {
  return inlinePrograms.some(({ name }) => name === program);
}

export function runsInlineProgram(process: string, world: WorldState): boolean {
  return isInlineProgram(world.processes.get(process)?.program);
}
