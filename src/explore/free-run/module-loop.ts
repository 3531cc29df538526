// What a search needs from the code that runs modules. That code needs Node, so it is in `src/javascript`.

import type { ModuleChoice, RunnableModule } from '../../simulator/engine/participants/module-runtime.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { OperationOccurrence, ScheduledFault } from '../../simulator/scenario/generate/schedule.ts';
import type { Move } from './move.ts';
import type { ProcessLoop } from './process-loop.ts';

/** A `run` step that is being recorded. */
export interface OrderedStep {
  readonly run: string;
  readonly order: number[];
  readonly faults: ScheduledFault[];
  until?: OperationOccurrence;
  request?: Request;
  firstPartition?: number;
}

export interface ModuleLoop extends ProcessLoop {
  /** The name of every session that it may open. */
  readonly sessions: readonly string[];
  readonly choices: readonly ModuleChoice[];
  /** Whether it has a timer for which the clock may move. */
  readonly awaitsTimer: boolean;
  /** Whether another participant can end its lock wait, or notify it. */
  readonly awaitsServer: boolean;
  /** Whether it is an entry whose consumer has uncommitted records. */
  readonly mayRebalance: boolean;
  /** False for a poller that has neither read nor written a row since its start. */
  readonly hasFoundWork: boolean;
  /** Call it after the move. Adds the move to `previous`, the process's step right before it, or else returns a new step. */
  record(move: Move, previous: OrderedStep | null): OrderedStep;
}

export interface ExplorableModule extends RunnableModule<World> {
  /** The sites at which it has polled without a pause, in any run. Later runs wait there much sooner. */
  readonly busySites: ReadonlySet<number>;
  createLoop(...parameters: ConstructorParameters<typeof ProcessLoop>): ModuleLoop;
}
