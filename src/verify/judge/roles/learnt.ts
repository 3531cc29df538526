import { type Entry, type Leaf, placeKey } from '../entries.js';
import { addTo } from '../groups.js';
import { Background } from './background.js';
import { GeneratedValues } from './generated.js';
import { MessageTables } from './message-tables.js';
import { isGivenLink, Messages } from './messages.js';
import type { Observed } from './observed.js';

/**
 * Everything that role inference knows about the baseline. A link is a value that relates entries to each other: a
 * generated id or an input value.
 */
export class Learnt {
  readonly generated: GeneratedValues;
  readonly messages: Messages;
  readonly messageTables: MessageTables;
  readonly background: Background;
  /** For each link, the entries of the first run that contain it, including deleted rows. */
  private readonly holders = new Map<string, Entry[]>();
  private readonly rowKeys = new Set<string>();

  constructor(
    readonly observed: Observed,
    clock: () => number,
  ) {
    this.generated = new GeneratedValues(observed, clock);
    this.messages = new Messages(observed, this.generated);
    this.messageTables = new MessageTables(observed, this.generated, this.messages);
    this.background = new Background(observed);
    const rows = [...observed.newRows.values()].flat().map(({ last }) => last);
    for (const entry of [...(observed.entries[0] ?? []), ...rows])
      for (const link of this.messages.linksOf(entry)) addTo(this.holders, link, entry);
    for (const row of rows.filter(({ table }) => table && !observed.isUpdated(table))) {
      const keys = row.leaves.filter(({ column }) => column?.isKey);
      for (const link of this.messages.linksOf(row, keys)) this.rowKeys.add(link);
    }
  }

  isStored(link: string): boolean {
    return this.holders.get(link)?.some(({ table }) => table !== null) ?? false;
  }

  isShared(link: string, entry: Entry): boolean {
    return this.holders.get(link)?.some(({ place }) => placeKey(place) !== placeKey(entry.place)) ?? false;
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
    const isNoted = (table: string, link: string) =>
      this.observed.newRows
        .get(table)
        ?.some(({ first }) => this.messages.linksOf(first).has(link) && this.messages.bringerOf(first, link));
    const isWork =
      (link: string) =>
      ({ table }: Entry) =>
        table !== null &&
        !this.messageTables.tables.get(table.name)?.isPure &&
        !(this.messages.arrivals.hasSeveralDatabases && isNoted(table.name, link));
    return this.messages
      .linksOfLeaf(entry, leaf)
      .filter((link) =>
        isGivenLink(link) ? this.messages.isInputId(leaf) : !this.holders.get(link)?.some(isWork(link)),
      );
  }
}
