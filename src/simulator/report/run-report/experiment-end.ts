// How the end of an experiment differs from that of the scenario as written.

import { siteText } from '../../../common/model/operation-site.ts';
import { formatLocation } from '../../../common/model/place-text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import { stopText } from '../../stored/problems/stop.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { TableRows } from '../../trace/table-rows.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';
import { type NamedTable, namedTables } from './tables.ts';

const maxDifferences = 8;

/** `writtenRuns` are those of the scenario as written. Without them, nothing is said about the final state. */
export function describeExperimentEnd(run: Run, writtenRuns: readonly Run[] | undefined, format: Formatter): string[] {
  const { wording } = format;
  const written = writtenRuns?.find(({ branch }) => branch.name === run.branch.name);
  const differences = written ? listDifferences(run.world, written.world, format) : [];
  const omittedCount = differences.length - maxDifferences;
  return [
    ...describeUnplanned(run, format),
    ...(written && differences.length === 0 ? [wording.experiment.sameEnd] : []),
    ...differences.slice(0, maxDifferences).map(escapeControlChars),
    ...(omittedCount > 0 ? [wording.furtherItems(omittedCount)] : []),
  ];
}

/** An invariant that holds says little if the scenario's fault never happened, or the run was stopped. */
export function describeUnplanned({ trace }: Run, { wording }: Formatter): string[] {
  return [
    ...eventsOf(trace, 'fault-unfired').map((event) => wording.experiment.unfired(event.step, siteText(event))),
    ...eventsOf(trace, 'run-stopped').map((event) => stopText(event, wording)),
  ];
}

function listDifferences(world: WorldState, written: WorldState, format: Formatter): string[] {
  const findTable = ({ databases }: WorldState, { database, table }: NamedTable) =>
    databases.get(database)?.get(table.info.name);
  // A variant may add a table, or do without one.
  const tables = [...namedTables(world, null), ...namedTables(written, null).filter((one) => !findTable(world, one))];
  return [
    ...tables.flatMap((one) => compareTables(one.name, findTable(world, one), findTable(written, one), format)),
    ...compareCalls(world, written, format),
    ...compareLogs(world, written, format),
    ...compareOffsets(world, written, format),
  ];
}

function compareTables(
  name: string,
  table: TableRows | undefined,
  written: TableRows | undefined,
  format: Formatter,
): string[] {
  const { words, wording } = format;
  const { experiment } = wording;
  if (!table || !written) return [(table ? experiment.extraTable : experiment.missingTable)(name)];
  if (table.size !== written.size)
    return [experiment.difference(name, words.rows(table.size), words.rows(written.size))];
  // A variant may add a column.
  const columns = table.info.columns.filter((column) => written.info.columns.includes(column));
  const formatRows = (version: typeof table) =>
    [...version.rows()].map(({ values }) =>
      columns.map((column) => format.inlineValue(values[version.info.columns.indexOf(column)] ?? null)),
    );
  const rows = formatRows(table);
  const writtenRows = formatRows(written);
  const missingByKey = Map.groupBy(withoutShared(writtenRows, rows), ([key]) => key);
  const changes = withoutShared(rows, writtenRows).flatMap((row) => {
    const counterpart = missingByKey.get(row[0])?.shift();
    if (!counterpart) return experiment.onlyHere(name, format.truncate(row.join(', ')));
    return columns.flatMap((column, index) => {
      const here = row[index] ?? '';
      const there = counterpart[index] ?? '';
      return here === there ? [] : experiment.difference(`${name}.${column} (${columns[0]} = ${row[0]})`, here, there);
    });
  });
  const missing = [...missingByKey.values()].flat();
  return [...changes, ...missing.map((row) => experiment.onlyWritten(name, format.truncate(row.join(', '))))];
}

/** Returns the rows that `others` lacks, or has fewer times. */
function withoutShared(rows: readonly string[][], others: readonly string[][]): string[][] {
  const copies = Map.groupBy(others, (row) => JSON.stringify(row));
  return rows.filter((row) => copies.get(JSON.stringify(row))?.pop() === undefined);
}

function compareCalls(world: WorldState, written: WorldState, { wording: { experiment } }: Formatter): string[] {
  const effects = new Set([...world.ledger, ...written.ledger].map(({ effect }) => effect));
  return [...effects].flatMap((name) => {
    const countCalls = ({ ledger }: WorldState) =>
      experiment.callCount(ledger.filter(({ effect }) => effect === name).length);
    const here = countCalls(world);
    const there = countCalls(written);
    return here === there ? [] : experiment.difference(experiment.calls(name), here, there);
  });
}

function compareLogs(world: WorldState, written: WorldState, { words, wording: { experiment } }: Formatter): string[] {
  return [...world.partitions.keys()].flatMap((topic) => {
    const listRecords = ({ partitions }: WorldState) =>
      (partitions.get(topic) ?? []).flatMap(({ partition, records }) =>
        records.map(({ record, event }) => `${partition} ${event ?? record.value}`),
      );
    const here = listRecords(world);
    const there = listRecords(written);
    const subject = words.topic(topic);
    if (here.length !== there.length)
      return experiment.difference(subject, experiment.recordCount(here.length), experiment.recordCount(there.length));
    return here.join('\n') === there.join('\n') ? [] : experiment.otherRecords(subject);
  });
}

function compareOffsets(
  world: WorldState,
  written: WorldState,
  { language, wording: { experiment } }: Formatter,
): string[] {
  return [...world.groups.values()].flatMap((group) =>
    topicsOf(group)
      .flatMap((topic) => world.partitions.get(topic) ?? [])
      .flatMap(({ topic, partition }) => {
        const formatOffset = (version: WorldState) =>
          String(version.committed(group.name, topic, partition) ?? experiment.noOffset);
        const here = formatOffset(world);
        const there = formatOffset(written);
        const place = formatLocation(`${topic}-${partition}`, language, 'inside');
        return here === there ? [] : experiment.difference(experiment.committedOffset(group.name, place), here, there);
      }),
  );
}
