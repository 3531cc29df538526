import type { Run } from '../../../simulator/engine/run.js';
import { type Mistake, type MistakeKind, mistakesOf } from '../../../simulator/grade/mistakes.js';
import { runsOwnProgram } from '../../../simulator/trace/own-program.js';
import type { Wording } from '../../wording/wordings.js';

export function ownMistakesOf(run: Pick<Run, 'trace' | 'world'>): Mistake[] {
  return mistakesOf(run).filter(({ process }) => runsOwnProgram(process, run.world));
}

/** Describes a bug pattern. Pass `mistake` if it explains a violation, or `warning` if it caused none. */
export function describeMistake(kind: MistakeKind, as: 'mistake' | 'warning', wording: Wording): string {
  const { name, what, advice } = wording.programReport.mistakes[kind];
  return `${wording.exploration.stateless[as](name)} ${what} ${advice}`;
}
