import { isOffsetLeaf } from './bookkeeping.js';
import { isIdempotencyKey, placeKey } from './entries.js';
import { groupBy } from './groups.js';
import { isIdName, isMessagesName, isOutboxName, named, withWord } from './names.js';
import { type Cell, type Fact, idsOfCell, shapeOf, shapeOfCell, varying } from './renaming.js';

const isEventIdName = named(
  /^(x_)?((event|evt|outbox|outbox_event|ce)_?(id|uuid|guid)|idempoten(cy|t|ce)_key|dedup(lication)?_(key|id))$/,
);
const isMessageIdName = named(
  /(^|_)(message|msg|send|delivery|transport|envelope|publish|request|correlation)_?(id|uuid)$/,
);
const isOwnIdField = (field: string): boolean =>
  /^(value|headers)\.((meta(data)?|header|event)\.)?(id|uuid)$/i.test(field);
const isInboxName = withWord('inbox|processed|consumed|received|incoming');
const isSendTimeName = withWord('sent|send|published|produced|dispatched|relayed|emitted');

/** A call that changes nothing: a read, or a login that each new process repeats. */
export function isRead({ entry: { call } }: Fact): boolean {
  if (call === null) return false;
  return (
    /^(GET|HEAD|OPTIONS)$/i.test(call.method) ||
    /\/(oauth2?(\/.*)?\/token|token|login|auth|authenticate)\/?(\?|$)/.test(call.path)
  );
}

const masked = (cell: Cell): Cell => ({
  ...cell,
  parts: cell.parts.map((part) => (part.id === null ? part : varying(part.text))),
});

/** The content with its real ids, and with the real times that `keepsTime` picks. */
const contentOf = (fact: Fact, keepsTime: (cell: Cell) => boolean = () => false): string =>
  JSON.stringify([
    shapeOf(fact),
    fact.cells.map((cell) =>
      cell.parts.flatMap(
        ({ id, kind, text }) => id ?? (kind === 'id' || (kind === 'time' && keepsTime(cell)) ? text : []),
      ),
    ),
  ]);

/** Merges the legal copies of events and calls. */
export function mergeCopies(facts: readonly Fact[]): Fact[] {
  const rows = facts.filter(({ entry }) => entry.table !== null);
  const businessIds = new Set(
    rows
      .filter(({ entry }) => !isMessagesName(entry.place.name))
      .flatMap(({ cells }) => cells.flatMap(({ leaf }) => (leaf.column?.isKey ? [leaf.text] : []))),
  );
  const storedIds = new Set(rows.flatMap(({ cells }) => cells.flatMap(idsOfCell)));
  const events = facts.filter(({ entry }) => entry.place.kind === 'topic');
  const calls = facts.filter(({ entry }) => entry.call !== null);
  const identified = events.map((event) => {
    const ids = eventIdsOf(event, businessIds);
    const cells = event.cells.map((cell) => {
      const { field, name } = cell.leaf;
      const isOutside = field === 'key' || field.startsWith('headers.') || isMessageIdName(name);
      const own = idsOfCell(cell);
      const isTransport = ids.length > 0 || /request|correlation/i.test(name);
      if (!isTransport || ids.includes(cell) || !isOutside || own.length === 0) return cell;
      if (!isMessageIdName(name) && cell.parts.some(({ kind }) => kind === 'sequence')) return cell;
      if (!isMessageIdName(name) && own.some((id) => storedIds.has(id))) return cell;

      return masked(cell);
    });
    return { event: { ...event, cells }, isSure: ids.some(({ leaf }) => leaf.field !== 'value.id') };
  });
  const merged = [...groupBy(identified, ({ event }) => contentOfEvent(event)).values()].flatMap(
    ([first, ...copies]) =>
      first === undefined ? [] : [{ ...first.event, copies: first.isSure ? 1 : copies.length + 1 }],
  );
  return [...mergeDeliveries(mergeOutboxRows(rows), facts), ...merged, ...mergeCalls(calls)];
}

/** An inbox that has a row for each offset gets a second one from a legal copy. The work shows whether it was done twice. */
function mergeDeliveries(rows: readonly Fact[], all: readonly Fact[]): Fact[] {
  if (new Set(all.map(({ entry }) => placeKey(entry.place))).size < 2) return [...rows];
  const groups = groupBy(rows, (row) => {
    const { place, leaves } = row.entry;
    const isDelivery =
      isInboxName(place.name) &&
      leaves.some((leaf) => isOffsetLeaf(leaf) && !row.cells.some((cell) => cell.leaf === leaf));
    return isDelivery
      ? contentOf({
          ...row,
          cells: row.cells.filter((cell) => !cell.leaf.column?.isKey || idsOfCell(cell).length === 0),
        })
      : row;
  });
  return [...groups.values()].flatMap(([first, ...copies]) =>
    first === undefined ? [] : [{ ...first, copies: copies.length + 1 }],
  );
}

/** A service may answer a duplicate by putting the same event, with the same id, into its outbox again. */
function mergeOutboxRows(rows: readonly Fact[]): Fact[] {
  const groups = groupBy(rows, (row) => {
    const cells = isOutboxName(row.entry.place.name)
      ? row.cells.filter(({ leaf }) => !leaf.column?.isKey && !leaf.column?.sequence)
      : [];
    const isKeyTheId = row.cells.some(({ leaf }) => leaf.column?.isKey && isEventIdName(leaf.name));
    return !isKeyTheId && cells.some(({ leaf }) => isEventIdName(leaf.name)) ? contentOf({ ...row, cells }) : row;
  });
  return [...groups.values()].flatMap((group) => group.slice(0, 1));
}

/** The fields that a consumer would know a copy by: the best named ones that the event has. */
function eventIdsOf({ cells }: Fact, businessIds: ReadonlySet<string | null>): Cell[] {
  const filled = cells.filter(({ leaf }) => leaf.text !== null && leaf.text !== '' && !leaf.path.includes('['));
  const isMessageId = ({ leaf }: Cell) => isMessageIdName(leaf.name) && /message|msg/i.test(leaf.name);
  const choices = [
    filled.filter(({ leaf }) => isEventIdName(leaf.name)),
    filled.filter((cell) => cell.leaf.field.startsWith('value.') && isMessageId(cell)),
    filled.filter(({ leaf }) => isOwnIdField(leaf.field) && !businessIds.has(leaf.text)),
    filled.filter(isMessageId),
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

/** Without any id, only its time tells a second event from a copy. */
function contentOfEvent(event: Fact): string {
  const hasId = event.cells.some(
    (cell) =>
      idsOfCell(cell).length > 0 || (cell.leaf.field !== 'key' && cell.leaf.text !== null && isIdName(cell.leaf.name)),
  );
  return contentOf(event, ({ leaf }) => !hasId && leaf.field.startsWith('value') && !isSendTimeName(leaf.name));
}

function mergeCalls(calls: readonly Fact[]): Fact[] {
  const lasts = (facts: readonly Fact[], keyOf: (fact: Fact) => string) => [
    ...new Map(facts.map((fact) => [keyOf(fact), fact])).values(),
  ];
  const keysOf = ({ cells }: Fact) =>
    cells.flatMap(({ leaf }) => (isIdempotencyKey(leaf.name) && leaf.text ? [leaf.text] : []));
  const kinds = groupBy(calls, (fact) => {
    if (isRead(fact)) return 'read';
    if (keysOf(fact).length > 0 && !/^(PUT|DELETE)$/i.test(fact.entry.call?.method ?? '')) return 'keyed';
    return /^(PUT|DELETE)$/i.test(fact.entry.call?.method ?? '') ? 'replacing' : 'plain';
  });
  const reads = (kinds.get('read') ?? []).map((fact) => ({ ...fact, cells: fact.cells.map(masked) }));
  const resources = groupBy(
    kinds.get('replacing') ?? [],
    ({ entry }) => `${placeKey(entry.place)} ${entry.call?.path}`,
  );
  const replacing = [...resources.values()].flatMap((facts) => {
    const keyOf = (fact: Fact) =>
      JSON.stringify([shapeOf(fact), keysOf(fact).length > 0 ? [] : fact.cells.map(idsOfCell)]);
    const distinct = lasts(facts, keyOf);
    const last = facts.at(-1);
    // An old PUT that comes again after a newer one undoes it.
    return last === undefined || last === distinct.at(-1) ? distinct : [...distinct, last];
  });
  return [
    ...lasts(reads, (fact) => JSON.stringify([placeKey(fact.entry.place), fact.cells.map(shapeOfCell)])),
    ...lasts(kinds.get('keyed') ?? [], (fact) => JSON.stringify([keysOf(fact), shapeOf(fact)])),
    ...replacing,
    ...(kinds.get('plain') ?? []),
  ];
}
