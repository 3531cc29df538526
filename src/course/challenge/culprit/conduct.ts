// What one process did in some runs, in terms that do not depend on how its code is written.

import { declaredName, findDeclared, findInstanceSpec } from '../../../common/model/instance-name.ts';
import { type RowChange, uniqueViolation } from '../../../common/model/sql.ts';
import {
  type ExecutedLine,
  type Iteration,
  listCodeProcesses,
  traceIterations,
} from '../../../explore/cause/iterations.ts';
import { isApplied, rowCount } from '../../../explore/cause/units.ts';
import { findFailure, targetsTable } from '../../../explore/cause/writes.ts';
import { hasPhrase } from '../../../servers/postgres/sql/phrases.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { Action } from '../../messages/challenge-missing.ts';
import type { SubtestRun } from './screening.ts';

/** The actions of one line. Only a commit has several. */
type Moment = readonly Action[];

export const isSameAction = (one: Action, other: Action) => one.kind === other.kind && one.name === other.name;

/** The key under `processes` in the challenge. A failing run may have added instances. */
export function findOwner(instance: string, { processes }: Scenario): string {
  const spec = findInstanceSpec(instance, processes);
  return spec ? declaredName(spec) : instance;
}

export class Conduct {
  readonly #iterationsByRun: readonly (readonly Iteration[])[];
  /** For each iteration, what it made visible to others, in order. */
  readonly #timelines: readonly (readonly Moment[])[];
  /** The tables of the process's database. */
  readonly tables: readonly string[];

  constructor(process: string, runs: readonly SubtestRun[], challenge: Scenario) {
    this.#iterationsByRun = runs.map(({ scenario, run }) =>
      traceIterations(run.trace, listCodeProcesses(scenario)).filter(
        ({ actor, lines }) => findOwner(actor, challenge) === process && lines.length > 0,
      ),
    );
    this.#timelines = this.#iterations.map(({ lines }) => lines.map(listActions).filter((moment) => moment.length > 0));
    const database = findDeclared(process, challenge.processes)?.database ?? '';
    this.tables = [...(runs[0]?.run.world.databases.get(database)?.keys() ?? [])];
  }

  get #iterations(): Iteration[] {
    return this.#iterationsByRun.flat();
  }

  get hasRun(): boolean {
    return this.#iterations.length > 0;
  }

  /** Each one once, in the order in which they first occur. */
  get actions(): Action[] {
    const all = this.#timelines.flat(2);
    return all.filter((action, index) => all.findIndex((other) => isSameAction(action, other)) === index);
  }

  /** What it does after an error that no fault caused. Null if it never gets one. */
  get actionsAfterErrors(): Action[] | null {
    const linesAfterErrors = this.#iterations.flatMap((iteration) => {
      const failure = findFailure(iteration);
      return failure && !failure.operation.fault ? [iteration.lines.slice(iteration.lines.indexOf(failure) + 1)] : [];
    });
    return linesAfterErrors.length > 0 ? linesAfterErrors.flat().flatMap(listActions) : null;
  }

  does(action: Action): boolean {
    return this.actions.some((own) => isSameAction(own, action));
  }

  listChangeKinds(table: string): RowChange['kind'][] {
    const changes = this.#iterations.flatMap(({ lines }) => lines.flatMap((line) => line.changes));
    return [...new Set(changes.filter((change) => change.table === table).map(({ kind }) => kind))];
  }

  /** How the first `one` of an iteration relates to its first `other`, in the iterations that have both. */
  listOrders(one: Action, other: Action): Set<'before' | 'together' | 'after'> {
    const orders = this.#timelines.flatMap((moments) => {
      const locate = (action: Action) => moments.findIndex((moment) => moment.some((own) => isSameAction(own, action)));
      const first = locate(one);
      const second = locate(other);
      if (first < 0 || second < 0) return [];
      if (first === second) return 'together' as const;
      return first < second ? ('before' as const) : ('after' as const);
    });
    return new Set(orders);
  }

  /**
   * The tables of the first iteration that has committed its writes in several transactions; empty if there is none.
   */
  listSplitTables(): string[] {
    const commits = this.#timelines.map((moments) => moments.filter(([action]) => action?.kind === 'write'));
    const split = commits.find(({ length }) => length > 1) ?? [];
    return [...new Set(split.flat().map(({ name }) => name))];
  }

  /** Whether an iteration that failed had done `done`, and never did `undone`. */
  isCutBetween(done: Action, undone: Action): boolean {
    return this.#iterations.filter(findFailure).some(({ lines }) => {
      const has = (action: Action) => lines.flatMap(listActions).some((own) => isSameAction(own, action));
      return has(done) && !has(undone);
    });
  }

  /** Whether two iterations of one run have written or called something for the same event. */
  get repeatsWork(): boolean {
    const works = (line: ExecutedLine) => listActions(line).some(({ kind }) => kind === 'write' || kind === 'effect');
    return this.#findRepeatedEvent(works) !== undefined;
  }

  /** Whether a unique key has kept an INSERT from adding a row. */
  isRejectedBy(table: string): boolean {
    const isRejected = (line: ExecutedLine) =>
      line.operation.error?.code === uniqueViolation ||
      (rowCount(line) === 0 && hasPhrase(line.operation.sql?.text ?? '', 'on conflict'));
    return this.#iterations.some(({ lines }) =>
      lines.some((line) => targetsTable(line.instruction, table, 'insert') && isRejected(line)),
    );
  }

  /** An event for which two iterations of one run have each inserted a row into the table. */
  findRepeatedInsert(table: string): string | undefined {
    const inserts = ({ changes }: ExecutedLine) =>
      changes.some((change) => change.table === table && change.kind === 'insert');
    return this.#findRepeatedEvent(inserts);
  }

  #findRepeatedEvent(matches: (line: ExecutedLine) => boolean): string | undefined {
    for (const iterations of this.#iterationsByRun) {
      const events = iterations.flatMap(({ record, lines }) => (lines.some(matches) ? (record?.event ?? []) : []));
      const repeated = events.find((event, index) => events.indexOf(event) < index);
      if (repeated !== undefined) return repeated;
    }
    return undefined;
  }
}

function listActions(line: ExecutedLine): Action[] {
  const { instruction, changes } = line;
  const tables = [...new Set(changes.map(({ table }) => table))];
  if (tables.length > 0) return tables.map((name) => ({ kind: 'write', name }));
  if (!isApplied(line)) return [];
  if (instruction.kind === 'effect') return [{ kind: 'effect', name: instruction.name }];
  const { kind } = instruction;
  return kind === 'send' || kind === 'commit-offset' || kind === 'wait' ? [{ kind, name: '' }] : [];
}
