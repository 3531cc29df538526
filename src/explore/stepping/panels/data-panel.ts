import type { Row } from '../../../common/model/sql.ts';
import { packItems, widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { type Formatter, indent } from '../../../simulator/report/formatter.ts';
import { logStripLines } from '../../../simulator/report/run-report/log-strip.ts';
import { omittedNote } from '../../../simulator/report/run-report/store-grid.ts';
import { type NamedTable, namedTables } from '../../../simulator/report/run-report/tables.ts';
import { changedRow, tableRows } from '../../../simulator/stored/state-rows.ts';
import type { OpenTransaction } from '../../../simulator/trace/session-history.ts';
import type { WorldState } from '../../../simulator/trace/world-state.ts';

const maxLogs = 2;
const maxTables = 5;
const maxRows = 3;

const texts = {
  en: { uncommitted: 'uncommitted' },
  ru: { uncommitted: 'не закоммичено' },
};

/** The logs and the newest rows, in as few lines as possible. */
export function dataPanelLines(
  world: WorldState,
  uncommitted: readonly OpenTransaction[],
  format: Formatter,
): string[] {
  const { wording } = format;
  const logs = [...world.partitions.values()].flat().filter(({ end }) => end > 0);
  const tables = namedTables(world, null);
  const calls = world.ledger.map(({ effect, event }) => formatRow([effect, event], format));
  return [
    ...logs.slice(0, maxLogs).flatMap((log) => logStripLines(log, world, format)),
    ...omittedNote(logs.length - maxLogs, wording.furtherPartitions, format),
    ...tables.slice(0, maxTables).flatMap((table) => tableLines(table, world, uncommitted, format)),
    ...omittedNote(tables.length - maxTables, wording.furtherItems, format),
    ...(calls.length > 0 ? rowLines(wording.externalCalls, calls, format) : []),
  ];
}

function tableLines(
  { database, name, table }: NamedTable,
  world: WorldState,
  uncommitted: readonly OpenTransaction[],
  format: Formatter,
): string[] {
  const rows = tableRows(table, world.step).map(({ sign, values }) => sign + formatRow(values, format));
  const pendingRows = uncommitted
    .flatMap((transaction) => (transaction.database === database ? transaction.changes : []))
    .filter((change) => change.table === table.info.name)
    .map(changedRow)
    .map(({ sign, values }) => `${sign}${formatRow(values, format)} ${texts[format.language].uncommitted}`);
  const lines = rowLines(name, [...rows, ...pendingRows], format);
  return pendingRows.length > 0 ? lines.map(format.paint.warning) : lines;
}

function rowLines(title: string, rows: readonly string[], { wording, columns }: Formatter): string[] {
  const shownRows = [...(rows.length > maxRows ? ['…'] : []), ...rows.slice(-maxRows)];
  return packItems(
    [`${escapeControlChars(title)}:`, ...(rows.length > 0 ? shownRows : [wording.noRows])],
    '',
    indent,
    columns,
  );
}

/** The first columns that fit into half a line. */
function formatRow(values: Row, format: Formatter): string {
  const cells = values.map((value) => format.value(value));
  while (cells.length > 1 && widthOf(cells.join(', ')) > format.columns / 2) cells.pop();
  return `(${[...cells, ...(cells.length < values.length ? ['…'] : [])].join(', ')})`;
}
