import type { Table } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Entry, fieldKey, isWholeColumn, type Leaf, type Pair, sinkKey } from '../entries.ts';
import type { Fact, ValuePart } from '../facts.ts';
import type { BaselineAnalysis, NewRow } from './baseline-analysis.ts';
import { BaselineCalls } from './baseline-calls.ts';
import { callSignature, inferCallRole, isDelete, pathSignature } from './call-roles.ts';
import { anyValue, ComparisonRules, duplicatesEntry, isCallRule, orderPrefix, valueEntry } from './comparison-rules.ts';
import { holdsDeadLetter } from './dead-letters.ts';
import { inferEntryRole } from './entry-roles.ts';
import { isSentence, isUnseenStatus, valueWithoutFault } from './fault-marks.ts';
import { inferFieldRole } from './field-roles.ts';
import { isInputData } from './input-data.ts';
import { mayBeIdempotencyKey } from './libraries.ts';
import { isDeadLetterName, isEventIdName, isIdName, isPendingText } from './names.ts';
import {
  type DuplicatesRole,
  type FieldRole,
  type IgnoredKind,
  isIgnoredRole,
  type Role,
  type SinkRole,
} from './role.ts';
import { RoleEvidence } from './role-evidence.ts';
import { inferSinkRole } from './sink-roles.ts';
import { UnrelatedRows } from './unrelated-rows.ts';

function getOrCompute<Value>(cache: Map<string, Value>, key: string, compute: () => Value): Value {
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}

/** A rule for a stub or a path covers all of its operations. */
const ruleNames = (entry: Entry): string[] =>
  entry.call ? [callSignature(entry), pathSignature(entry), entry.sink.name] : [entry.sink.name];

/**
 * Assigns each table, topic, stub, field and call a role, which determines how it is compared. Roles are inferred from
 * the baseline, or on first use for anything that appears only after a fault. The comparison uses these roles and never
 * inspects names.
 */
export class Roles {
  private readonly observed: BaselineAnalysis;
  readonly evidence: RoleEvidence;
  readonly unrelatedRows: UnrelatedRows;
  private readonly baselineCalls: BaselineCalls;
  private readonly ignore: ComparisonRules;
  private readonly compare: ComparisonRules;
  private readonly sinkRoles = new Map<string, SinkRole>();
  private readonly fieldRoles = new Map<string, FieldRole>();
  private readonly callRoles = new Map<string, DuplicatesRole>();

  constructor(
    observed: BaselineAnalysis,
    lists: {
      readonly ignore: readonly string[];
      readonly compare: readonly string[];
    },
    clock: () => number,
  ) {
    this.observed = observed;
    this.evidence = new RoleEvidence(observed, clock);
    this.baselineCalls = new BaselineCalls(this.evidence);
    this.ignore = new ComparisonRules(lists.ignore);
    this.compare = new ComparisonRules(lists.compare);
    this.unrelatedRows = new UnrelatedRows(this, this.compare);
  }

  sinkRole(sink: Sink, table: Table | null): SinkRole {
    return getOrCompute(this.sinkRoles, sinkKey(sink), (): SinkRole => {
      const isCompared = this.compare.hasSink(sink);
      if (!isCompared && this.ignore.hasSink(sink)) return { kind: 'ignored', source: 'user', entry: sink.name };
      const { kind, source } = inferSinkRole(sink, table, isCompared, this.evidence);
      return { kind, source, entry: sink.name };
    });
  }

  kindOf(sink: Sink): SinkRole['kind'] {
    if (sink.kind !== 'table') return this.sinkRole(sink, null).kind;
    const table = this.observed.tables.find(({ name }) => name === sink.name);
    if (table) return this.sinkRole(sink, table).kind;
    // The table was created after the baseline, so it has a role only if a comparison has already seen it.
    return this.sinkRoles.get(sinkKey(sink))?.kind ?? 'work';
  }

  /** An ignored inbox, outbox or queue is still one, because `ignore` must not change where faults are injected. */
  tablesWithRole(...kinds: SinkRole['kind'][]): string[] {
    return this.observed.tables.flatMap(({ name }) => {
      const kind = this.kindOf({ kind: 'table', name });
      const isHidden = kind === 'ignored' && !this.evidence.attemptLogs.tables.includes(name);
      const hiddenKind = isHidden ? this.evidence.messageTables.tables.get(name)?.kind : null;
      return kinds.some((wanted) => wanted === kind || wanted === hiddenKind) ? name : [];
    });
  }

  /** Whether each input deletes the rows that it inserts. A row that holds an amount or awaits a relay is not scratch. */
  holdsScratchRows(name: string): boolean {
    const { newRows, entries, observations } = this.observed;
    const sink = { kind: 'table', name } as const;
    const kind = this.kindOf(sink);
    const awaitsRelay = kind === 'unsent-outbox' || (kind === 'outbox' && observations.polled.includes(name));
    if (awaitsRelay || this.compare.hasSink(sink) || entries.flat().some(({ table }) => table?.name === name))
      return false;
    return (
      newRows
        .get(name)
        ?.every(({ isDeleted, last }) => isDeleted && !this.evidence.messageTables.hasAmountColumn(last)) ?? false
    );
  }

  /** Returns the tables that are known or likely to hold no business data. */
  bookkeepingTables(): string[] {
    const ignoredTables = this.tablesWithRole('ignored', 'tooling', 'background', 'note', 'attempts');
    const isBookkeeping = (name: string) =>
      ignoredTables.includes(name) || this.holdsOnlyMessages({ kind: 'table', name }) || this.holdsScratchRows(name);
    return this.observed.tables.map(({ name }) => name).filter(isBookkeeping);
  }

  /** Returns a sort key for tables: first those with input data in plain columns, and the bookkeeping last. */
  createTableRanking(): (table: string) => number {
    const { tables, newRows } = this.observed;
    const bookkeeping = this.bookkeepingTables();
    const hasData = ({ last }: NewRow) =>
      last.leaves.some(
        (leaf) => isWholeColumn(leaf) && !isIdName(leaf.name) && isInputData(this.observed.knownValues, leaf),
      );
    const businessTables = tables.filter(
      (table) => this.observed.isUpdated(table) || newRows.get(table.name)?.some(hasData),
    );
    return (table) => (bookkeeping.includes(table) ? 2 : Number(!businessTables.some(({ name }) => name === table)));
  }

  /** Returns each pair of an outbox and a topic or stub that its rows are sent to. */
  outboxTargets(): { outbox: string; to: string }[] {
    const { tables } = this.evidence.messageTables;
    return this.tablesWithRole('outbox').flatMap(
      (outbox) => tables.get(outbox)?.targets.map((to) => ({ outbox, to })) ?? [],
    );
  }

  /** Whether the sink is an inbox or outbox that holds no business data. */
  holdsOnlyMessages({ kind, name }: Sink): boolean {
    return kind === 'table' && (this.evidence.messageTables.tables.get(name)?.holdsOnlyMessages ?? false);
  }

  fieldRole(entry: Entry, leaf: Leaf): FieldRole {
    return getOrCompute(this.fieldRoles, fieldKey(entry, leaf), (): FieldRole => {
      const { sink } = entry;
      const listEntry = `${sink.name}.${leaf.field}`;
      const isCompared = this.compare.hasLeaf(sink, leaf);
      if (!isCompared && this.ignore.hasLeaf(sink, leaf)) return { entry: listEntry, kind: 'ignored', source: 'user' };
      const { kind, source } = inferFieldRole(entry, leaf, this.evidence);
      const isLenient = isIgnoredRole({ entry: listEntry, kind, source }) || kind === 'stamp' || kind === 'number-id';
      return isCompared && isLenient
        ? { entry: listEntry, kind: 'work', source: 'user' }
        : { entry: listEntry, kind, source };
    });
  }

  /**
   * If the value looks like a failure count or an error message, returns its role and the fault-free value that it
   * replaced.
   */
  faultMarkRole(entry: Entry, leaf: Leaf): (Role<'bookkeeping'> & { readonly baselineValue: Leaf }) | null {
    const { sink } = entry;
    const baselineValue = valueWithoutFault(entry, leaf, this.observed);
    if (baselineValue === null || this.compare.hasLeaf(sink, leaf) || this.compare.matchesValue(entry)) return null;
    return { kind: 'bookkeeping', source: 'likeness', entry: `${sink.name}.${leaf.field}`, baselineValue };
  }

  /**
   * The role of a row with an error text, or with a status that the baseline never reaches. Apply it only to an extra
   * row, because the row may be the business row itself.
   */
  failedRowRole(entry: Entry): Role<'note'> | null {
    const error = entry.leaves.find((leaf) => isSentence(leaf) && this.faultMarkRole(entry, leaf));
    const status = entry.table && entry.leaves.find((leaf) => isUnseenStatus(entry, leaf, this.observed));
    const mark = error ? { ...error, text: anyValue } : status;
    if (!mark || this.compare.hasSink(entry.sink) || this.compare.matchesValue(entry)) return null;
    return { kind: 'note', source: 'likeness', entry: valueEntry(entry.sink, mark) };
  }

  /**
   * The role of another copy of a dead letter that the baseline has. Each delivery of an invalid input leaves one,
   * possibly with a new id or offset.
   */
  repeatedRejectionRole(sink: Sink): DuplicatesRole | null {
    const { name } = sink;
    if (!this.evidence.rejectedInputs.hasSink(sink)) return null;
    if (this.compare.hasSink(sink) || this.compare.matchesDuplicates(name, name)) return null;
    const source = this.ignore.matchesDuplicates(name, name) ? 'user' : 'likeness';
    return { kind: 'once', source, entry: duplicatesEntry(name) };
  }

  /** The role of a Protobuf field with key-value pairs. Null if the user or the schema says that their order matters. */
  mapRole(sink: Sink, pair: Pair): Role<'map'> | null {
    const entry = `${orderPrefix}${sink.name}.${pair.field}`;
    const isCompared = this.compare.hasOrder(sink, pair);
    const isIgnored = this.ignore.hasOrder(sink, pair);
    if (pair.isMap) return { kind: 'map', source: 'schema', entry };
    if (isCompared || (pair.isMap === false && !isIgnored)) return null;
    return { kind: 'map', source: isIgnored ? 'user' : 'likeness', entry };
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
    const { sink, table } = entry;
    const { observed, evidence } = this;
    if (this.compare.hasSink(sink) || this.compare.matchesValue(entry)) return null;
    if (this.ignore.matchesValue(entry)) return { kind: 'ignored', source: 'user', entry: sink.name };
    if (entry.call) return this.callRole(entry);
    if (observed.entries.length === 0 || this.sinkRole(sink, table).kind === 'dead-letters') return null;
    if (evidence.rejectedInputs.hasSink(sink)) return null;
    return inferEntryRole(entry, evidence);
  }

  /** A call that only a fault brings about may be an alert or a refund, or may be damage. */
  private callRole(entry: Entry): Role<IgnoredKind> | null {
    const signature = callSignature(entry);
    if (this.compare.hasEntry(signature, pathSignature(entry))) return null;
    if (this.ignore.hasEntry(signature, pathSignature(entry)))
      return { kind: 'ignored', source: 'user', entry: signature };
    if (!this.baselineCalls.isOfNewKind(entry)) return null;
    const changesNothing = ['read', 'login'].includes(this.inferredCallRole(entry).kind);
    // A DELETE is judged together with the other calls to its URL.
    return changesNothing || isDelete(entry) ? null : { kind: 'new-call', source: 'likeness', entry: signature };
  }

  /** The role of a call that the expected state lacks, if the service also makes it when it starts. */
  startupCallRole(entry: Entry): Role<'background'> | null {
    const source = entry.call && this.baselineCalls.matchStartupCall(entry);
    if (!source) return null;
    const signature = callSignature(entry);
    const isCounted = this.compare.matchesDuplicates(...ruleNames(entry)) || this.compare.hasSink(entry.sink);
    return isCounted ? null : { kind: 'background', source, entry: duplicatesEntry(signature) };
  }

  private inferredCallRole(entry: Entry): DuplicatesRole {
    const signature = callSignature(entry);
    const key = JSON.stringify([signature, entry.leaves.map(({ field }) => field)]);
    return getOrCompute(this.callRoles, key, () => ({
      ...inferCallRole(entry, this.evidence),
      entry: duplicatesEntry(signature),
    }));
  }

  /** How duplicates of this entry count. The role has no effect on an entry without duplicates. */
  duplicatesRole({ entry, cells }: Fact): DuplicatesRole {
    const { sink, table } = entry;
    const name = entry.call ? callSignature(entry) : sink.name;
    const role = (kind: DuplicatesRole['kind'], source: Role['source']) => ({
      kind,
      source,
      entry: duplicatesEntry(name),
    });
    if (this.compare.matchesDuplicates(...ruleNames(entry))) return role('each', 'user');
    if (this.ignore.matchesDuplicates(...ruleNames(entry))) return role('once', 'user');
    if (entry.call) return this.inferredCallRole(entry);
    const fieldKinds = cells.map(({ leaf }) => this.fieldRole(entry, leaf).kind);
    if (!table) {
      // Without an id, a consumer cannot distinguish a duplicate from a new event.
      const hasId = cells.some(
        ({ leaf, parts }) => parts.some(({ id }) => id) || (leaf.field !== 'key' && isIdName(leaf.name)),
      );
      const hasIdRole = fieldKinds.includes('message-id') || fieldKinds.includes('row-key');
      return role('once', hasId || hasIdRole ? 'observation' : 'likeness');
    }
    const { kind, source } = this.sinkRole(sink, table);
    // An inbox with one row per offset gets a second row for an allowed duplicate. Duplicated work would show in the
    // other tables.
    const hasOffset = () =>
      entry.leaves.some((leaf) => this.splitValue(entry, leaf).some((part) => part.kind === 'offset'));
    if (kind === 'inbox' && hasOffset()) return role('once', source);
    // An inbox without a unique key is a log of deliveries, unless its rows are also the business data.
    if (kind === 'inbox' && this.holdsOnlyMessages(sink)) return role('once', 'likeness');
    // A service may answer a duplicate by putting the same event, with the same id, into its outbox again.
    const isEventId = ({ leaf }: Fact['cells'][number]) => !leaf.column?.isKey && isEventIdName(leaf.name);
    if (kind !== 'outbox' || !this.evidence.messageTables.tables.get(sink.name)?.holdsOnlyMessages)
      return role('each', 'observation');
    if (cells.some(({ leaf }, index) => fieldKinds[index] === 'message-id' && !leaf.column?.isKey))
      return role('once', 'observation');
    return cells.some(isEventId) ? role('once', 'name') : role('each', 'observation');
  }

  /** Whether a field is named like an id. */
  mayHoldId(name: string): boolean {
    return isIdName(name);
  }

  /** Returns the idempotency keys that the called service uses to deduplicate the call. */
  idempotencyKeys({ leaves }: Entry): string[] {
    return leaves.flatMap(({ name, text }) => (text && mayBeIdempotencyKey(name) ? text : []));
  }

  /** Whether the service deletes the rows of this outbox only after it has marked them as sent. */
  isCleanedUp(table: string): boolean {
    const messageTable = this.evidence.messageTables.tables.get(table);
    const isKeptUntilMarked = ({ isDeleted, first, last }: NonNullable<typeof messageTable>['rows'][number]) =>
      !isDeleted || JSON.stringify(first.item) !== JSON.stringify(last.item);
    const keepsRowsWhenIdle = this.observed.entries.flat().some((entry) => entry.table?.name === table);
    return (
      messageTable?.kind === 'outbox' &&
      messageTable.holdsOnlyMessages &&
      keepsRowsWhenIdle &&
      messageTable.rows.every(isKeptUntilMarked)
    );
  }

  /**
   * Whether the entry holds a message that the service gave up on. `isWaiting` means that its row is not marked as
   * done.
   */
  isDeadLettered(entry: Entry, { isWaiting }: { isWaiting: boolean }): boolean {
    return holdsDeadLetter(entry, isWaiting, this.evidence, {
      sinkKind: this.sinkRole(entry.sink, entry.table).kind,
      entryKind: () => this.entryRole(entry)?.kind,
      fieldKind: (leaf) => this.fieldRole(entry, leaf).kind,
    });
  }

  /** Unlike the role `dead-letters`, this also applies to a sink that the baseline writes. */
  mayHoldDeadLetters(sink: Sink): boolean {
    return isDeadLetterName(this.observed.unqualifiedName(sink));
  }

  isComparedByUser(sink: Sink): boolean {
    return this.compare.hasSink(sink);
  }

  /** Whether the baseline has this value as an intermediate state. */
  isUnfinished(entry: Entry, leaf: Leaf): boolean {
    return this.observed.isIntermediateValue(entry, leaf);
  }

  /** Whether the name of a status says that it waits for an outcome. */
  isPendingStatus(status: string): boolean {
    return isPendingText(status);
  }

  /** The entries of `ignore` and of `compare` that have matched nothing so far. */
  unusedEntries(): { readonly list: 'ignore' | 'compare'; readonly entry: string }[] {
    const { tables, entries } = this.observed;
    const findUnused = (list: ComparisonRules) => {
      // A lookup marks the entries that it matches as used.
      for (const { name, columns } of tables) {
        list.hasSink({ kind: 'table', name });
        list.matchesDuplicates(name);
        for (const column of columns) list.hasField({ kind: 'table', name }, column.name);
      }
      for (const entry of entries[0] ?? []) list.hasSink(entry.sink);
      // Such rows and calls appear only after a fault, which this verification may not have injected.
      const isValueRule = (entry: string) =>
        tables.some(({ name, columns }) => columns.some((column) => entry.startsWith(`${name}.${column.name}=`)));
      return list.unusedEntries().filter((entry) => !isValueRule(entry) && !isCallRule(entry));
    };
    return (['ignore', 'compare'] as const).flatMap((list) => findUnused(this[list]).map((entry) => ({ list, entry })));
  }
}
