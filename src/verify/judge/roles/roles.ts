import type { Table } from '../../state.js';
import type { Place } from '../difference.js';
import { type Entry, fieldKey, type Leaf, placeKey } from '../entries.js';
import type { Fact, Part } from '../facts.js';
import { isBlank } from '../given.js';
import { callKindOf, callRoleOf } from './call-roles.js';
import { isSentence, unmarked } from './fault-marks.js';
import { fieldRoleOf } from './field-roles.js';
import { Learnt } from './learnt.js';
import { isKeyOfCall, isSpringRetry, isToolTable } from './libraries.js';
import { contentOf, isGivenLink } from './messages.js';
import {
  isDeadLetterName,
  isDuplicateText,
  isEventIdName,
  isFailureText,
  isIdName,
  isLogName,
  isToolTableName,
} from './names.js';
import type { NewRow, Observed } from './observed.js';
import { type CopiesRole, type FieldRole, isLeftOut, type LeftOut, type PlaceRole, type Role } from './role.js';
import { anyValue, copiesEntry, UserList, valueEntry } from './user-list.js';

/** The minimum attempt count that suggests that the service gave up. */
const MANY_ATTEMPTS = 3;

const cached = <Value>(known: Map<string, Value>, key: string, decide: () => Value): Value =>
  known.get(key) ?? (known.set(key, decide()).get(key) as Value);

/**
 * The roles of all places, fields and calls, which determine how each is compared. Roles are inferred from the
 * baseline. A place or field that appears only after a fault gets its role when first seen. The comparison uses these
 * roles and never inspects names.
 */
export class Roles {
  private readonly learnt: Learnt;
  private readonly ignore: UserList;
  private readonly compare: UserList;
  private readonly places = new Map<string, PlaceRole>();
  private readonly fields = new Map<string, FieldRole>();
  private readonly calls = new Map<string, CopiesRole>();

  constructor(
    private readonly observed: Observed,
    lists: { readonly ignore: readonly string[]; readonly compare: readonly string[] },
    clock: () => number,
  ) {
    this.learnt = new Learnt(observed, clock);
    [this.ignore, this.compare] = [new UserList(lists.ignore), new UserList(lists.compare)];
  }

  ofPlace(place: Place, table: Table | null): PlaceRole {
    return cached(this.places, placeKey(place), () => {
      const [kind, source] = this.decidePlace(place, table);
      return { kind, source, entry: place.name };
    });
  }

  kindOf(place: Place): PlaceRole['kind'] {
    const table = place.kind === 'table' ? this.observed.tables.find(({ name }) => name === place.name) : undefined;
    return place.kind === 'table' && !table
      ? (this.places.get(placeKey(place))?.kind ?? 'work')
      : this.ofPlace(place, table ?? null).kind;
  }

  tablesOf(...kinds: PlaceRole['kind'][]): string[] {
    return this.observed.tables.flatMap(({ name }) =>
      kinds.includes(this.kindOf({ kind: 'table', name })) ? name : [],
    );
  }

  /** Returns each pair of an outbox and a topic or stub that its rows are sent to. */
  senders(): { outbox: string; to: string }[] {
    const { tables } = this.learnt.messageTables;
    return this.tablesOf('outbox').flatMap((outbox) => tables.get(outbox)?.targets.map((to) => ({ outbox, to })) ?? []);
  }

  /** Whether the place is an inbox or outbox that holds no business data. */
  servesMessages({ kind, name }: Place): boolean {
    return kind === 'table' && (this.learnt.messageTables.tables.get(name)?.isPure ?? false);
  }

  ofField(entry: Entry, leaf: Leaf): FieldRole {
    return cached(this.fields, fieldKey(entry, leaf), (): FieldRole => {
      const { place } = entry;
      const own = { entry: `${place.name}.${leaf.field}` };
      const isCompared = this.compare.hasField(place, leaf.field);
      if (!isCompared && this.ignore.hasField(place, leaf.field)) return { ...own, kind: 'ignored', source: 'user' };
      const [kind, source] = fieldRoleOf(entry, leaf, this.learnt);
      const isLenient = isLeftOut({ ...own, kind, source }) || kind === 'stamp' || kind === 'number-id';
      return isCompared && isLenient ? { ...own, kind: 'work', source: 'user' } : { ...own, kind, source };
    });
  }

  /**
   * If the value looks like a failure count or an error message, returns its role and the fault-free value that it
   * replaced.
   */
  ofMark(entry: Entry, leaf: Leaf): (Role<'bookkeeping'> & { readonly clean: Leaf }) | null {
    const { place } = entry;
    const clean = unmarked(entry, leaf, this.observed);
    if (clean === null || this.compare.hasField(place, leaf.field) || this.compare.hasValueOf(entry)) return null;
    return { kind: 'bookkeeping', source: 'likeness', entry: `${place.name}.${leaf.field}`, clean };
  }

  /**
   * The role of a row with an error text. Apply it only to an extra row, because the row may be the business row
   * itself.
   */
  ofFailedRow(entry: Entry): Role<'note'> | null {
    const error = entry.leaves.find((leaf) => isSentence(leaf) && this.ofMark(entry, leaf));
    if (!error || this.compare.hasPlace(entry.place)) return null;
    return { kind: 'note', source: 'likeness', entry: valueEntry(entry.place, { ...error, text: anyValue }) };
  }

  /** Splits a value into generated ids, sequence values, times and literal text. */
  partsOf(entry: Entry, leaf: Leaf): Part[] {
    return this.learnt.generated.partsOf(entry, leaf);
  }

  /**
   * Returns the role of a row or record that is not business data, such as a log entry for a failed attempt. Otherwise
   * returns null.
   */
  ofEntry(entry: Entry): Role<LeftOut> | null {
    const { place, table } = entry;
    const { observed, learnt } = this;
    if (this.compare.hasPlace(place) || this.compare.hasValueOf(entry)) return null;
    if (this.ignore.hasValueOf(entry)) return { kind: 'ignored', source: 'user', entry: place.name };
    if (observed.entries.length === 0 || entry.call || this.ofPlace(place, table).kind === 'dead-letters') return null;
    const role = (kind: LeftOut, source: Role['source'], name = place.name) => ({ kind, source, entry: name });
    if (table && learnt.background.hasRow(entry)) return role('background', 'observation');
    const isNew = (leaf: Leaf) => leaf.text && !observed.valuesOf(entry, leaf).some(({ text }) => text === leaf.text);
    const words = entry.leaves.filter(
      (leaf) => leaf.type !== 'number' && isNew(leaf) && !observed.given.isFromInput(leaf),
    );
    const failure = words.find(({ text }) => isFailureText(text ?? ''));
    const duplicate = words.find(({ text }) => isDuplicateText(text ?? ''));
    if (observed.written.has(placeKey(place))) {
      if (!table || !isLogName(observed.ownName(place)))
        return table && duplicate ? role('note', 'name', valueEntry(place, duplicate)) : null;
      // In an attempt log, a failed attempt has a different status, or fills a column that is empty in the baseline.
      const filled = words.find((leaf) => observed.valuesOf(entry, leaf).every(({ text }) => !text));
      const status = duplicate ?? failure ?? words.find(({ type }) => type === 'word');
      if (filled) return role('note', 'name', valueEntry(place, { ...filled, text: anyValue }));
      return status ? role('note', 'name', valueEntry(place, status)) : null;
    }
    if (isSpringRetry(entry)) return role('retries', 'library');
    if (!table && observed.seen.readTopics.includes(place.name) && learnt.messages.isWhole(entry.leaves))
      return role('retries', 'observation');
    return isLogName(observed.ownName(place)) || (table && (failure || duplicate)) ? role('note', 'name') : null;
  }

  /** How duplicates of this entry count. The role has no effect on an entry without duplicates. */
  ofCopies({ entry, cells }: Fact): CopiesRole {
    const { place, table } = entry;
    const name = entry.call ? callKindOf(entry) : place.name;
    const role = (kind: CopiesRole['kind'], source: Role['source']) => ({ kind, source, entry: copiesEntry(name) });
    if (this.compare.hasCopiesOf(name, place.name)) return role('each', 'user');
    if (this.ignore.hasCopiesOf(name, place.name)) return role('once', 'user');
    if (entry.call) {
      const key = JSON.stringify([name, entry.leaves.map(({ field }) => field)]);
      return cached(this.calls, key, () => role(...callRoleOf(entry, this.learnt)));
    }
    const kinds = cells.map(({ leaf }) => this.ofField(entry, leaf).kind);
    if (!table) {
      // Without an id, a consumer cannot distinguish a duplicate from a new event.
      const hasId = cells.some(
        ({ leaf, parts }) => parts.some(({ id }) => id) || (leaf.field !== 'key' && isIdName(leaf.name)),
      );
      return role(
        'once',
        hasId || kinds.includes('message-id') || kinds.includes('row-key') ? 'observation' : 'likeness',
      );
    }
    const { kind, source } = this.ofPlace(place, table);
    // An inbox with one row per offset gets a second row for an allowed duplicate. Duplicated work would show in the
    // other tables.
    const hasOffset = () =>
      entry.leaves.some((leaf) => this.partsOf(entry, leaf).some((part) => part.kind === 'offset'));
    if (kind === 'inbox' && hasOffset()) return role('once', source);
    // An inbox without a unique key is a log of deliveries, unless its rows are also the business data.
    if (kind === 'inbox' && this.servesMessages(place)) return role('once', 'likeness');
    // A service may answer a duplicate by putting the same event, with the same id, into its outbox again.
    const isEventId = ({ leaf }: Fact['cells'][number]) => !leaf.column?.isKey && isEventIdName(leaf.name);
    if (kind !== 'outbox' || !this.learnt.messageTables.tables.get(place.name)?.isPure)
      return role('each', 'observation');
    if (cells.some(({ leaf }, at) => kinds[at] === 'message-id' && !leaf.column?.isKey))
      return role('once', 'observation');
    return cells.some(isEventId) ? role('once', 'name') : role('each', 'observation');
  }

  /** Returns the idempotency keys that the called service uses to deduplicate the call. */
  keysOfCall({ leaves }: Entry): string[] {
    return leaves.flatMap(({ name, text }) => (text && isKeyOfCall(name) ? text : []));
  }

  /** Whether the service deletes the rows of this outbox only after it has marked them as sent. */
  isCleanedUp(table: string): boolean {
    const found = this.learnt.messageTables.tables.get(table);
    const isKept = ({ isDeleted, first, last }: NonNullable<typeof found>['rows'][number]) =>
      !isDeleted || JSON.stringify(first.item) !== JSON.stringify(last.item);
    const staysAtRest = this.observed.entries.flat().some((entry) => entry.table?.name === table);
    return found?.kind === 'outbox' && found.isPure && staysAtRest && found.rows.every(isKept);
  }

  /**
   * Whether the entry holds a message that the service gave up on. `isWaiting` means that its row is not marked as
   * done.
   */
  isParked(entry: Entry, isWaiting: boolean): boolean {
    const { observed, learnt } = this;
    const { kind } = this.ofPlace(entry.place, entry.table);
    if (kind === 'dead-letters') return true;
    const content = entry.table ? entry.leaves.filter(({ field, column }) => field !== column?.name) : contentOf(entry);
    const isWhole = learnt.messages.isWhole(content, true);
    if (!observed.written.has(placeKey(entry.place)))
      return isWhole && !entry.call && this.ofEntry(entry)?.kind !== 'retries';
    if (!entry.table || !(isWhole || kind === 'outbox' || kind === 'queue' || (kind === 'inbox' && content.length > 0)))
      return false;
    const columns = entry.leaves.filter(({ field, column }) => field === column?.name);
    const isNew = (leaf: Leaf) => !observed.valuesOf(entry, leaf).some(({ text }) => text === leaf.text);
    const isStatus = (leaf: Leaf) => observed.valuesOf(entry, leaf).some(({ text }) => text !== null && text !== '');
    const saysFailed = (leaf: Leaf) =>
      isStatus(leaf) && isFailureText(leaf.text === 't' ? leaf.name : (leaf.text ?? ''));
    // A relay that selects `WHERE attempts < 5` abandons the row without changing its status.
    const isExhausted = (leaf: Leaf) =>
      leaf.type === 'number' &&
      this.ofField(entry, leaf).kind === 'bookkeeping' &&
      Number(leaf.text) >= MANY_ATTEMPTS &&
      observed.valuesOf(entry, leaf).every(({ text }) => isBlank(text));
    return columns.some((leaf) => isNew(leaf) && (saysFailed(leaf) || (isWaiting && isExhausted(leaf))));
  }

  /** Whether the baseline has this value as an intermediate state. */
  isUnfinished(entry: Entry, leaf: Leaf): boolean {
    return this.observed.hasPassedThrough(entry, leaf);
  }

  /** The entries of `ignore` and of `compare` that have matched nothing so far. */
  unusedEntries(): { readonly list: 'ignore' | 'compare'; readonly entry: string }[] {
    const { tables, entries } = this.observed;
    const unused = (list: UserList) => {
      for (const { name, columns } of tables) {
        list.hasPlace({ kind: 'table', name });
        list.hasCopiesOf(name);
        for (const column of columns) list.hasField({ kind: 'table', name }, column.name);
      }
      for (const entry of entries[0] ?? []) list.hasPlace(entry.place);
      // Such rows appear only after a fault, which this verification may not have injected.
      const namesRows = (entry: string) =>
        tables.some(({ name, columns }) => columns.some((column) => entry.startsWith(`${name}.${column.name}=`)));
      return list.unused().filter((entry) => !namesRows(entry));
    };
    return (['ignore', 'compare'] as const).flatMap((list) => unused(this[list]).map((entry) => ({ list, entry })));
  }

  private decidePlace(place: Place, table: Table | null): readonly [PlaceRole['kind'], PlaceRole['source']] {
    const { observed, learnt } = this;
    const isCompared = this.compare.hasPlace(place);
    if (!isCompared && this.ignore.hasPlace(place)) return ['ignored', 'user'];
    if (table && !isCompared && isToolTable(table)) return ['tooling', 'library'];
    if (table && !isCompared && learnt.background.hasTable(table)) return ['background', 'observation'];
    const messageTable = table && learnt.messageTables.tables.get(table.name);
    if (messageTable) return [messageTable.kind, messageTable.source];
    if (place.kind !== 'stub' && isDeadLetterName(observed.ownName(place)) && !observed.written.has(placeKey(place)))
      return ['dead-letters', 'name'];
    if (table && !isCompared && this.isRequestLog(table)) return ['note', 'likeness'];
    if (!table || isCompared || !isToolTableName(observed.ownName(place)))
      return ['work', isCompared ? 'user' : 'observation'];
    const hasInput = (entry: Entry) =>
      entry.table?.name === table.name && entry.leaves.some((leaf) => observed.given.isFromInput(leaf));
    return observed.entries.flat().some(hasInput) ||
      observed.isUpdated(table) ||
      observed.newRows.get(table.name)?.some(({ isDeleted }) => !isDeleted)
      ? ['work', 'observation']
      : ['tooling', 'name'];
  }

  /**
   * Whether the table is a request log: it is append-only, and its rows contain the topic or path but no other input
   * value or business data.
   */
  private isRequestLog(table: Table): boolean {
    const { observed, learnt } = this;
    const isRoute = ({ text }: Leaf) => observed.given.isRoute(text);
    const isDetached = (row: Entry, leaf: Leaf) =>
      learnt.messages.linksOfLeaf(row, leaf).every((link) => !isGivenLink(link) && !learnt.isShared(link, row));
    const tellsOnlyRoute = ({ last, isMarked }: NewRow) =>
      !isMarked &&
      learnt.messages.hasWorkBeside(last) &&
      last.leaves.some(isRoute) &&
      last.leaves.every((leaf) => isRoute(leaf) || isDetached(last, leaf));
    return !observed.isUpdated(table) && (observed.newRows.get(table.name)?.every(tellsOnlyRoute) ?? false);
  }
}
