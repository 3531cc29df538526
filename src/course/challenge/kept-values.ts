// Code can also make an SQL invariant hold by erasing the initial values that it reads. Correct code changes some of
// them, so only the author's solution shows which ones must stay.

import { withoutModules } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { tokenize } from '../../servers/postgres/sql/lexer.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import { ScenarioFailed } from '../../simulator/engine/scenario-failed.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { TableRows } from '../../simulator/trace/table-rows.ts';
import { WorldState } from '../../simulator/trace/world-state.ts';
import { StudentCodeError } from './code-errors.ts';
import { applyPartTexts } from './edited-challenge.ts';
import { InitialRowError } from './initial-rows.ts';

/** A property of a column at the end of a run. */
interface ColumnCheck {
  /** `added-trials` stores this name. */
  readonly name: string;
  readonly holds: boolean;
  readonly why: LocalText;
}

const texts = {
  erased: (column: string): LocalText => ({
    en: `keep the challenge's initial rows: an invariant reads ${column}, but your code deletes its rows or sets it to NULL`,
    ru: `исходные строки задачи нужно сохранить: инвариант читает ${column}, а ваш код удаляет эти строки или записывает туда NULL`,
  }),
  changed: (column: string): LocalText => ({
    en: `keep the challenge's initial rows: an invariant reads ${column}, but your code replaces its initial values`,
    ru: `исходные строки задачи нужно сохранить: инвариант читает ${column}, а ваш код заменяет исходные значения`,
  }),
};

/** The solutions of a class share these. */
const knownNames = new WeakMap<LoadedScenario['file'], readonly string[]>();

/**
 * `runs` are the student's runs without faults.
 * @throws InitialRowError
 */
export async function checkKeptValues(
  loaded: LoadedScenario,
  runs: readonly Run[],
  server: DatabaseServer,
): Promise<void> {
  const failed = runs.flatMap(checkColumns).filter(({ holds }) => !holds);
  if (failed.length === 0) return;
  const required = await listKeptValues(loaded, server);
  const broken = failed.find(({ name }) => required.includes(name));
  if (broken) throw new InitialRowError(null, null, broken.why);
}

/** Names the checks that the author's solution passes in every branch. */
export async function listKeptValues(loaded: LoadedScenario, server: DatabaseServer): Promise<readonly string[]> {
  const { file, scenario } = loaded;
  if (scenario.challenge?.kind !== 'fix') return [];
  if (scenario.challenge.isWithheld) return scenario.challenge.addedSubtests;
  const run = () => runAuthorsSolution(loaded, server);
  const hasModule = scenario.processes.some(({ module }) => module);
  const names = knownNames.get(file) ?? (await (hasModule ? withoutModules(run) : run()));
  knownNames.set(file, names);
  return names;
}

async function runAuthorsSolution(loaded: LoadedScenario, server: DatabaseServer): Promise<string[]> {
  const partTexts = (loaded.scenario.challenge?.parts ?? []).map(({ id, start, solution }) => [id, solution ?? start]);
  const checks: ColumnCheck[] = [];
  try {
    const { scenario } = applyPartTexts(loaded, Object.fromEntries(partTexts));
    for (const branch of scenario.branches.filter(({ customInvariants }) => customInvariants.length > 0))
      checks.push(...checkColumns(await runBranch(scenario, branch, server)));
  } catch (error) {
    // `test` reports a solution that cannot run.
    if (error instanceof StudentCodeError || error instanceof ScenarioFailed) return [];
    throw error;
  }
  return [...Map.groupBy(checks, ({ name }) => name)].flatMap(([name, all]) =>
    all.every(({ holds }) => holds) ? name : [],
  );
}

/** Checks each column that has initial values, if an SQL invariant names it and its table. */
function checkColumns({ branch, trace, world }: Run): ColumnCheck[] {
  const queries = branch.customInvariants.map(({ sql }) => new Set(tokenize(sql).map(({ value }) => value)));
  if (queries.length === 0) return [];
  const initial = new WorldState();
  for (const event of trace) {
    if (event.kind === 'step-began') break;
    initial.apply(event);
  }
  return [...initial.databases].flatMap(([database, tables]) =>
    [...tables].flatMap(([table, rows]) =>
      rows.info.columns.flatMap((column) => {
        const isRead = queries.some((words) => [...table.split('.'), column].every((word) => words.has(word)));
        const before = isRead ? listValues(rows, column) : [];
        if (before.length === 0) return [];
        const after = listValues(world.table(database, table), column);
        const remaining = new Set(after);
        const path = `${table}.${column}`;
        return [
          {
            name: `no value erased in ${database}.${path}`,
            holds: after.length >= before.length,
            why: texts.erased(path),
          },
          {
            name: `no value replaced in ${database}.${path}`,
            holds: before.every((value) => remaining.has(value)),
            why: texts.changed(path),
          },
        ];
      }),
    ),
  );
}

/** Leaves out NULL. */
function listValues(rows: TableRows, column: string): string[] {
  const index = rows.info.columns.indexOf(column);
  return [...rows.rows()].flatMap(({ values }) => values[index] ?? []);
}
