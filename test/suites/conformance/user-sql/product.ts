import { runScenario, ScenarioError, type ScenarioResult, type StepDocument } from '../../../../src/index.ts';
import { countRows, type Outcome, type RowCounts, sumRows } from './outcome.ts';
import { type Scenario, writeScenario } from './scenario.ts';
import type { DatabaseDefinition, SqlCase } from './workload.ts';

export interface Target {
  readonly name: 'embedded' | 'local' | 'url';
  /** The value of `--postgres`. */
  readonly postgres?: string;
}

export interface ProductRun {
  /** The outcomes of the cases that ran. */
  readonly outcomes: ReadonlyMap<SqlCase, Outcome>;
  /** Why each of the other cases was refused. */
  readonly unsupported: ReadonlyMap<SqlCase, string>;
  /** The warnings about a case, or about the schema of a database. */
  readonly warnings: ReadonlyMap<SqlCase | DatabaseDefinition, string>;
  /** Null if the schema was refused. */
  readonly finalRows: RowCounts | null;
}

/** Runs the cases through `runScenario()`. Unsupported SQL ends a run, so the other cases run again without it. */
export async function runProduct(
  target: Target,
  databases: readonly DatabaseDefinition[],
  cases: readonly SqlCase[],
): Promise<ProductRun> {
  const unsupported = new Map<SqlCase, string>();
  for (;;) {
    const remaining = cases.filter((sqlCase) => !unsupported.has(sqlCase));
    const scenario = writeScenario(databases, remaining);
    const result = await tryScenario(target, scenario);
    if (typeof result !== 'string') {
      const warnings = readWarnings(scenario, result.notes, databases);
      return { outcomes: readOutcomes(scenario, result), unsupported, warnings, finalRows: readFinalRows(result) };
    }
    const named = findNamedCases(scenario, result, remaining);
    for (const sqlCase of named.length > 0 ? named : remaining) unsupported.set(sqlCase, result);
    if (named.length > 0) continue;
    const isSchemaRefused = typeof (await tryScenario(target, writeScenario(databases, []))) === 'string';
    if (!isSchemaRefused) throw new Error(`The run stopped without naming a statement: ${result}\n${scenario.yaml}`);
    return { outcomes: new Map(), unsupported, warnings: new Map(), finalRows: null };
  }
}

/** Returns the reason if the scenario is refused or the run stops. */
async function tryScenario({ postgres }: Target, { yaml }: Scenario): Promise<ScenarioResult | string> {
  try {
    const result = await runScenario({ yaml }, postgres === undefined ? {} : { postgres });
    const stop = result.trace.problems.find((problem) => problem.code === 'stopped');
    return stop ? `<inline>:${stop.line}: ${stop.text}` : result;
  } catch (error) {
    if (error instanceof ScenarioError) return error.message;
    throw error;
  }
}

/** A message names a statement by its line in the scenario, or else quotes it. */
function findNamedCases({ owners }: Scenario, message: string, cases: readonly SqlCase[]): SqlCase[] {
  const locations = [...message.matchAll(/<inline>:(\d+)(?!\d|:\d+ warning)/g)];
  const named = new Set(locations.map(([, line]) => owners[Number(line) - 1]));
  const located = cases.filter((sqlCase) => named.has(sqlCase));
  return located.length > 0 ? located : cases.filter((sqlCase) => message.includes(sqlCase.sql));
}

/** An error that inbox-sim only passes on from PostgreSQL is no warning. */
function readWarnings(scenario: Scenario, notes: string, databases: readonly DatabaseDefinition[]) {
  const warnings = new Map<SqlCase | DatabaseDefinition, string>();
  for (const note of notes.split('\n')) {
    const line = /^<inline>:(\d+)/.exec(note)?.[1];
    const isWarning = line === undefined ? /^\S*\s?warning\b/i.test(note) : !note.includes('PostgreSQL says');
    if (!isWarning) continue;
    const owner = scenario.owners[Number(line) - 1];
    for (const subject of owner ? [owner] : databases) warnings.set(subject, note);
  }
  return warnings;
}

function readOutcomes({ steps }: Scenario, { trace }: ScenarioResult): Map<SqlCase, Outcome> {
  const lastSteps = new Map(steps.map((sqlCase, index) => [sqlCase, trace.steps[index]!]));
  return new Map([...lastSteps].map(([sqlCase, step]) => [sqlCase, readOutcome(step)]));
}

function readOutcome({ operations, changes }: StepDocument): Outcome {
  const count = (side: 'before' | 'after') =>
    changes.rows.map((change) => countRows(change.database, change.table, change[side] ? [change[side]] : []));
  const changed = sumRows(count('after'), count('before'));
  const result = operations.find((operation) => operation.name === 'sql')?.result;
  if (result && 'tag' in result) {
    const digits = /\d+$/.exec(result.tag);
    return {
      reply: { count: digits && Number(digits[0]), columns: result.columns, rows: result.rows },
      changes: changed,
    };
  }
  return { reply: { error: result && 'error' in result ? result.error : 'not executed' }, changes: changed };
}

function readFinalRows({ trace }: ScenarioResult): RowCounts {
  return sumRows(
    Object.entries(trace.final.tables).flatMap(([database, tables]) =>
      Object.entries(tables).map(([table, rows]) => countRows(database, table, rows)),
    ),
  );
}
