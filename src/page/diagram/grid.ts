import type { PictureNode } from '../../output/picture/picture.js';
import { emptyTableSpace, type ReservedSpace, topicsIn, topicWidth } from './reserved-space.js';
import { describeColumns, firstColumnWidth, informativeWidth } from './table-columns.js';

/** Card widths in pixels. At `preferred`, a card shows every column that distinguishes its rows. */
interface Widths {
  readonly min: number;
  readonly preferred: number;
  readonly max: number;
}

const gap: Widths = { min: 58, preferred: 58, max: 100 };
const padding = 24;
const topicGap = 16;
/** A card may grow to this multiple of its content's width. */
const maxStretch = { broker: 1.9, database: 1.6 };
const brokerWidths = {
  min: 192,
  lowestMax: 460,
  oneTopic: { preferred: 192, highestMax: 540 },
  severalTopics: { preferred: 404, highestMax: 1000 },
};
const databaseWidths = {
  highestMin: 230,
  lowestPreferred: 196,
  highestPreferred: 420,
  lowestMax: 460,
  highestMax: 680,
};

const clamp = (min: number, value: number, max: number) => Math.max(min, Math.min(value, max));

function measureCard(member: PictureNode, reservedSpace: ReservedSpace): Widths {
  if (member.kind === 'participant') return { min: 130, preferred: 130, max: 290 };
  if (member.kind === 'outside') return { min: 220, preferred: 280, max: 420 };
  return member.kind === 'broker' ? measureBroker(reservedSpace) : measureDatabase(member, reservedSpace);
}

function measureBroker(reservedSpace: ReservedSpace): Widths {
  const widths = topicsIn(reservedSpace).map((topic) => topicWidth(reservedSpace, topic));
  const contentWidth = widths.reduce((sum, width) => sum + width + topicGap, 0);
  // A wider broker fits two topics in one row, which halves its height.
  const { preferred, highestMax } = widths.length > 1 ? brokerWidths.severalTopics : brokerWidths.oneTopic;
  const max = clamp(brokerWidths.lowestMax, maxStretch.broker * contentWidth, highestMax);
  return { min: brokerWidths.min, preferred, max };
}

function measureDatabase(member: PictureNode & { kind: 'database' }, reservedSpace: ReservedSpace): Widths {
  const tables = member.tables.map(({ name, columns }) => {
    const index = reservedSpace.finalScene.tables.findIndex(
      (candidate) => candidate.database === member.name && candidate.name === name,
    );
    const table = reservedSpace.tables[index] ?? emptyTableSpace();
    return {
      firstWidth: firstColumnWidth(table),
      columns: describeColumns(columns, [...table.rows], table.updatedColumns),
    };
  });
  const widestInformative = Math.max(
    ...tables.map(({ firstWidth, columns }) => firstWidth + informativeWidth(columns)),
  );
  const widestTable = Math.max(...tables.map(({ columns }) => columns.reduce((sum, { width }) => sum + width, 0)));
  const { highestMin, lowestPreferred, highestPreferred, lowestMax, highestMax } = databaseWidths;
  const preferred = clamp(lowestPreferred, widestInformative + padding, highestPreferred);
  const max = clamp(tables.length > 2 ? highestMax : lowestMax, maxStretch.database * widestTable, highestMax);
  return { min: Math.min(preferred, highestMin), preferred, max };
}

/**
 * Computes the CSS grid for the columns, and the range of widths that it supports. Spare width goes first to columns
 * narrower than `preferred`.
 */
export function computeGrid(
  columns: readonly PictureNode[][],
  reservedSpace: ReservedSpace,
): { tracks: string; minWidth: number; maxWidth: number } {
  const columnWidths = columns.map((members): Widths => {
    const cards = members.map((member) => measureCard(member, reservedSpace));
    const widest = (key: keyof Widths) => Math.ceil(Math.max(...cards.map((widths) => widths[key])));
    return { min: widest('min'), preferred: widest('preferred'), max: widest('max') };
  });
  const tracks = columnWidths.flatMap((widths, index) => (index === 0 ? [widths] : [gap, widths]));
  const total = (key: keyof Widths) => tracks.reduce((sum, widths) => sum + widths[key], 0);
  const toCssTrack = ({ min, preferred, max }: Widths) => {
    const share = (preferred - min) / (total('preferred') - total('min') || 1);
    return `minmax(min(${preferred}px, ${min}px + ${share} * (100cqw - ${total('min')}px)), ${max}fr)`;
  };
  return { tracks: tracks.map(toCssTrack).join(' '), minWidth: total('min'), maxWidth: total('max') };
}
