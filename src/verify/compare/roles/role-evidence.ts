import { addTo } from '../../../common/base/groups.ts';
import type { Sink } from '../difference.ts';
import { type Entry, type Leaf, sinkKey } from '../entries.ts';
import { AttemptLogs } from './attempt-logs.ts';
import { BackgroundWrites } from './background.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';
import { GeneratedValues } from './generated.ts';
import { MessageTables } from './message-tables.ts';
import { isInputLink, MessageIndex } from './messages.ts';
import { RejectedInputs } from './rejected-inputs.ts';

/**
 * Everything that role inference knows about the baseline. A link is a value that relates entries to each other: a
 * generated id or an input value.
 */
export class RoleEvidence {
  readonly observed: BaselineAnalysis;
  readonly generated: GeneratedValues;
  readonly messages: MessageIndex;
  readonly messageTables: MessageTables;
  readonly background: BackgroundWrites;
  readonly attemptLogs: AttemptLogs;
  readonly rejectedInputs: RejectedInputs;
  /** For each link, the entries of the first run that contain it, including deleted rows. */
  private readonly entriesByLink = new Map<string, Entry[]>();
  private readonly rowKeys = new Set<string>();

  constructor(observed: BaselineAnalysis, clock: () => number) {
    this.observed = observed;
    this.generated = new GeneratedValues(observed, clock);
    this.messages = new MessageIndex(observed, this.generated);
    this.messageTables = new MessageTables(observed, this.generated, this.messages);
    this.background = new BackgroundWrites(observed);
    const rows = [...observed.newRows.values()].flat().map(({ last }) => last);
    for (const entry of [...(observed.entries[0] ?? []), ...rows])
      for (const link of this.messages.entryLinks(entry)) addTo(this.entriesByLink, link, entry);
    for (const row of rows.filter(({ table }) => table && !observed.isUpdated(table))) {
      const keys = row.leaves.filter(({ column }) => column?.isKey);
      for (const link of this.messages.entryLinks(row, keys)) this.rowKeys.add(link);
    }
    this.attemptLogs = new AttemptLogs(this);
    this.rejectedInputs = new RejectedInputs(this);
  }

  sinksWith(link: string): Sink[] {
    return this.entriesByLink.get(link)?.map(({ sink }) => sink) ?? [];
  }

  isStored(link: string): boolean {
    return this.entriesByLink.get(link)?.some(({ table }) => table !== null) ?? false;
  }

  isShared(link: string, entry: Entry): boolean {
    return this.entriesByLink.get(link)?.some(({ sink }) => sinkKey(sink) !== sinkKey(entry.sink)) ?? false;
  }

  /** Whether the link is the key of a row that an input created. */
  isRowKey(link: string): boolean {
    return this.rowKeys.has(link);
  }

  /**
   * Returns the message ids in a leaf: an input's id, or generated ids that occur in no business row. As an exception,
   * a row written by a consumer may record an event id.
   */
  messageIdsIn(entry: Entry, leaf: Leaf): string[] {
    const isRecordedByConsumer = (table: string, link: string) =>
      this.observed.newRows
        .get(table)
        ?.some(({ first }) => this.messages.entryLinks(first).has(link) && this.messages.findSourceRecord(first, link));
    const isInBusinessRow = (link: string) =>
      this.entriesByLink.get(link)?.some(({ table }) => {
        if (table === null || this.messageTables.tables.get(table.name)?.holdsOnlyMessages) return false;
        return !(this.messages.consumed.hasSeveralDatabases && isRecordedByConsumer(table.name, link));
      });
    return this.messages
      .leafLinks(entry, leaf)
      .filter((link) => (isInputLink(link) ? this.messages.isInputId(leaf) : !isInBusinessRow(link)));
  }
}
