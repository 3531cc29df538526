// Proposes an invariant for a scenario that has none. The candidates come from a run without faults, and the first one that
// holds in such a run wins.

import { limits } from '../common/base/limits.ts';
import { jsonText } from '../common/model/json.ts';
import { ModuleFailed } from '../common/model/program-module.ts';
import type { RowChange, TableInfo } from '../common/model/sql.ts';
import { toFlowText, withKeys } from '../common/yaml/rewrite.ts';
import type { DatabaseServer } from '../servers/postgres/database.ts';
import { type Run, runBranch } from '../simulator/engine/run.ts';
import { ScenarioFailed } from '../simulator/engine/scenario-failed.ts';
import { StepRefused } from '../simulator/engine/step-runner.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../simulator/scenario/load.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import { eventsOf } from '../simulator/trace/steps.ts';
import { columnType } from '../simulator/trace/values/value-type.ts';
import { fieldsOf, type Input, readWorkload, toSteps } from './conditions/inputs.ts';
import { scheduleToYaml } from './counterexample/schedule-yaml.ts';

/** The items of the key `invariants`. */
type Candidate = readonly unknown[];

interface WrittenTable {
  readonly database: string;
  readonly info: TableInfo;
  readonly changes: readonly RowChange[];
}

const onlyUnfinishedWork: Candidate = ['drained'];

/** Returns one line of YAML. */
export async function suggestInvariant(base: BaseScenario, server: DatabaseServer): Promise<string> {
  const candidate = await chooseCandidate(base, server);
  return `invariants: ${toFlowText(candidate)}`;
}

async function chooseCandidate(base: BaseScenario, server: DatabaseServer): Promise<Candidate> {
  const workload = readWorkload(base);
  const { inputs } = workload;
  const source = scheduleToYaml(
    { ...base, processes: 1 },
    { steps: toSteps(workload, inputs), without: { processes: listSecondReaders(workload.scenario) } },
  );
  const plain = await runWith(source, [], server);
  if (!plain) return onlyUnfinishedWork;
  const tables = listWrittenTables(plain);
  const general = [...listRoleCandidates(tables), ...listFactCandidates(plain, tables, inputs)];
  const candidates = [...general, ...tables.flatMap((table) => listCounterCandidates(table, inputs))];
  let violated: Candidate | undefined;
  for (const candidate of candidates.slice(0, limits.explore.suggestedInvariants)) {
    const run = await runWith(source, candidate, server);
    const verdicts = run?.invariants.filter(({ name }) => name !== 'drained').map(({ verdict }) => verdict);
    if (verdicts?.every((verdict) => verdict === 'holds')) return candidate;
    // The scenario may show its bug even without a fault.
    if (verdicts?.includes('violated') && general.includes(candidate)) violated ??= candidate;
  }
  const queries = [
    ...tables.flatMap((table) => listResultCandidates(table, plain)),
    ...tables.flatMap(listRowCandidates),
  ];
  return violated ?? queries[0] ?? onlyUnfinishedWork;
}

/** In a generated scenario, these would read every record a second time. */
function listSecondReaders({ processes }: Scenario): string[] {
  const readers = processes.filter(({ consumer }) => consumer && !consumer.listsPartitions);
  const isFirst = (spec: (typeof readers)[number]) =>
    readers.find(({ consumer }) => consumer?.group === spec.consumer?.group) === spec;
  return readers.flatMap((spec) => (isFirst(spec) ? [] : spec.name));
}

/** Returns null if the invariants do not fit the scenario. */
async function runWith(source: string, candidate: Candidate, server: DatabaseServer): Promise<Run | null> {
  const loaded = loadScenario(withKeys(source, { invariants: [...candidate, ...onlyUnfinishedWork] }));
  const [branch] = loaded.kind === 'scenario' ? loaded.scenario.branches : [];
  if (loaded.kind !== 'scenario' || !branch) return null;
  try {
    return await runBranch(loaded.scenario, branch, server);
  } catch (error) {
    if ([ScenarioFailed, StepRefused, ModuleFailed].some((type) => error instanceof type)) return null;
    throw error;
  }
}

/** The table that was first written last comes first: an inbox or an outbox precedes the result. */
function listWrittenTables({ trace, world }: Run): WrittenTable[] {
  const afterSetup = trace.slice(trace.findIndex(({ kind }) => kind === 'step-began'));
  const tables = new Map<TableInfo, WrittenTable & { readonly changes: RowChange[] }>();
  for (const { database, changes } of eventsOf(afterSetup, 'rows-committed')) {
    for (const change of changes) {
      const info = world.databases.get(database)?.get(change.table)?.info;
      if (!info) continue;
      const table = tables.get(info) ?? { database, info, changes: [] };
      table.changes.push(change);
      tables.set(info, table);
    }
  }
  return [...tables.values()].toReversed();
}

function listRoleCandidates(tables: readonly WrittenTable[]): Candidate[] {
  return tables.some(({ info }) => info.binding?.role === 'effect') ? [['one-row-per-event', 'no-lost-event']] : [];
}

function readField(input: Input, name: string): string | null {
  return jsonText(fieldsOf(input)[name]) ?? null;
}

/** The fields whose values include all of `values`. Those that are named like an id come first. */
function findFields(inputs: readonly Input[], values: readonly (string | null | undefined)[]): string[] {
  const names = [...new Set(inputs.flatMap((input) => Object.keys(fieldsOf(input))))];
  const matching = names.filter((name) => {
    const known = new Set(inputs.map((input) => readField(input, name)));
    return values.length > 0 && values.every((value) => typeof value === 'string' && known.has(value));
  });
  return matching.toSorted((one, other) => Number(isNamedLikeId(other)) - Number(isNamedLikeId(one)));
}

function isNamedLikeId(name: string): boolean {
  return /(?:id|key)$/i.test(name);
}

function pairNames(column: string, field: string): unknown {
  return column === field ? column : { [column]: field };
}

/** Where the inputs with this field come from. */
function describeSource(inputs: readonly Input[], field: string, { world }: Run) {
  const input = inputs.find((candidate) => readField(candidate, field) !== null);
  if (input && 'record' in input) return { topic: input.record.topic };
  const responds = input && world.processes.get(input.actor)?.program === 'endpoint';
  return responds ? { endpoint: input.actor.replace(/-\d+$/, '') } : {};
}

function listFactCandidates(run: Run, tables: readonly WrittenTable[], inputs: readonly Input[]): Candidate[] {
  const inTables = tables.flatMap(({ database, info, changes }) => {
    const rows = changes.flatMap(({ kind, after }) => (kind === 'insert' && after ? [after] : []));
    return info.columns.flatMap((column, index) => {
      const fields = findFields(inputs, [...rows.map((row) => row[index])]);
      return fields.map((field) => ({
        field,
        target: { table: `${database}.${info.name}`, fact: pairNames(column, field) },
      }));
    });
  });
  const inCalls = [...new Set(run.world.ledger.map(({ effect }) => effect))].flatMap((effect) => {
    const events = run.world.ledger.flatMap((call) => (call.effect === effect ? call.event : []));
    return findFields(inputs, events).map((field) => ({ field, target: { effect, fact: field } }));
  });
  return [...inCalls, ...inTables]
    .toSorted((one, other) => Number(isNamedLikeId(other.field)) - Number(isNamedLikeId(one.field)))
    .flatMap(({ field, target }) => [{ ...target, ...describeSource(inputs, field, run) }, target])
    .map((spec) => [{ 'once-per-fact': spec }]);
}

function listChangedColumns({ info, changes }: WrittenTable): string[] {
  const updates = changes.filter(({ kind }) => kind === 'update');
  return info.columns.filter(
    (column, index) =>
      columnType(info, column) !== 'timestamp' &&
      updates.some(({ before, after }) => before?.[index] !== after?.[index]),
  );
}

function listCounterCandidates(table: WrittenTable, inputs: readonly Input[]): Candidate[] {
  const { database, info, changes } = table;
  const topic = inputs.flatMap((input) => ('record' in input ? input.record.topic : []))[0];
  const [keyColumn] = info.columns;
  if (topic === undefined || keyColumn === undefined) return [];
  const [keyField] = findFields(inputs, [...changes.map(({ after }) => after?.[0])]);
  const key = keyField === undefined ? {} : { key: pairNames(keyColumn, keyField) };
  return listChangedColumns(table)
    .filter((column) => columnType(info, column) === 'number')
    .flatMap((column) => {
      const index = info.columns.indexOf(column);
      const differences = changes.map(({ before, after }) => Number(after?.[index]) - Number(before?.[index] ?? 0));
      // Amounts that move between rows add up to nothing.
      const isGrowing = differences.every((difference) => difference > 0);
      if (!isGrowing && differences.some((difference) => difference > 0)) return [];
      const amounts = differences.map((difference) => String(Math.abs(difference)));
      const operands = findFields(inputs, amounts).map((field) => ({ [isGrowing ? 'add' : 'subtract']: field }));
      const counter = { counter: `${database}.${info.name}.${column}`, topic };
      return [...operands, {}].map((operand) => [{ 'counter-matches-events': { ...counter, ...operand, ...key } }]);
    });
}

/** For a table that is only updated: its rows must end as they do without faults. */
function listResultCandidates(table: WrittenTable, { world }: Run): Candidate[] {
  const { database, info, changes } = table;
  const changed = listChangedColumns(table);
  const rows = [...(world.databases.get(database)?.get(info.name)?.rows() ?? [])];
  if (changed.length === 0 || changes.some(({ kind }) => kind !== 'update') || rows.length > limits.report.rows)
    return [];
  const columns = [...new Set([...info.columns.slice(0, 1), ...changed])];
  const toLiteral = (value: string | null | undefined) =>
    typeof value === 'string' ? `'${value.replaceAll("'", "''")}'` : 'NULL';
  const expected = rows.map(
    ({ values }) => `(${columns.map((column) => toLiteral(values[info.columns.indexOf(column)])).join(', ')})`,
  );
  const found = `(${columns.map(toIdentifier).join(', ')})`;
  const differs = expected.map((row) => `${found} IS DISTINCT FROM ${row}`).join(' AND ');
  const sql = `SELECT * FROM ${database}.${toIdentifier(info.name)} WHERE ${differs}`;
  const message = `${info.name} ends with other values than without faults`;
  return [[{ name: 'same-result', sql, message, when: 'eventually' }]];
}

/** For a table whose rows have no field of an input. */
function listRowCandidates({ database, info, changes }: WrittenTable): Candidate[] {
  if (!changes.some(({ kind }) => kind === 'insert')) return [];
  const sql = `SELECT t::text FROM ${database}.${toIdentifier(info.name)} t GROUP BY 1 HAVING count(*) > 1`;
  return [[{ name: 'no-equal-rows', sql, message: `${info.name} has the same row twice` }]];
}

function toIdentifier(name: string): string {
  return /^[a-z_][a-z\d_.]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`;
}
