import { addTo } from '../../../common/base/groups.ts';
import { type Entry, isData, isInArray, type Leaf, sinkKey } from '../entries.ts';
import { cellIds } from '../facts.ts';
import { type InputMessage, isTrivialValue } from '../known-values.ts';
import { isSameEncodedField } from '../schema-fields.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';
import { ConsumedRecords } from './consumed-records.ts';
import type { GeneratedValues } from './generated.ts';
import { isBareIdName, isEventIdName } from './names.ts';

/** The leaves of a record's value, or of a call's body and query. */
export const payloadLeaves = ({ leaves }: Entry): Leaf[] =>
  leaves.filter((leaf) => /^(value|body|query)\b/.test(leaf.field) && isData(leaf));

/** The maximum number of messages compared with one row, which keeps a large baseline fast. */
const MAX_CANDIDATES = 50;

/** The messages of the first baseline run, and the values that link them to rows. */
export class MessageIndex {
  private readonly observed: BaselineAnalysis;
  private readonly generated: GeneratedValues;
  /** The records that the service produced and the calls that it made. */
  readonly sent: readonly Entry[];
  readonly consumed: ConsumedRecords;
  /** The input, and the records that the service sends to itself. */
  private readonly received: readonly (readonly Leaf[])[];
  private readonly sentByValue = new Map<string, Entry[]>();
  /** The ids that uniquely identify input messages. */
  private readonly inputIds: ReadonlySet<string>;
  private readonly links = new WeakMap<Leaf, string[]>();

  constructor(observed: BaselineAnalysis, generated: GeneratedValues) {
    this.observed = observed;
    this.generated = generated;
    const { knownValues, entries, observations } = observed;
    this.sent = (entries[0] ?? []).filter(({ table }) => table === null);
    this.consumed = new ConsumedRecords(observed, this.sent);
    const consumedByService = this.sent.filter(
      ({ sink }) => sink.kind === 'topic' && observations.readTopics.includes(sink.name),
    );
    this.received = [...knownValues.messages.map(({ content }) => content), ...consumedByService.map(payloadLeaves)];
    for (const entry of this.sent) for (const value of this.entryLinks(entry)) addTo(this.sentByValue, value, entry);
    const ids = knownValues.messages.flatMap((message) => (message.isRepeat ? [] : (findMessageId(message) ?? [])));
    const occurrences = Map.groupBy(ids, (id) => id);
    this.inputIds = new Set(ids.filter((id) => occurrences.get(id)?.length === 1));
  }

  /** Returns the generated ids in a leaf, or its text if it comes from the input. */
  leafLinks(entry: Entry, leaf: Leaf): string[] {
    let links = this.links.get(leaf);
    if (links === undefined) {
      const ids = cellIds({ parts: this.generated.splitValue(entry, leaf) });
      const isFromInput = !isTrivialValue(leaf.text) && this.observed.knownValues.isFromInput(leaf);
      links = ids.length > 0 || !isFromInput ? ids : [inputLink(leaf.text ?? '')];
      this.links.set(leaf, links);
    }
    return links;
  }

  entryLinks(entry: Entry, leaves: readonly Leaf[] = entry.leaves): Set<string> {
    return new Set(leaves.flatMap((leaf) => this.leafLinks(entry, leaf)));
  }

  /** Whether the value is the id of an input. A small number may be an amount, so its field must also look like an id. */
  isInputId({ text, name, column }: Leaf): boolean {
    if (text === null || !this.inputIds.has(text)) return false;
    const isSmallNumber = /^\d{1,3}$/.test(text);
    if (!isSmallNumber) return true;
    return column?.isKey ? column.sequence === null : isEventIdName(name) || isBareIdName(name);
  }

  /**
   * Whether the value can serve as an input's id: only that input has it, the input has no other id, and no sent
   * message has it.
   */
  isOnlyId({ text }: Leaf): boolean {
    const inputsWithValue = this.observed.knownValues.messages.filter(
      (message) => !message.isRepeat && scalarLeaves(message).some((leaf) => leaf.text === text),
    );
    const isKeyOfRecord = inputsWithValue.some(({ envelope }) =>
      envelope.some((leaf) => leaf.name === 'key' && leaf.text === text),
    );
    return (
      inputsWithValue.length === 1 &&
      inputsWithValue.every((owner) => findMessageId(owner) === null) &&
      !isKeyOfRecord &&
      !this.sentByValue.has(inputLink(text ?? ''))
    );
  }

  /** Whether the value never appears in an input's event id field. A field called just `id` may be an order id. */
  hasBareId(text: string | null): boolean {
    return !this.observed.knownValues.messages.some((message) =>
      scalarLeaves(message).some((leaf) => leaf.text === text && isEventIdName(leaf.name)),
    );
  }

  /** Returns the sent messages that share a value with the row and may originate from it, rarest shared value first. */
  findRelatedMessages(row: Entry): Entry[] {
    const fetchedRecords = this.consumed.fetchedBefore(row);
    const withoutFetched = (sent: readonly Entry[] = []) =>
      fetchedRecords.size > 0 ? sent.filter((entry) => !fetchedRecords.has(entry)) : sent;
    const groups = [...this.entryLinks(row)].map((value) => withoutFetched(this.sentByValue.get(value)));
    const rarestFirst = groups
      .sort((one, other) => one.length - other.length)
      .flatMap((group) => group.slice(0, MAX_CANDIDATES));
    const candidates = rarestFirst.length > 0 ? rarestFirst : withoutFetched(this.sent);
    return [...new Set(candidates)].slice(0, MAX_CANDIDATES);
  }

  /** Finds the consumed record from which the row got this generated id. Applies only with several databases. */
  findSourceRecord(row: Entry, link: string): Entry | undefined {
    const fetchedRecords = this.consumed.fetchedBefore(row);
    return isInputLink(link) ? undefined : this.sentByValue.get(link)?.find((entry) => fetchedRecords.has(entry));
  }

  /** Whether the id came from a record that names it just `id`, so that it may identify an entity such as an order. */
  isReceivedAsBareId(row: Entry, link: string): boolean {
    const leaf = findRecordIdLeaf(this.findSourceRecord(row, link));
    return leaf !== undefined && !isEventIdName(leaf.name);
  }

  /**
   * Whether the service consumes one of its own records with this generated id. With several databases, it must be that
   * record's message id.
   */
  isReceivedId(row: Entry, link: string): boolean {
    if (this.consumed.hasSeveralDatabases) {
      const record = this.findSourceRecord(row, link);
      const leaf = findRecordIdLeaf(record);
      return record !== undefined && leaf !== undefined && this.leafLinks(record, leaf).includes(link);
    }
    const isRead = ({ sink }: Entry) =>
      sink.kind === 'topic' && this.observed.observations.readTopics.includes(sink.name);
    return !isInputLink(link) && (this.sentByValue.get(link)?.some(isRead) ?? false);
  }

  /**
   * Whether the leaves hold a whole received message, or with `includeSent` any message. Generated values may differ.
   */
  containsWholeMessage(leaves: readonly Leaf[], { includeSent = false } = {}): boolean {
    const sent = includeSent ? this.sent.slice(0, MAX_CANDIDATES).map(payloadLeaves) : [];
    return this.containsOneOf(leaves, [...this.received, ...sent]);
  }

  /** Whether the leaves hold the whole content of one of these messages. */
  containsOneOf(leaves: readonly Leaf[], contents: readonly (readonly Leaf[])[]): boolean {
    const { knownValues } = this.observed;
    const names = new Set(leaves.map(({ name }) => name));
    const texts = new Set(leaves.map(({ text }) => text));
    const isContained = (leaf: Leaf) =>
      leaf.name === '' || leaf.field === 'value'
        ? texts.has(leaf.text)
        : names.has(leaf.name) && (!knownValues.isFromInput(leaf) || texts.has(leaf.text));
    const isStored = (leaf: Leaf) =>
      isContained(leaf) || leaves.some((other) => isSameEncodedField(leaf, other) || isSameEncodedField(other, leaf));
    return contents.some((content) => content.some(({ text }) => text !== null) && content.every(isStored));
  }

  /**
   * Whether the input also changes another table, topic or stub. The row's source topics and tables in other databases
   * do not count.
   */
  hasWorkElsewhere(row: Entry): boolean {
    const { consumed, observed } = this;
    const otherDatabaseTables = observed.tables.filter(({ name }) => !consumed.areInOneDatabase(name, row.sink.name));
    // Use the first row: a later one may share a value with a message that the table's own service sent earlier.
    const first = observed.newRows.get(row.sink.name)?.[0]?.first ?? row;
    const links = [...this.entryLinks(first)];
    const sources = [...consumed.fetchedBefore(first)].filter((entry) =>
      links.some((link) => this.entryLinks(entry).has(link)),
    );
    const excludedSinks = [
      row.sink,
      ...sources.map(({ sink }) => sink),
      ...otherDatabaseTables.map(({ name }) => ({ kind: 'table', name }) as const),
    ].map(sinkKey);
    return [...observed.writtenSinks].some((sink) => !excludedSinks.includes(sink));
  }
}

/** A link to an input value starts with `=`, unlike a generated id. Decimals are normalized: `30.00` equals `30`. */
const inputLink = (text: string): string => `=${/^-?\d+\.\d+$/.test(text) ? Number(text) : text}`;
export const isInputLink = (link: string): boolean => link.startsWith('=');

const scalarLeaves = ({ content, envelope }: InputMessage): Leaf[] =>
  [...envelope, ...content].filter((leaf) => leaf.text !== null && !isInArray(leaf));

/** Finds the message id. `isTopLevel` distinguishes the message's fields from those of nested objects. */
function findIdLeaf(leaves: readonly Leaf[], isTopLevel: (path: string) => boolean): Leaf | undefined {
  return (
    leaves.find(({ name }) => isEventIdName(name)) ??
    leaves.find(({ name, path }) => isBareIdName(name) && isTopLevel(path))
  );
}

export function findMessageId(message: InputMessage): string | null {
  // An input's paths have an empty root, so a top-level field is `.id`.
  const isTopLevel = (path: string) => path.lastIndexOf('.') <= 0;
  return findIdLeaf(scalarLeaves(message), isTopLevel)?.text ?? null;
}

function findRecordIdLeaf(record: Entry | undefined): Leaf | undefined {
  if (!record) return undefined;
  const content = payloadLeaves(record);
  const envelope = record.leaves.filter((leaf) => !content.includes(leaf));
  // A record's paths start with the part, so a top-level field is `value.id`.
  const isTopLevel = (path: string) => path.split('.').length <= 2;
  return findIdLeaf(scalarLeaves({ content, envelope, isRepeat: false }), isTopLevel);
}
