import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Picture, PictureChange } from '../../picture/picture.ts';
import type { Scene, SceneRow } from '../../picture/scene.ts';
import type { ScenePartition } from '../../picture/scene-partition.ts';
import { escapeInline, table } from './markdown-text.ts';
import type { FormatMessages } from './messages.ts';

const MAX_ROWS = 20;

/** The changes that a step made. Its moments start after `since`. */
export interface StepChanges {
  readonly since: number;
  readonly changes: readonly PictureChange[];
}

type Value = string | number | null;

interface StateRow {
  readonly values: readonly Value[];
  /** The values before the last update. */
  readonly before?: readonly Value[] | null;
  /** The number of the moment that last changed the row. */
  readonly at: number;
  readonly isDeleted?: boolean;
}

/** Renders the tables, topics and effects that a step changed, or all of them if `step` is omitted. */
export function stateBlocks({ cast }: Picture, scene: Scene, words: FormatMessages, step?: StepChanges): string[] {
  const since = step?.since ?? scene.at;
  const showsChange = (test: (change: PictureChange) => boolean) => !step || step.changes.some(test);
  const renderRows = (columns: readonly string[], lines: readonly StateRow[]) =>
    renderGrid(columns, lines, since, words);
  const databases = cast.filter((member) => member.kind === 'database');
  const blocks: string[] = [];
  for (const topic of new Set(scene.partitions.map((log) => log.topic))) {
    const logs = scene.partitions.filter((log) => log.topic === topic);
    const hasTopicChange = (...kinds: PictureChange['kind'][]) =>
      showsChange((change) => kinds.includes(change.kind) && 'topic' in change && change.topic === topic);
    const offsets = logs.flatMap(offsetLines);
    const grids = [
      ...(hasTopicChange('record', 'log-start', 'log-end')
        ? renderRows(words.recordColumns, logs.flatMap(recordLines))
        : []),
      ...(hasTopicChange('committed') && (step || offsets.length > 0) ? renderRows(words.offsetColumns, offsets) : []),
    ];
    if (grids.length > 0) blocks.push(`**${words.topic} ${escapeInline(topic)}**`, ...grids);
  }
  for (const { database, name, rows, deleted } of scene.tables) {
    if (!showsChange((change) => change.kind === 'row' && change.database === database && change.table === name))
      continue;
    const tables = databases.find((candidate) => candidate.name === database)?.tables;
    const columns = tables?.find((candidate) => candidate.name === name)?.columns ?? [];
    const title = databases.length > 1 ? `${database}.${name}` : name;
    blocks.push(
      `**${words.table} ${escapeInline(title)}**`,
      ...renderRows(columns, [...rows, ...deletedLines(deleted, since)]),
    );
  }
  if (scene.effects.length > 0 && showsChange(({ kind }) => kind === 'effect')) {
    const lines = scene.effects.map(({ effect, event, actor, at }) => ({ values: [effect, event ?? '', actor], at }));
    blocks.push(`**${words.effects}**`, ...renderRows(words.effectColumns, lines));
  }
  return blocks;
}

function recordLines({ partition, records }: ScenePartition): StateRow[] {
  return records.map(({ offset, key, event, at }) => ({ values: [partition, offset, key, event ?? ''], at }));
}

function offsetLines({ partition, committed }: ScenePartition): StateRow[] {
  return [...committed].map(([group, { offset, before, at }]) => ({
    values: [group, partition, offset],
    before: before === null ? null : [group, partition, before],
    at,
  }));
}

function deletedLines(rows: readonly SceneRow[], since: number): StateRow[] {
  return rows.filter(({ at }) => at > since).map(({ values, at }) => ({ values, at, isDeleted: true }));
}

/** Renders a table. For a long table, only the changed rows are shown. */
function renderGrid(
  columns: readonly string[],
  lines: readonly StateRow[],
  since: number,
  words: FormatMessages,
): string[] {
  if (lines.length === 0) return [words.noRows];
  const changed = lines.filter(({ at }) => at > since);
  const hasChanges = changed.length > 0;
  const shownLines = (lines.length > MAX_ROWS && hasChanges ? changed : lines).slice(0, MAX_ROWS);
  const rows = shownLines.map(({ values, before, at, isDeleted }) => {
    if (at <= since) return [...(hasChanges ? [''] : []), ...values.map(formatCell)];
    const cells = values.map((value, index) =>
      before && before[index] !== value
        ? `${formatCell(before[index] ?? null)} → ${formatCell(value)}`
        : formatCell(value),
    );
    let label: string = words.added;
    if (isDeleted) label = words.deleted;
    else if (before) label = words.updated;
    return [`**${label}**`, ...cells];
  });
  const hiddenCount = lines.length - shownLines.length;
  return [
    table([...(hasChanges ? [words.change] : []), ...columns.map(escapeInline)], rows),
    ...(hiddenCount > 0 ? [words.moreRows(hiddenCount)] : []),
  ];
}

function formatCell(value: Value): string {
  return value === null ? '*NULL*' : escapeInline(escapeControlChars(String(value)));
}
