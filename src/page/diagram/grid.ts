import type { PictureNode } from '../../output/picture/picture.js';
import { emptyTableSpace, type ReservedSpace, topicsIn, topicWidth } from './reserved-space.js';
import { describeColumns, firstColumnWidth, informativeWidth } from './table-columns.js';

/** Card widths in pixels. At `enough`, a card shows every column that distinguishes its rows. */
type Widths = readonly [least: number, enough: number, most: number];

const gap: Widths = [58, 58, 100];
const padding = 24;
const clamp = (least: number, value: number, max: number) => Math.max(least, Math.min(value, max));

function measureCard(member: PictureNode, room: ReservedSpace): Widths {
  if (member.kind === 'participant') return [130, 130, 290];
  if (member.kind === 'outside') return [220, 280, 420];
  if (member.kind === 'broker') {
    // Topics side by side halve the height.
    const widths = topicsIn(room).map((topic) => topicWidth(room, topic));
    const all = widths.reduce((sum, width) => sum + width + 16, 0);
    return [192, widths.length > 1 ? 404 : 192, clamp(460, 1.9 * all, widths.length > 1 ? 1000 : 540)];
  }
  const tables = member.tables.map(({ name, columns }) => {
    const index = room.last.tables.findIndex(
      (candidate) => candidate.database === member.name && candidate.name === name,
    );
    const table = room.tables[index] ?? emptyTableSpace();
    return { first: firstColumnWidth(table), columns: describeColumns(columns, [...table.rows], table.updated) };
  });
  const enough = clamp(
    196,
    Math.max(...tables.map(({ first, columns }) => first + informativeWidth(columns))) + padding,
    420,
  );
  const whole = Math.max(...tables.map(({ columns }) => columns.reduce((sum, { width }) => sum + width, 0)));
  return [Math.min(enough, 230), enough, clamp(tables.length > 2 ? 680 : 460, 1.6 * whole, 680)];
}

/**
 * Computes the CSS grid for the columns, and the range of widths that it supports. Spare width goes first to columns
 * narrower than `enough`.
 */
export function computeGrid(
  columns: readonly PictureNode[][],
  room: ReservedSpace,
): { tracks: string; least: number; most: number } {
  const tracks = columns
    .flatMap((members): Widths[] => {
      const all = members.map((member) => measureCard(member, room));
      const widest = (index: 0 | 1 | 2) => Math.ceil(Math.max(...all.map((widths) => widths[index])));
      return [gap, [widest(0), widest(1), widest(2)]];
    })
    .slice(1);
  const total = (index: 0 | 1 | 2) => tracks.reduce((sum, widths) => sum + widths[index], 0);
  const track = ([least, enough, max]: Widths) => {
    const share = (enough - least) / (total(1) - total(0) || 1);
    return `minmax(min(${enough}px, ${least}px + ${share} * (100cqw - ${total(0)}px)), ${max}fr)`;
  };
  return { tracks: tracks.map(track).join(' '), least: total(0), most: total(2) };
}
