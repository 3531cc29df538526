import type { Run } from '../../engine/run.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RecordConcluded } from '../../trace/event.ts';
import { eventsOf } from '../../trace/steps.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { Formatter } from '../formatter.ts';
import { runsInlineProgram } from '../narration/inline-program.ts';
import { findUnusedTopics } from '../narration/unused-topics.ts';
import { listDifferingRows } from './row-facts.ts';
import { uncommittedNote } from './store-counts.ts';
import { findUsedDatabases, namedTables } from './tables.ts';

const maxFacts = 4;
const maxValueLength = 16;

/** Short descriptions of a run's final state, keyed by subject. An empty description is compared but not shown. */
type Facts = ReadonlyMap<string, string>;

/** For each run, the facts that distinguish its final state. If no size differs, compares the rows, and then the last outcomes. */
export function finalStateDifferences(scenario: Scenario, runs: readonly Run[], format: Formatter): string[][] {
  const storeDifferences = differingStores(scenario, runs, format);
  if (storeDifferences.flat().length > 0) return storeDifferences;
  const rowDifferences = listDifferingRows(runs, format);
  if (rowDifferences.flat().length > 0) return rowDifferences.map(truncateFacts);
  const outcomes = runs.map(findLastOutcome);
  if (new Set(outcomes.flatMap((last) => last?.outcome ?? [])).size < 2) return runs.map(() => []);
  return outcomes.map((last) => (last ? [`${last.process}: ${format.words.outcome[last.outcome]}`] : []));
}

export function differingStores(scenario: Scenario, runs: readonly Run[], format: Formatter): string[][] {
  const updatedColumnNames = updatedColumns(runs);
  const substituteTopics = findSubstituteTopics(runs);
  return pickDifferingFacts(
    runs.map(
      (run, index) =>
        new Map([
          ...tableFacts(scenario, run, updatedColumnNames, format),
          ...kafkaFacts(run, substituteTopics[index] ?? [], format),
        ]),
    ),
  );
}

/**
 * Returns, for each run, the topics that other runs use in place of its topics. Topics that they use in addition, such
 * as a dead-letter topic, are not included, so the report still shows them as empty.
 */
function findSubstituteTopics(runs: readonly Run[]): string[][] {
  const unusedByRun = runs.map(findUnusedTopics);
  return unusedByRun.map((ownUnused) => {
    // A run uses all of this run's topics if it leaves no other topic unused.
    const supersetRuns = unusedByRun.filter((unused) => unused.every((topic) => ownUnused.includes(topic)));
    const isUsedInAddition = (topic: string) => supersetRuns.some((unused) => !unused.includes(topic));
    return ownUnused.filter((topic) => !isUsedInAddition(topic));
  });
}

function pickDifferingFacts(finalStates: readonly Facts[]): string[][] {
  const differs = (key: string) => new Set(finalStates.flatMap((finalState) => finalState.get(key) ?? [])).size > 1;
  const allKeys = new Set(finalStates.flatMap((finalState) => [...finalState.keys()]));
  const differingKeys = new Set([...allKeys].filter(differs));
  return finalStates.map((finalState) => {
    const facts = [...finalState]
      .filter(([key, fact]) => differingKeys.has(key) && fact !== '')
      .map(([, fact]) => fact);
    return truncateFacts(facts);
  });
}

function truncateFacts(facts: string[]): string[] {
  return facts.length > maxFacts + 1 ? [...facts.slice(0, maxFacts), '…'] : facts;
}

/** The columns that some run updates, as `table.column`. */
function updatedColumns(runs: readonly Run[]): ReadonlySet<string> {
  const names = runs.flatMap(({ trace, world }) =>
    eventsOf(trace, 'rows-committed').flatMap(({ database, changes }) =>
      changes.flatMap(({ table, before, after }) => {
        const { columns } = world.table(database, table).info;
        return columns
          .filter((_, index) => before && after && before[index] !== after[index])
          .map((column) => `${table}.${column}`);
      }),
    ),
  );
  return new Set(names);
}

/** The number of effects, each table's row count, and the updated values of one-row tables such as counters. */
function tableFacts(
  scenario: Scenario,
  { world, branch }: Run,
  updatedColumnNames: ReadonlySet<string>,
  format: Formatter,
): Facts {
  const facts = new Map([['effects', format.words.effects(world.ledger.length)]]);
  for (const { name, table } of namedTables(world, findUsedDatabases(scenario, branch))) {
    facts.set(`table ${name}`, format.words.size(name, table.size));
    const [row] = table.size === 1 ? table.rows() : [];
    for (const [index, column] of table.info.columns.entries()) {
      const value = format.inlineValue(row?.values[index] ?? null);
      if (row && updatedColumnNames.has(`${table.info.name}.${column}`) && value.length <= maxValueLength)
        facts.set(`column ${name} ${column}`, `${name}.${column} = ${value}`);
    }
  }
  return facts;
}

function kafkaFacts({ world }: Run, substituteTopics: readonly string[], format: Formatter): Facts {
  const { words } = format;
  const logs = [...world.partitions.values()].flat();
  const offsets = [...world.groups.values()].flatMap((group) =>
    logs.flatMap(({ topic, partition }) =>
      topicsOf(group).includes(topic) ? (world.committed(group.name, topic, partition) ?? []) : [],
    ),
  );
  const facts = new Map(
    [...world.partitions].map(([topic, partitions]): [string, string] => {
      const records = partitions.reduce((sum, log) => sum + log.records.length, 0);
      const sizeText = world.partitions.size > 1 ? words.logSize(topic, records) : words.inKafka(records);
      return [
        `records ${topic}`,
        substituteTopics.includes(topic) ? '' : sizeText + uncommittedNote(partitions, format),
      ];
    }),
  );
  // Omit the offsets if there are several: the cell has no room for their groups and partitions.
  return offsets.length > 1 ? facts : facts.set('offset', words.committed(offsets[0] ?? null));
}

/** For inline code, `applied` means only that the code has reached its end, even after an error. */
function findLastOutcome({ trace, invariants, world }: Run): RecordConcluded | undefined {
  // After a violation, the consumer's outcome may itself be wrong.
  if (invariants.some(({ verdict }) => verdict === 'violated')) return undefined;
  return eventsOf(trace, 'concluded').findLast(
    ({ outcome, process }) => outcome !== 'unknown' && !runsInlineProgram(process, world),
  );
}
