// Gives every card its place for the whole run: the servers above, and the programs below, both in data flow order.

import { findFirstToken } from '../../servers/postgres/sql/lexer.ts';
import { activeNodes, brokerId, clientId, databaseId } from '../../simulator/picture/nodes.ts';
import type { Picture, PictureNode } from '../../simulator/picture/picture.ts';
import { emptyTableSpace, type ReservedSpace, topicsIn, topicWidth } from './reserved-space.ts';
import { describeColumns, firstColumnWidth, informativeWidth } from './table-columns.ts';

export type Participant = Extract<PictureNode, { kind: 'participant' }>;

export interface Flow {
  /** Kafka and the servers before it. */
  readonly sources: readonly PictureNode[];
  readonly sinks: readonly PictureNode[];
  readonly programs: readonly Participant[];
  /** The programs that read items, as the users of a service do. */
  readonly readers: readonly Participant[];
  /** The ids of the cards between which data moves. */
  readonly links: readonly { readonly from: string; readonly to: string }[];
}

const pixels = {
  card: 30,
  gap: 28,
  program: 430,
  minProgram: 350,
  feeder: 160,
  character: 8,
  minBroker: 200,
  reader: 440,
  /** For the values in a log's cells, which its width does not count. */
  slack: 60,
  phone: 600,
  minStage: 1010,
  smallStage: 1160,
  stage: 1320,
};
const maxSinkLines = 19;
const longListingLines = 8;
/** The height of the comparison of client and server, as a column. */
const differenceLines = 7;

export function hasLongListing({ listing = [] }: Participant): boolean {
  return listing.length >= longListingLines;
}

export function traceFlow(picture: Picture): Flow {
  const { cast, moments } = picture;
  const brokerIndex = cast.findIndex(({ id }) => id === brokerId);
  const isSource = (member: PictureNode) => member.id === clientId || cast.indexOf(member) <= brokerIndex;
  const databases = cast.filter((member) => member.kind === 'database');
  const links = databases.flatMap(({ id, replicaOf }) => (replicaOf ? { from: databaseId(replicaOf), to: id } : []));
  const ranked = cast
    .filter((member) => member.kind === 'participant')
    .map((member) => {
      const messages = moments.flatMap(({ actor, message }) => (actor === member.id && message ? message : []));
      const serverIds = new Set(messages.map(({ to }) => to));
      // Code that a student has not written yet still has its place in the pipeline.
      const isEmptyRelay = member.listing && member.role === 'client' && serverIds.size === 0 && brokerIndex >= 0;
      const isEmptyConsumer = member.listing && member.role === 'consumer' && cast[0]?.id === clientId;
      if (isEmptyRelay) serverIds.add(brokerId).add(databases.findLast(isSource)?.id ?? brokerId);
      if (isEmptyConsumer && serverIds.size < 2) serverIds.add(brokerId).add(databases.at(-1)?.id ?? brokerId);
      const role = isEmptyRelay ? 'relay' : member.role;
      const reads = (id: string) => {
        if (id === brokerId || id === clientId) return id === clientId || role === 'consumer';
        const first = messages.find(({ to, operation }) => to === id && operation !== 'begin');
        return role === 'relay' || (role === 'producer' && findFirstToken(first?.request ?? '')?.value === 'select');
      };
      for (const id of serverIds) links.push(reads(id) ? { from: id, to: member.id } : { from: member.id, to: id });
      return { member: { ...member, role }, rank: isEmptyRelay ? brokerIndex : cast.indexOf(member) };
    });
  const active = activeNodes(picture);
  const programs = ranked.sort((one, other) => one.rank - other.rank).map(({ member }) => member);
  const isWritten = (id: string) => links.some(({ from, to }) => to === id && programs.some(({ id }) => id === from));
  const servers = cast.filter(
    (member) => member.kind !== 'participant' && (active.includes(member) || isWritten(member.id)),
  );
  const readers = programs.filter(({ id }) => moments.some(({ actor, message }) => actor === id && message?.saw));
  return {
    sources: servers.filter(isSource),
    sinks: servers.filter((member) => !isSource(member)),
    programs,
    readers,
    links,
  };
}

/** Depends only on the run and the width, so that no card moves between moments. */
export function arrangeStage(flow: Flow, space: ReservedSpace, width: number) {
  const { sources, sinks, programs: all, readers, links } = flow;
  const sizes = new Map([...sources, ...sinks].map((member) => [member, measureServer(member, space)]));
  const widthOf = (member: PictureNode) => sizes.get(member)?.width ?? 0;
  const sinkWidth = Math.max(Math.min(width, pixels.smallStage) / 4, ...sinks.map(widthOf));
  const mainWidth = sinks.length > 0 ? width - sinkWidth - pixels.gap : width;
  const sourceWidth = sources.reduce((sum, member) => sum + Math.min(widthOf(member), pixels.program), 0);
  const senders = all
    .filter(({ id }) => links.every(({ from, to }) => to !== id && (from !== id || to === brokerId)))
    .filter(({ role, listing = [] }) => role === 'producer' && listing.length <= 2);
  const hasFeeder = senders.length === 1 && all.length > 1 && sources.length === 1;
  const feederWidth =
    pixels.feeder + pixels.character * Math.min(20, Math.max(0, ...space.logs.map((log) => log.maxTextLength)));
  const feeders = hasFeeder && pixels.minBroker + feederWidth + pixels.gap <= mainWidth ? senders : [];
  const programs = all.filter((member) => !feeders.includes(member));
  const hasScreensInRow = readers.length * pixels.reader + pixels.minProgram <= width;
  const screensWidth = hasScreensInRow ? readers.length * pixels.reader : 0;
  const sharesPanel = programs.length > 1 && programs.length * pixels.minProgram > width - screensWidth;
  const sinkLines = sinks.reduce((sum, member) => sum + (sizes.get(member)?.lines ?? 0), 0);
  const codeWidth = (sharesPanel ? 1 : programs.length) * pixels.program;
  const isSinkShort = sinks.length === 1 || sinkLines <= maxSinkLines;
  const hasSinkColumn =
    sinks.length > 0 &&
    programs.length > 0 &&
    readers.length === 0 &&
    isSinkShort &&
    Math.max(codeWidth, sourceWidth) <= mainWidth;
  const growsPrograms = screensWidth > 0 || programs.some(hasLongListing);
  const rowWidth = (members: readonly PictureNode[]) =>
    members.reduce((sum, member) => sum + widthOf(member) + pixels.gap, 0);
  const sinksWidth = hasSinkColumn ? sinkWidth + pixels.gap : rowWidth(sinks);
  const topWidth = rowWidth(sources) + sinksWidth + feeders.length * (feederWidth + pixels.gap) + pixels.slack;
  const bottomWidth = codeWidth + screensWidth + (hasSinkColumn ? sinkWidth : 0);
  const usualWidth = programs.length > 1 ? pixels.stage : pixels.smallStage;
  const neededWidth = Math.min(usualWidth, Math.max(pixels.minStage, topWidth, bottomWidth));
  return {
    /** A producer that only sends records. It stands before Kafka, and leaves the width to the other programs. */
    feeders,
    programs,
    /** Whether the programs shrink to their titles, above one code panel. */
    sharesPanel,
    /** Whether the servers after Kafka get the stage's full height. */
    hasSinkColumn,
    /** Whether that column has room for the comparison of client and server. */
    hasRoomBelowSinks: hasSinkColumn && sinkLines + differenceLines <= maxSinkLines,
    isNarrow: width < pixels.phone,
    /** Whether the programs' row gets the spare height. If not, the servers do, and they are zoomed as far as they fit. */
    growsPrograms,
    maxZoom: Math.max(1, width / (growsPrograms ? usualWidth : neededWidth)),
    /** The width of a reader's screen next to the programs; 0 if it stands among the servers, or there is none. */
    readerWidth: screensWidth > 0 ? pixels.reader : 0,
    sinkWidth,
    feederWidth,
    /** A card's share of its row. With enough width, a database shows its tables side by side. */
    shareOf: (member: PictureNode) => Math.max(widthOf(member), sizes.get(member)?.spread ?? 0),
  };
}

/** The width at which a card shows what distinguishes its rows or records, and its height in lines. */
function measureServer(member: PictureNode, space: ReservedSpace): { width: number; lines: number; spread?: number } {
  if (member.id === clientId) return { width: 90, lines: 2 };
  if (member.kind === 'broker') {
    const width = topicsIn(space).reduce((sum, topic) => sum + topicWidth(space, topic) + pixels.card, 0);
    return {
      width: Math.min(Math.max(width, 300, 230 * space.logs.filter(({ cells }) => cells.length > 1).length), 700),
      lines: 0,
    };
  }
  if (member.kind !== 'database') return { width: 320, lines: 4 + space.finalScene.effects.length };
  let width = 270;
  let lines = 3;
  let spread = 0;
  for (const { name, columns } of member.tables) {
    const index = space.finalScene.tables.findIndex((table) => table.database === member.name && table.name === name);
    if (space.unusedTables.has(index)) continue;
    const table = space.tables[index] ?? emptyTableSpace();
    const described = describeColumns(columns, [...table.rows], table.updatedColumns);
    width = Math.max(width, firstColumnWidth(table) + informativeWidth(described) + pixels.card);
    spread += described.reduce((sum, column) => sum + column.width, 2 * pixels.card);
    lines += table.height + 2;
  }
  return { width: Math.min(width, 460), lines, spread: Math.min(spread, 560) };
}
