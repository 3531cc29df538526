// What the engine needs from the code that runs modules. That code needs Node, so it is in `src/javascript`.

import type { FaultKind } from '../../../common/model/fault.ts';
import type { Operation } from '../../../common/model/names.ts';
import type { ProgramModule } from '../../../common/model/program-module.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { FaultPlan } from '../operations/fault-plan.ts';
import type { StepOrigin } from '../steps/skip-step.ts';
import type { Process } from './process.ts';

/** Something that a module can do next: send an operation, or start on a request or a poll. */
export interface ModuleChoice {
  readonly action: Operation | 'start';
  readonly codeLine?: number | undefined;
  /** It waits for an earlier request, or is an idle poll of a busy loop. It keeps its position, which the `order` of a step refers to. */
  readonly isQueued?: boolean;
  /** Marks an entry's fetch of a single record, as if the later ones had not arrived yet. */
  readonly isPartial?: true;
  /** The faults that the Kafka client retries, and that may therefore also last until it gives up. */
  readonly retriedFaults?: readonly FaultKind[];
  /** Marks a statement that has outlasted a timer, and may outlast more. */
  readonly isSlow?: true;
  /** Marks a statement that only sets up a new session. No other operation can tell when it ran. */
  readonly opening?: 'first' | 'later';
}

/** How a rebalance hits the consumer of an entry. */
export interface RebalanceEffect {
  /** The group has removed it, and rejects its commits. */
  readonly isEvicted: boolean;
  /** Its next heartbeat is due at once, and fails. */
  readonly failsHeartbeat: boolean;
}

/** The timers that move the clock: all, those that are not idle, or only those of an unfinished record or request. */
export type TickScope = 'any' | 'active' | 'working';

/** The module processes of one world. */
export interface ModuleRuntime {
  /** Whether the world belongs to a search. Set it before the programs start. */
  isSearching: boolean;
  /** Makes `runTimers` give up as early as a search on a poller's timer that sends nothing, such as an uncleared timeout. */
  skipsSilentTimers: boolean;
  /** Counts the lookups of entries, such as that of a committed offset. The trace does not show them. */
  brokerReads: number;
  createProcess(...parameters: ConstructorParameters<typeof Process>): Process;
  runStep(process: Process, step: Step & { action: 'run' }, plan: FaultPlan, origin: StepOrigin): Promise<void>;
  /** Calls `work` again whenever a timer of the process has fired, until its timers are idle. Returns the last result. */
  runWithTimers<Result>(process: Process, work: () => Promise<Result>): Promise<Result>;
  /** Lets each module react to what has happened: its start, a notification, a closed session or a due timer. */
  settle(): Promise<void>;
  /** Makes an entry's consumer rejoin its group. Does nothing to another process. */
  rebalance(process: string, effect: RebalanceEffect): Promise<void>;
  /** Whether the process only waits for the session lock of a leader. */
  isStandby(process: string): boolean;
  /** Call it right before PostgreSQL ends all sessions. */
  prepareForRestart(): void;
  /** Advances the clock although operations are pending, which makes the statements among them slow. */
  advanceEarly(milliseconds: number): Promise<void>;
  /** Lets the slow statement outlast more timers. Returns false if that brings nothing new. */
  extendSlowStatement(onAdvance: (milliseconds: number) => void): Promise<boolean>;
  /** The time until the next timer in the scope; null if there is none. */
  planTick(scope: TickScope): number | null;
  /**
   * Runs all processes, and advances the clock from timer to timer until all timers are idle. A recovery passes
   * `isRecovered`: it waits longer, but only until that returns true.
   */
  runTimers(isRecovered?: () => Promise<boolean>): Promise<void>;
  /** Call it after a jump of the clock. Sends the heartbeats first, which would have kept their leases meanwhile. */
  sendHeartbeats(): Promise<void>;
  /** @throws ModuleFailed if a process with nothing left to do has leaked a client or has not finished its work. */
  checkFinished(): void;
}

export interface RunnableModule<World> extends ProgramModule {
  createRuntime(world: World): ModuleRuntime;
}
