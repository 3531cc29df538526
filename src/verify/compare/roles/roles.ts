import type { Table } from '../../model/state.js';
import type { Place } from '../difference.js';
import { type Entry, fieldKey, type Leaf, placeKey } from '../entries.js';
import type { Fact, ValuePart } from '../facts.js';
import { isTrivialValue } from '../known-values.js';
import type { BaselineAnalysis } from './baseline-analysis.js';
import { callSignature, inferCallRole } from './call-roles.js';
import { anyValue, ComparisonRules, duplicatesEntry, orderPrefix, valueEntry } from './comparison-rules.js';
import { isSentence, valueWithoutFault } from './fault-marks.js';
import { inferFieldRole } from './field-roles.js';
import { isSpringRetry, isToolTable, mayBeIdempotencyKey } from './libraries.js';
import { payloadLeaves } from './messages.js';
import {
  isDeadLetterName,
  isDuplicateText,
  isEventIdName,
  isFailureText,
  isIdName,
  isLogName,
  isToolTableName,
} from './names.js';
import { isRequestLog } from './request-log.js';
import {
  type DuplicatesRole,
  type FieldRole,
  type IgnoredKind,
  isIgnoredRole,
  type PlaceRole,
  type Role,
} from './role.js';
import { RoleEvidence } from './role-evidence.js';

/** The minimum attempt count that suggests that the service gave up. */
const MANY_ATTEMPTS = 3;

const cached = <Value>(known: Map<string, Value>, key: string, decide: () => Value): Value =>
  known.get(key) ?? (known.set(key, decide()).get(key) as Value);

/**
 * Assigns each table, topic, stub, field and call a role, which determines how it is compared. Roles are inferred from
 * the baseline, or on first use for anything that appears only after a fault. The comparison uses these roles and never
 * inspects names.
 */
export class Roles {
  readonly evidence: RoleEvidence;
  private readonly ignore: ComparisonRules;
  private readonly compare: ComparisonRules;
  private readonly places = new Map<string, PlaceRole>();
  private readonly fields = new Map<string, FieldRole>();
  private readonly calls = new Map<string, DuplicatesRole>();

  constructor(
    private readonly observed: BaselineAnalysis,
    lists: { readonly ignore: readonly string[]; readonly compare: readonly string[] },
    clock: () => number,
  ) {
    this.evidence = new RoleEvidence(observed, clock);
    [this.ignore, this.compare] = [new ComparisonRules(lists.ignore), new ComparisonRules(lists.compare)];
  }

  placeRole(place: Place, table: Table | null): PlaceRole {
    return cached(this.places, placeKey(place), () => {
      const [kind, source] = this.inferPlaceRole(place, table);
      return { kind, source, entry: place.name };
    });
  }

  kindOf(place: Place): PlaceRole['kind'] {
    const table = place.kind === 'table' ? this.observed.tables.find(({ name }) => name === place.name) : undefined;
    return place.kind === 'table' && !table
      ? (this.places.get(placeKey(place))?.kind ?? 'work')
      : this.placeRole(place, table ?? null).kind;
  }

  tablesWithRole(...kinds: PlaceRole['kind'][]): string[] {
    return this.observed.tables.flatMap(({ name }) =>
      kinds.includes(this.kindOf({ kind: 'table', name })) ? name : [],
    );
  }

  /** Returns each pair of an outbox and a topic or stub that its rows are sent to. */
  senders(): { outbox: string; to: string }[] {
    const { tables } = this.evidence.messageTables;
    return this.tablesWithRole('outbox').flatMap(
      (outbox) => tables.get(outbox)?.targets.map((to) => ({ outbox, to })) ?? [],
    );
  }

  /** Whether the place is an inbox or outbox that holds no business data. */
  holdsOnlyMessages({ kind, name }: Place): boolean {
    return kind === 'table' && (this.evidence.messageTables.tables.get(name)?.holdsOnlyMessages ?? false);
  }

  fieldRole(entry: Entry, leaf: Leaf): FieldRole {
    return cached(this.fields, fieldKey(entry, leaf), (): FieldRole => {
      const { place } = entry;
      const own = { entry: `${place.name}.${leaf.field}` };
      const isCompared = this.compare.hasField(place, leaf.field);
      if (!isCompared && this.ignore.hasField(place, leaf.field)) return { ...own, kind: 'ignored', source: 'user' };
      const [kind, source] = inferFieldRole(entry, leaf, this.evidence);
      const isLenient = isIgnoredRole({ ...own, kind, source }) || kind === 'stamp' || kind === 'number-id';
      return isCompared && isLenient ? { ...own, kind: 'work', source: 'user' } : { ...own, kind, source };
    });
  }

  /**
   * If the value looks like a failure count or an error message, returns its role and the fault-free value that it
   * replaced.
   */
  faultMarkRole(entry: Entry, leaf: Leaf): (Role<'bookkeeping'> & { readonly baselineValue: Leaf }) | null {
    const { place } = entry;
    const baselineValue = valueWithoutFault(entry, leaf, this.observed);
    if (baselineValue === null || this.compare.hasField(place, leaf.field) || this.compare.matchesValue(entry))
      return null;
    return { kind: 'bookkeeping', source: 'likeness', entry: `${place.name}.${leaf.field}`, baselineValue };
  }

  /**
   * The role of a row with an error text. Apply it only to an extra row, because the row may be the business row
   * itself.
   */
  failedRowRole(entry: Entry): Role<'note'> | null {
    const error = entry.leaves.find((leaf) => isSentence(leaf) && this.faultMarkRole(entry, leaf));
    if (!error || this.compare.hasPlace(entry.place)) return null;
    return { kind: 'note', source: 'likeness', entry: valueEntry(entry.place, { ...error, text: anyValue }) };
  }

  /** The role of a Protobuf field with key-value pairs. Null if the user declared that their order matters. */
  mapRole(place: Place, field: string): Role<'map'> | null {
    const entry = `${orderPrefix}${place.name}.${field}`;
    if (this.compare.hasEntry(entry)) return null;
    return { kind: 'map', source: this.ignore.hasEntry(entry) ? 'user' : 'likeness', entry };
  }

  /** Splits a value into generated ids, sequence values, times and literal text. */
  splitValue(entry: Entry, leaf: Leaf): ValuePart[] {
    return this.evidence.generated.splitValue(entry, leaf);
  }

  /**
   * Returns the role of a row or record that is not business data, such as a log entry for a failed attempt. Otherwise
   * returns null.
   */
  entryRole(entry: Entry): Role<IgnoredKind> | null {
    const { place, table } = entry;
    const { observed, evidence } = this;
    if (this.compare.hasPlace(place) || this.compare.matchesValue(entry)) return null;
    if (this.ignore.matchesValue(entry)) return { kind: 'ignored', source: 'user', entry: place.name };
    if (observed.entries.length === 0 || entry.call || this.placeRole(place, table).kind === 'dead-letters')
      return null;
    const role = (kind: IgnoredKind, source: Role['source'], name = place.name) => ({ kind, source, entry: name });
    if (table && evidence.background.hasRow(entry)) return role('background', 'observation');
    const isNew = (leaf: Leaf) =>
      leaf.text && !observed.fieldValues(entry, leaf).some(({ text }) => text === leaf.text);
    const words = entry.leaves.filter(
      (leaf) => leaf.type !== 'number' && isNew(leaf) && !observed.knownValues.isFromInput(leaf),
    );
    const failure = words.find(({ text }) => isFailureText(text ?? ''));
    const duplicate = words.find(({ text }) => isDuplicateText(text ?? ''));
    if (observed.written.has(placeKey(place))) {
      if (!table || !isLogName(observed.unqualifiedName(place)))
        return table && duplicate ? role('note', 'name', valueEntry(place, duplicate)) : null;
      // In an attempt log, a failed attempt has a different status, or fills a column that is empty in the baseline.
      const filled = words.find((leaf) => observed.fieldValues(entry, leaf).every(({ text }) => !text));
      const status = duplicate ?? failure ?? words.find(({ type }) => type === 'word');
      if (filled) return role('note', 'name', valueEntry(place, { ...filled, text: anyValue }));
      return status ? role('note', 'name', valueEntry(place, status)) : null;
    }
    if (isSpringRetry(entry)) return role('retries', 'library');
    if (
      !table &&
      observed.observations.readTopics.includes(place.name) &&
      evidence.messages.containsWholeMessage(entry.leaves)
    )
      return role('retries', 'observation');
    return isLogName(observed.unqualifiedName(place)) || (table && (failure || duplicate))
      ? role('note', 'name')
      : null;
  }

  /** How duplicates of this entry count. The role has no effect on an entry without duplicates. */
  duplicatesRole({ entry, cells }: Fact): DuplicatesRole {
    const { place, table } = entry;
    const name = entry.call ? callSignature(entry) : place.name;
    const role = (kind: DuplicatesRole['kind'], source: Role['source']) => ({
      kind,
      source,
      entry: duplicatesEntry(name),
    });
    if (this.compare.matchesDuplicates(name, place.name)) return role('each', 'user');
    if (this.ignore.matchesDuplicates(name, place.name)) return role('once', 'user');
    if (entry.call) {
      const key = JSON.stringify([name, entry.leaves.map(({ field }) => field)]);
      return cached(this.calls, key, () => role(...inferCallRole(entry, this.evidence)));
    }
    const kinds = cells.map(({ leaf }) => this.fieldRole(entry, leaf).kind);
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
    const { kind, source } = this.placeRole(place, table);
    // An inbox with one row per offset gets a second row for an allowed duplicate. Duplicated work would show in the
    // other tables.
    const hasOffset = () =>
      entry.leaves.some((leaf) => this.splitValue(entry, leaf).some((part) => part.kind === 'offset'));
    if (kind === 'inbox' && hasOffset()) return role('once', source);
    // An inbox without a unique key is a log of deliveries, unless its rows are also the business data.
    if (kind === 'inbox' && this.holdsOnlyMessages(place)) return role('once', 'likeness');
    // A service may answer a duplicate by putting the same event, with the same id, into its outbox again.
    const isEventId = ({ leaf }: Fact['cells'][number]) => !leaf.column?.isKey && isEventIdName(leaf.name);
    if (kind !== 'outbox' || !this.evidence.messageTables.tables.get(place.name)?.holdsOnlyMessages)
      return role('each', 'observation');
    if (cells.some(({ leaf }, at) => kinds[at] === 'message-id' && !leaf.column?.isKey))
      return role('once', 'observation');
    return cells.some(isEventId) ? role('once', 'name') : role('each', 'observation');
  }

  /** Returns the idempotency keys that the called service uses to deduplicate the call. */
  idempotencyKeys({ leaves }: Entry): string[] {
    return leaves.flatMap(({ name, text }) => (text && mayBeIdempotencyKey(name) ? text : []));
  }

  /** Whether the service deletes the rows of this outbox only after it has marked them as sent. */
  isCleanedUp(table: string): boolean {
    const found = this.evidence.messageTables.tables.get(table);
    const isKept = ({ isDeleted, first, last }: NonNullable<typeof found>['rows'][number]) =>
      !isDeleted || JSON.stringify(first.item) !== JSON.stringify(last.item);
    const keepsRowsWhenIdle = this.observed.entries.flat().some((entry) => entry.table?.name === table);
    return found?.kind === 'outbox' && found.holdsOnlyMessages && keepsRowsWhenIdle && found.rows.every(isKept);
  }

  /**
   * Whether the entry holds a message that the service gave up on. `isWaiting` means that its row is not marked as
   * done.
   */
  isDeadLettered(entry: Entry, isWaiting: boolean): boolean {
    const { observed, evidence } = this;
    const { kind } = this.placeRole(entry.place, entry.table);
    if (kind === 'dead-letters') return true;
    const content = entry.table
      ? entry.leaves.filter(({ field, column }) => field !== column?.name)
      : payloadLeaves(entry);
    const isWhole = evidence.messages.containsWholeMessage(content, true);
    if (!observed.written.has(placeKey(entry.place)))
      return isWhole && !entry.call && this.entryRole(entry)?.kind !== 'retries';
    if (!entry.table || !(isWhole || kind === 'outbox' || kind === 'queue' || (kind === 'inbox' && content.length > 0)))
      return false;
    const columns = entry.leaves.filter(({ field, column }) => field === column?.name);
    const isNew = (leaf: Leaf) => !observed.fieldValues(entry, leaf).some(({ text }) => text === leaf.text);
    const isStatus = (leaf: Leaf) => observed.fieldValues(entry, leaf).some(({ text }) => text !== null && text !== '');
    const saysFailed = (leaf: Leaf) =>
      isStatus(leaf) && isFailureText(leaf.text === 't' ? leaf.name : (leaf.text ?? ''));
    // A relay that selects `WHERE attempts < 5` abandons the row without changing its status.
    const isExhausted = (leaf: Leaf) =>
      leaf.type === 'number' &&
      this.fieldRole(entry, leaf).kind === 'bookkeeping' &&
      Number(leaf.text) >= MANY_ATTEMPTS &&
      observed.fieldValues(entry, leaf).every(({ text }) => isTrivialValue(text));
    return columns.some((leaf) => isNew(leaf) && (saysFailed(leaf) || (isWaiting && isExhausted(leaf))));
  }

  /** Whether the baseline has this value as an intermediate state. */
  isUnfinished(entry: Entry, leaf: Leaf): boolean {
    return this.observed.isIntermediateValue(entry, leaf);
  }

  /** The entries of `ignore` and of `compare` that have matched nothing so far. */
  unusedEntries(): { readonly list: 'ignore' | 'compare'; readonly entry: string }[] {
    const { tables, entries } = this.observed;
    const unused = (list: ComparisonRules) => {
      for (const { name, columns } of tables) {
        list.hasPlace({ kind: 'table', name });
        list.matchesDuplicates(name);
        for (const column of columns) list.hasField({ kind: 'table', name }, column.name);
      }
      for (const entry of entries[0] ?? []) list.hasPlace(entry.place);
      // Such rows appear only after a fault, which this verification may not have injected.
      const namesRows = (entry: string) =>
        tables.some(({ name, columns }) => columns.some((column) => entry.startsWith(`${name}.${column.name}=`)));
      return list.unusedEntries().filter((entry) => !namesRows(entry));
    };
    return (['ignore', 'compare'] as const).flatMap((list) => unused(this[list]).map((entry) => ({ list, entry })));
  }

  private inferPlaceRole(place: Place, table: Table | null): readonly [PlaceRole['kind'], PlaceRole['source']] {
    const { observed, evidence } = this;
    const isCompared = this.compare.hasPlace(place);
    if (!isCompared && this.ignore.hasPlace(place)) return ['ignored', 'user'];
    if (table && !isCompared && isToolTable(table)) return ['tooling', 'library'];
    if (table && !isCompared && evidence.background.hasTable(table)) return ['background', 'observation'];
    const messageTable = table && evidence.messageTables.tables.get(table.name);
    if (messageTable) return [messageTable.kind, messageTable.source];
    if (
      place.kind !== 'stub' &&
      isDeadLetterName(observed.unqualifiedName(place)) &&
      !observed.written.has(placeKey(place))
    )
      return ['dead-letters', 'name'];
    if (table && !isCompared && isRequestLog(table, observed, evidence)) return ['note', 'likeness'];
    if (!table || isCompared || !isToolTableName(observed.unqualifiedName(place)))
      return ['work', isCompared ? 'user' : 'observation'];
    const hasInput = (entry: Entry) =>
      entry.table?.name === table.name && entry.leaves.some((leaf) => observed.knownValues.isFromInput(leaf));
    return observed.entries.flat().some(hasInput) ||
      observed.isUpdated(table) ||
      observed.newRows.get(table.name)?.some(({ isDeleted }) => !isDeleted)
      ? ['work', 'observation']
      : ['tooling', 'name'];
  }
}
