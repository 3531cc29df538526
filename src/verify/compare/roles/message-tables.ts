// Detects inboxes, outboxes and queue tables from their contents and from how the service uses them.

import type { Table } from '../../model/state.ts';
import type { Entry, Leaf } from '../entries.ts';
import { isWholeColumn } from '../entries.ts';
import { isTrivialValue } from '../known-values.ts';
import { isSameEncodedField } from '../schema-fields.ts';
import type { BaselineAnalysis, NewRow } from './baseline-analysis.ts';
import { allRowsWrapSentMessages, groupByColumn, isDocument } from './documents.ts';
import type { GeneratedValues } from './generated.ts';
import { isInputLink, type MessageIndex, payloadLeaves } from './messages.ts';
import { isDeadLetterName, isOutboxName } from './names.ts';
import type { RoleSource } from './role.ts';

export interface MessageTable {
  readonly kind: 'inbox' | 'outbox' | 'queue' | 'unsent-outbox';
  readonly source: RoleSource;
  readonly rows: readonly NewRow[];
  /**
   * Whether the table holds only messages. A table of orders with a `published` flag is both an outbox and business
   * data.
   */
  readonly holdsOnlyMessages: boolean;
  /** The topics and stubs that the table's messages are sent to. */
  readonly targets: readonly string[];
}

/** A column that stores a sent message, or a part of it. */
interface Payload {
  readonly message: Entry;
  readonly size: number;
  readonly hasAllFields: boolean;
  readonly hasAllInputFields: boolean;
}

export class MessageTables {
  private readonly observed: BaselineAnalysis;
  private readonly generated: GeneratedValues;
  private readonly messages: MessageIndex;
  readonly tables = new Map<string, MessageTable>();

  constructor(observed: BaselineAnalysis, generated: GeneratedValues, messages: MessageIndex) {
    this.observed = observed;
    this.generated = generated;
    this.messages = messages;
    const candidates = observed.tables.flatMap((table) => {
      const rows = observed.newRows.get(table.name) ?? [];
      return rows.length > 0 ? [{ table, rows }] : [];
    });
    const payloadsByTable = candidates.map(({ rows }) => rows.map(({ last }) => this.payloadsIn(last)));
    // An order may store the same list of items as its event. So the column with the largest part of the event is the
    // payload.
    const largestSizes = new Map<Entry, number>();
    for (const { message, size } of payloadsByTable.flat(2))
      largestSizes.set(message, Math.max(size, largestSizes.get(message) ?? 0));
    for (const [index, { table, rows }] of candidates.entries()) {
      const payloads = payloadsByTable[index]?.map((matches) =>
        matches.find(({ message, size }) => size === largestSizes.get(message)),
      );
      if (this.holdsDeadLetters(table, rows)) continue;
      const detected =
        this.detectOutbox(table, rows, payloads ?? [], largestSizes) ?? this.detectOtherKind(table, rows, largestSizes);
      const targets = [...new Set(payloads?.flatMap((payload) => payload?.message.sink.name ?? []))];
      if (detected) this.tables.set(table.name, { ...detected, rows, targets });
    }
  }

  /** Returns the topics and stubs whose messages no table stores. Empty if some outbox row has an unknown target. */
  findDirectTargets(): string[] {
    const sendingTables = [...this.tables.values()].filter(({ kind }) => kind !== 'inbox');
    const payloads = sendingTables.flatMap(({ rows }) => rows.map(({ last }) => this.payloadsIn(last)));
    if (payloads.some(({ length }) => length === 0)) return [];
    const targets = new Set(payloads.flat().map(({ message }) => message.sink.name));
    return [...new Set(this.messages.sent.map(({ sink }) => sink.name))].filter((name) => !targets.has(name));
  }

  /** Returns the outboxes with rows that were never published, not even from inside an envelope. */
  findUnpublished(): string[] {
    const isUnpublished = ({ kind, rows }: MessageTable) =>
      kind === 'unsent-outbox' && !allRowsWrapSentMessages(rows, this.messages);
    return [...this.tables].flatMap(([name, table]) => (isUnpublished(table) ? name : []));
  }

  /** A dead letter holds the input, as an inbox row does, and so may a call that preceded it. But nothing reads it. */
  private holdsDeadLetters({ name }: Table, rows: readonly NewRow[]): boolean {
    const { observed } = this;
    const isRead = observed.observations.polled.includes(name) || rows.some((row) => row.isMarked);
    return !isRead && isDeadLetterName(observed.unqualifiedName({ kind: 'table', name }));
  }

  /**
   * Finds the sent messages whose payload is stored in one column of the row. A relay may wrap the payload in an
   * envelope.
   */
  private payloadsIn(row: Entry): Payload[] {
    const { messages } = this;
    const rowLinks = messages.entryLinks(row);
    return messages.findRelatedMessages(row).flatMap((message) => {
      const content = payloadLeaves(message);
      const texts = new Set(message.leaves.map(({ text }) => text));
      // A row may hold Protobuf without the registry's header, where an enum or a double looks different.
      const plainContent = content.filter(({ encoding }) => encoding?.wireText === undefined);
      const isSent = (leaf: Leaf) =>
        leaf.text === null || texts.has(leaf.text) || content.some((field) => isSameEncodedField(field, leaf));
      const inputLinks = [...messages.entryLinks(message, plainContent)].filter(isInputLink);
      if (!inputLinks.every((link) => rowLinks.has(link))) return [];
      // A payload that is a plain string, not a document, is stored as it is in a column other than the key.
      const isPlainPayload = ([leaf]: readonly Leaf[]) =>
        !leaf?.column?.isKey && !content[0]?.field.includes('.') && content[0]?.text === leaf?.text;
      return groupByColumn(row).flatMap((column) => {
        const links = messages.entryLinks(row, column);
        const hasAllFields = column.length >= content.length;
        const isPayload =
          (isDocument(column) || isPlainPayload(column)) && (links.size > 0 || hasAllFields) && column.every(isSent);
        if (!isPayload || column.every(({ text }) => isTrivialValue(text))) return [];
        return {
          message,
          size: column.length,
          hasAllFields,
          hasAllInputFields: inputLinks.every((link) => links.has(link)),
        };
      });
    });
  }

  /**
   * Detects an outbox, or returns null if the table is not one. `storedPayloadSizes` has the messages that some row already
   * stores as its payload.
   */
  private detectOutbox(
    table: Table,
    rows: readonly NewRow[],
    payloads: readonly (Payload | undefined)[],
    storedPayloadSizes: ReadonlyMap<Entry, number>,
  ) {
    const { observed, messages } = this;
    const isPolled = observed.observations.polled.includes(table.name);
    const isMarked = rows.some((row) => row.isMarked);
    // A row may store its message in separate columns, or only refer to it. In both cases, all of the row's input
    // values occur in the message.
    const isInMessage = ({ last }: NewRow) =>
      messages.findRelatedMessages(last).some((message) => {
        const rowLinks = [...messages.entryLinks(last)];
        const messageLinks = messages.entryLinks(message);
        return (
          !storedPayloadSizes.has(message) &&
          rowLinks.some((link) => messageLinks.has(link)) &&
          rowLinks.filter(isInputLink).every((link) => messageLinks.has(link))
        );
      });
    const storesWholePayload = payloads.some(
      (payload) => payload?.hasAllFields || (payload?.hasAllInputFields && (isPolled || isMarked)),
    );
    const isRelayed = isPolled && isMarked && !observed.isUpdated(table);
    const isRowSent = (row: NewRow, index: number) => payloads[index] !== undefined || isInMessage(row);
    const areAllRowsSent = rows.every(isRowSent);
    const isInsertedWithWork = rows.every(({ insertedWith }) =>
      insertedWith.some((name) => !this.looksLikeInbox(name)),
    );

    if (storesWholePayload || (isRelayed && rows.some(isRowSent))) {
      const holdsOnlyMessages = storesWholePayload
        ? rows.every(({ last }) => !this.hasAmountColumn(last)) || (isRelayed && isInsertedWithWork)
        : isInsertedWithWork;
      return { kind: areAllRowsSent ? 'outbox' : 'unsent-outbox', source: 'observation', holdsOnlyMessages } as const;
    }

    // A relay that stores its position elsewhere marks no rows, either in this table or in a joined table.
    const isQueue = (name: string) =>
      observed.observations.polled.includes(name) && observed.newRows.get(name)?.some((row) => row.isMarked);
    const isJoined = rows.some(({ insertedWith }) => insertedWith.some(isQueue));
    const isReadWithoutMarking = isPolled && !isMarked && !isJoined && isInsertedWithWork && !observed.isUpdated(table);
    if (!isReadWithoutMarking && !this.isNamedOutbox(table)) return null;
    const pointsToSentRows = isRelayed && rows.every((row) => this.referencesSentRow(row, storedPayloadSizes));
    if (!areAllRowsSent && !pointsToSentRows) return null;
    return { kind: 'outbox', source: isReadWithoutMarking ? 'likeness' : 'name', holdsOnlyMessages: false } as const;
  }

  /** Whether the row refers to another row of the same commit, and that row shares a value with a sent message. */
  private referencesSentRow({ last, insertedWith }: NewRow, storedPayloadSizes: ReadonlyMap<Entry, number>): boolean {
    const { messages, observed } = this;
    const shareLink = (one: Entry, other: Entry) =>
      [...messages.entryLinks(one)].some((link) => messages.entryLinks(other).has(link));
    const referencedRows = insertedWith.flatMap(
      (name) => observed.newRows.get(name)?.find((row) => shareLink(last, row.last)) ?? [],
    );
    return referencedRows.some((row) =>
      messages.findRelatedMessages(row.last).some((sent) => !storedPayloadSizes.has(sent) && shareLink(row.last, sent)),
    );
  }

  private detectOtherKind(
    table: Table,
    rows: readonly NewRow[],
    storedPayloadSizes: ReadonlyMap<Entry, number>,
  ): Omit<MessageTable, 'rows' | 'targets'> | null {
    const { observed, messages } = this;
    const inboxSource = this.isNamedOutbox(table) ? null : this.detectInbox(table, rows);
    if (inboxSource !== 'observation' && this.isRelayedInPart(table, rows, storedPayloadSizes))
      return { kind: 'outbox', source: 'likeness', holdsOnlyMessages: false };
    if (this.isNamedOutbox(table)) return { kind: 'unsent-outbox', source: 'name', holdsOnlyMessages: false };
    if (inboxSource === 'observation') return { kind: 'inbox', source: inboxSource, holdsOnlyMessages: true };
    const isPolled = observed.observations.polled.includes(table.name);
    const isMarked = rows.some((row) => row.isMarked);
    const hasDocuments = rows.every(({ last }) => groupByColumn(last).some(isDocument));
    if (messages.sent.length === 0 && hasDocuments && isPolled && !this.isFollowedByWork(table))
      return { kind: 'unsent-outbox', source: 'likeness', holdsOnlyMessages: false };
    if (inboxSource) return { kind: 'inbox', source: inboxSource, holdsOnlyMessages: false };
    return isPolled && isMarked ? { kind: 'queue', source: 'likeness', holdsOnlyMessages: false } : null;
  }

  /**
   * Recognizes a relay whose events carry too little of their rows to be matched by content. It polls the table, and
   * for each row produces an event with one of the row's values and then marks the row.
   */
  private isRelayedInPart(
    table: Table,
    rows: readonly NewRow[],
    storedPayloadSizes: ReadonlyMap<Entry, number>,
  ): boolean {
    const { observed, messages } = this;
    if (!observed.observations.polled.includes(table.name) || observed.isUpdated(table)) return false;
    const events = messages.sent.filter((entry) => entry.sink.kind === 'topic' && !storedPayloadSizes.has(entry));
    const values = new Set(events.flatMap(({ leaves }) => leaves.map(({ text }) => text)));
    const isSent = ({ first }: NewRow) => first.leaves.some(({ text }) => text !== null && values.has(text));
    return events.length >= rows.length && rows.every((row) => row.isMarkedAfterProduce && isSent(row));
  }

  /** Whether a separate commit writes another table, as the worker of a queue does. */
  private isFollowedByWork({ name }: Table): boolean {
    const insertsIntoTable = (commit: BaselineAnalysis['observations']['commits'][number]) =>
      commit.some(({ table, kind }) => table === name && kind === 'insert');
    return this.observed.observations.commits.some(
      (commit) => !insertsIntoTable(commit) && commit.some(({ table }) => table !== name),
    );
  }

  private looksLikeInbox(name: string): boolean {
    const table = this.observed.tables.find((candidate) => candidate.name === name);
    const rows = this.observed.newRows.get(name);
    return table !== undefined && rows !== undefined && this.detectInbox(table, rows) === 'observation';
  }

  /**
   * Returns the source of the inbox role, or null if the table is not an inbox. An inbox stores a message's id, offset
   * or whole payload, while the business data is written elsewhere.
   */
  private detectInbox(table: Table, rows: readonly NewRow[]): RoleSource | null {
    const { messages, observed } = this;
    if (observed.isUpdated(table) || !rows.every(({ last }) => messages.hasWorkElsewhere(last))) return null;
    const sources = rows.map(({ first }) => this.detectInboxRow(first, rows.length));
    if (sources.includes(null)) return null;
    return sources.includes('likeness') ? 'likeness' : 'observation';
  }

  private detectInboxRow(row: Entry, rowCount: number): RoleSource | null {
    const { messages } = this;
    const documents = groupByColumn(row).filter(isDocument);
    if (documents.some((document) => messages.containsWholeMessage(document)))
      return this.hasAmountColumn(row) ? null : 'observation';

    // An offset in a single row may be the stored position of a partition instead.
    const isOffset = (leaf: Leaf) =>
      (leaf.column?.isKey || rowCount > 1) &&
      this.generated.splitValue(row, leaf).some(({ kind }) => kind === 'offset');
    const isId = (leaf: Leaf) =>
      messages.isInputId(leaf) || messages.leafLinks(row, leaf).some((link) => messages.isReceivedId(row, link));
    const ids = row.leaves.filter((leaf) => isOffset(leaf) || isId(leaf));
    const isReceived = (link: string) => isInputLink(link) || messages.findSourceRecord(row, link) !== undefined;
    const receivedValues = row.leaves.filter(
      (leaf) => !ids.includes(leaf) && messages.leafLinks(row, leaf).some(isReceived),
    );
    const onlyValue = receivedValues.length === 1 ? receivedValues[0] : undefined;

    if (ids.length === 0) {
      // If the input has no id, a key that is unique to each input and is used nowhere else serves to detect
      // duplicates.
      if (!onlyValue?.column?.isKey) return null;
      return messages.isOnlyId(onlyValue) && !this.isInOtherTable(row, onlyValue) ? 'observation' : 'likeness';
    }
    if (receivedValues.length === 0) return ids.some((id) => this.mayBeEntityId(row, id)) ? 'likeness' : 'observation';
    if (documents.length > 0 && !this.hasAmountColumn(row)) return 'likeness';
    return onlyValue && onlyValue.type !== 'number' ? 'likeness' : null;
  }

  /** If the message calls it just `id` and another table has it too, it may identify an order and not the message. */
  private mayBeEntityId(row: Entry, leaf: Leaf): boolean {
    const { messages } = this;
    const isBareId =
      (messages.isInputId(leaf) && messages.hasBareId(leaf.text)) ||
      messages.leafLinks(row, leaf).some((link) => messages.isReceivedAsBareId(row, link));
    return isBareId && this.isInOtherTable(row, leaf);
  }

  private isInOtherTable({ sink }: Entry, { text }: Leaf): boolean {
    const hasValue = ({ last }: NewRow) => last.leaves.some((leaf) => leaf.text === text && isWholeColumn(leaf));
    const isOtherTableInDatabase = (name: string) =>
      name !== sink.name && this.messages.consumed.areInOneDatabase(name, sink.name);
    return [...this.observed.newRows].some(([name, rows]) => isOtherTableInDatabase(name) && rows.some(hasValue));
  }

  private isNamedOutbox({ name }: Table): boolean {
    return isOutboxName(this.observed.unqualifiedName({ kind: 'table', name }));
  }

  /** Whether the row has a number from the input in a separate column that is neither a key nor an id. */
  hasAmountColumn(row: Entry): boolean {
    return row.leaves.some(
      (leaf) =>
        leaf.type === 'number' &&
        leaf.field === leaf.column?.name &&
        !leaf.column.isKey &&
        !this.messages.isInputId(leaf) &&
        this.messages.leafLinks(row, leaf).some(isInputLink),
    );
  }
}
