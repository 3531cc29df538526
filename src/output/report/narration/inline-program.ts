// An inline program has its code in the scenario. It has no statement names, variants or return value.

import { writtenPrograms } from '../../../simulator/programs/written/programs.js';
import type { WorldState } from '../../../simulator/trace/world-state.js';

export function isInlineProgram(program: string | null | undefined): boolean {
  return writtenPrograms.some(({ name }) => name === program);
}

export function runsInlineProgram(process: string, world: WorldState): boolean {
  return isInlineProgram(world.processes.get(process)?.program);
}
