// Records which work the schedules do, and which only the recovery after them does. A piece of work is a string, so that
// it is the same in every run and for every instance of a program.

import type { Operation } from '../../common/model/names.ts';
import type { UncaughtError } from '../../common/model/program-module.ts';
import { parseRowCount, type RowChange } from '../../common/model/sql.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Doubt } from '../../simulator/invariants/registry.ts';
import { commandList, isAction } from '../../simulator/programs/inline/commands.ts';
import { groupInstances } from '../../simulator/scenario/generate/instances.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import type { FreeRun } from './free-run.ts';
import type { Move } from './move.ts';

/** What happened at one point in time during a recovery. */
export interface RecoveryRound {
  /** The time since the end of the schedule. */
  readonly milliseconds: number;
  /** The work that no schedule had done when this round ran. */
  readonly newWork: readonly string[];
  /** The work that changed something. */
  readonly changes: readonly string[];
  /** Whether a participant finished some of the missing work. */
  readonly finishesWork: boolean;
}

export function reachedWork(program: string, codeLine: number): string {
  return `reached ${program} ${codeLine}`;
}

/** The site, a line of inline code or else an operation, changed a row, sent a record or made an external call. */
export function writtenWork(program: string, site: number | string): string {
  return `wrote ${program} ${site}`;
}

/** A commit of the program changed the table. This also shows the writes of a function, a trigger or a WITH clause. */
export function committedWork(program: string, table: string, kind: RowChange['kind']): string {
  return `committed ${program} ${table.split('.').at(-1)} ${kind}`;
}

export interface CrashPath {
  readonly error: UncaughtError;
  readonly moves: readonly Move[];
}

export type FinishedWork = Pick<WorkLog, 'inSchedules' | 'inRecovery'>;

export class WorkLog {
  readonly inSchedules = new Set<string>();
  readonly inRecovery = new Set<string>();
  /** The simplest executed schedule for each uncaught error of a module, by its id. */
  readonly crashPaths = new Map<string, CrashPath>();
  /** The invariants that some schedule could not decide. */
  readonly doubts = new Map<string, Doubt>();
  /** Maps each process to the first instance of its program. */
  readonly #programs = new Map<string, string>();
  readonly #readEventCounts = new WeakMap<World, number>();

  constructor({ processes }: Scenario) {
    for (const instances of groupInstances(processes))
      for (const { name } of instances) this.#programs.set(name, instances[0]?.name ?? name);
  }

  /** Whether the program changed any row, in a schedule or after it. */
  hasCommittedRows(program: string): boolean {
    return [...this.inSchedules, ...this.inRecovery].some((work) => work.startsWith(`committed ${program} `));
  }

  /** Whether any participant changed a row, sent a record or made an external call. */
  get hasWritten(): boolean {
    return [...this.inSchedules, ...this.inRecovery].some((work) => !work.startsWith('reached '));
  }

  addMoves(run: FreeRun): void {
    for (const work of this.#readWork(run)) this.inSchedules.add(work);
  }

  /** Adds what a single run has done since the last call. */
  addSingleRun(world: World, phase: 'inSchedules' | 'inRecovery'): void {
    for (const work of this.#readWorld(world)) this[phase].add(work);
  }

  /** Adds the work of another scenario with the same code. `findProcess` maps its processes to ours. */
  merge(other: FinishedWork, findProcess = (name: string) => name): void {
    for (const phase of ['inSchedules', 'inRecovery'] as const)
      for (const work of other[phase]) {
        const [verb, program = '', ...rest] = work.split(' ');
        this[phase].add([verb, this.#programOf(findProcess(program)), ...rest].join(' '));
      }
  }

  addRecoveryRound(run: FreeRun, milliseconds: number, hasFinishedWork: boolean): RecoveryRound {
    const roundWork = [...this.#readWork(run)];
    for (const work of roundWork) this.inRecovery.add(work);
    const changes = roundWork.filter((work) => !work.startsWith('reached '));
    return {
      milliseconds,
      changes,
      newWork: roundWork.filter((work) => !this.inSchedules.has(work)),
      // A timer, such as that of auto-commit, finishes work without an operation that a fault could hit.
      finishesWork: hasFinishedWork && changes.length > 0,
    };
  }

  #readModuleFindings({ world: { recorder }, moves }: FreeRun): void {
    for (const [name, doubt] of recorder.monitor.doubts()) this.doubts.set(name, doubt);
    const countFaults = (path: readonly Move[]) => path.filter(({ fault }) => fault).length;
    for (const error of recorder.uncaughtErrors) {
      const known = this.crashPaths.get(error.id)?.moves;
      const isSimpler = !known || (countFaults(moves) - countFaults(known) || moves.length - known.length) < 0;
      if (isSimpler) this.crashPaths.set(error.id, { error, moves: [...moves] });
    }
  }

  /** Returns the run's work since the last call. */
  #readWork(run: FreeRun): Set<string> {
    if (run.world.modules) this.#readModuleFindings(run);
    return this.#readWorld(run.world);
  }

  #readWorld(world: World): Set<string> {
    const { processes, recorder } = world;
    const work = new Set<string>();
    for (const { name, reachedLines } of processes.values()) {
      for (const line of reachedLines) work.add(reachedWork(this.#programOf(name), line));
      reachedLines.clear();
    }
    // An operation follows its commit in the trace. The initial rows precede the start of the participants.
    let changes: readonly RowChange[] = [];
    for (const event of recorder.events.slice(this.#readEventCounts.get(world) ?? 0)) {
      if (event.kind === 'rows-committed') changes = event.changes;
      else if (event.kind === 'process') changes = [];
      if (event.kind !== 'operation') continue;
      const program = this.#programOf(event.actor);
      for (const { table, kind } of changes) work.add(committedWork(program, table, kind));
      changes = [];
      if (hasWritten(event)) work.add(writtenWork(program, event.codeLine ?? event.name));
    }
    this.#readEventCounts.set(world, recorder.events.length);
    return work;
  }

  #programOf(participant: string): string {
    return this.#programs.get(participant) ?? participant;
  }
}

const externalWrites: readonly (Operation | null)[] = commandList
  .filter(isAction)
  .filter(({ traits }) => traits.includes('external-write'))
  .map(({ operation }) => operation);
const writeTagPattern = /^(?:INSERT|UPDATE|DELETE|MERGE) /;

function hasWritten({ name, server, result }: OperationDone): boolean {
  if (server !== 'done') return false;
  if (externalWrites.includes(name)) return true;
  return result?.kind === 'sql' && writeTagPattern.test(result.tag) && parseRowCount(result.tag) !== 0;
}
