import type { RowChange } from '../../../../common/model/sql.ts';
import { ServerConnection } from '../../../postgres/server/connection.ts';
import { commonSettings } from '../../../postgres/server/settings.ts';
import { tokenize } from '../../../postgres/sql/lexer.ts';
import { literal } from '../../../postgres/sql/quote.ts';
import { tableNameSql } from '../gate-sql.ts';
import type { Gatekeeper } from '../gatekeeper.ts';
import type { ProxyEvent, SlotEvent } from '../proxy-event.ts';
import { reportedName, type Upstream } from '../upstream.ts';
import type { ConfirmFaults } from './confirm-rule.ts';
import { type PublishedChanges, parseLsn, Slot } from './slot.ts';
import { prefixLength, slotPrefix } from './slot-names.ts';

const changeKinds = ['insert', 'update', 'delete', 'truncate'] as const;

/**
 * Avoids the `pg_publication_tables` view, which would wait for a table lock whose holder may be waiting at the commit
 * gate.
 */
const publishedSql = (names: readonly string[]) => `SELECT ${tableNameSql('root')}, puballtables,
    ${changeKinds.map((kind) => `pub${kind}`).join(', ')}
  FROM pg_publication p
    LEFT JOIN pg_class c ON c.relkind IN ('r', 'p') AND (
      c.oid IN (SELECT prrelid FROM pg_publication_rel WHERE prpubid = p.oid)
      OR c.relnamespace IN (SELECT pnnspid FROM pg_publication_namespace WHERE pnpubid = p.oid))
    LEFT JOIN pg_class root ON root.oid = coalesce(pg_partition_root(c.oid), c.oid)
  WHERE pubname IN (${names.map(literal).join(', ')})`;

/** The slots of one database that a client has read. Every asynchronous method may throw `ServerUnavailable`. */
export class Slots {
  private readonly upstream: Upstream;
  private readonly gatekeeper: Gatekeeper;
  private readonly report: (event: ProxyEvent) => void;
  readonly faults: ConfirmFaults;
  readonly #slots = new Map<string, Slot>();

  constructor(upstream: Upstream, gatekeeper: Gatekeeper, report: (event: ProxyEvent) => void, faults: ConfirmFaults) {
    this.upstream = upstream;
    this.gatekeeper = gatekeeper;
    this.report = report;
    this.faults = faults;
  }

  get(name: string): Slot | undefined {
    return this.#slots.get(name);
  }

  /**
   * Call this when a client starts reading, with the output plugin's `options`. Returns undefined if the slot does not
   * exist.
   */
  async open(name: string, options: readonly string[]): Promise<Slot | undefined> {
    const publications = parsePublications(options);
    const publishedChanges = await this.#queryPublishedChanges(publications);
    const serverSlots = await this.#listSlots();
    const { plugin, position } = serverSlots.find((serverSlot) => serverSlot.name === name) ?? {};
    // A temporary slot is dropped when its session ends.
    const serverNames = new Set(serverSlots.map((serverSlot) => serverSlot.name));
    const droppedSlots = [...this.#slots.values()].filter((slot) => !serverNames.has(slot.name));
    for (const dropped of droppedSlots) {
      this.#slots.delete(dropped.name);
      this.emit('gone', dropped);
    }
    if (!plugin || !position) return undefined;
    const source = reportedName(this.upstream, publications.join(', ') || plugin);
    const slot =
      this.#slots.get(name) ??
      new Slot(
        slotPrefix(this.upstream.slotNamespace ?? this.upstream.database) + name,
        name,
        source,
        publishedChanges,
      );
    slot.source = source;
    slot.publishedChanges = publishedChanges;
    this.#slots.set(name, slot);
    slot.markConfirmed(parseLsn(position));
    this.emit('read', slot);
    return slot;
  }

  recordCommit(rows: readonly RowChange[], positionBeforeCommit: string): void {
    for (const slot of this.#slots.values()) {
      slot.recordCommit(rows, parseLsn(positionBeforeCommit));
      this.emit('lag', slot);
    }
  }

  /** Queries the confirmed position on the server. Returns null if the slot no longer exists. */
  async confirmedPosition({ name }: Slot): Promise<bigint | null> {
    const serverSlots = await this.#listSlots();
    const position = serverSlots.find((serverSlot) => serverSlot.name === name)?.position;
    return position ? parseLsn(position) : null;
  }

  emit(eventKind: SlotEvent['what'], slot: Slot): void {
    if (eventKind === 'gone' || this.#slots.get(slot.name) === slot)
      this.report({ kind: 'slot', what: eventKind, slot: slot.state });
  }

  async #queryPublishedChanges(publications: readonly string[]): Promise<PublishedChanges> {
    if (publications.length === 0) return null;
    const tables = new Map<string, RowChange['kind'][]>();
    for (const [name, isForAllTables, ...kindFlags] of await this.#queryDatabase(publishedSql(publications))) {
      if (isForAllTables === 't') return null;
      const table = name && reportedName(this.upstream, name);
      if (!table) continue;
      const publishedKinds = changeKinds.filter((_, index) => kindFlags[index] === 't');
      tables.set(table, [...(tables.get(table) ?? []), ...publishedKinds]);
    }
    return tables;
  }

  async #listSlots() {
    const rows = await this.gatekeeper.query(`SELECT substr(slot_name, ${prefixLength + 1}), plugin, confirmed_flush_lsn
      FROM pg_replication_slots WHERE starts_with(slot_name, '${slotPrefix(this.upstream.slotNamespace ?? this.upstream.database)}')`);
    return rows.map(([name, plugin, position]) => ({ name, plugin, position }));
  }

  async #queryDatabase(sql: string) {
    const connection = await ServerConnection.open(this.upstream.address, 'inbox_sim', commonSettings);
    const { rows } = await connection.runInternal(sql).finally(() => connection.close());
    return rows;
  }
}

/** A quoted or bare name. Unlike SQL, the list needs no quotes around a name with a hyphen. */
const publicationName = /"(?:[^"]|"")+"|[^\s,"]+/g;

/** `options` holds alternating names and values. */
function parsePublications(options: readonly string[]): string[] {
  const isValueIndex = (index: number) => index % 2 === 1;
  const list = options.find((_, index) => isValueIndex(index) && options[index - 1] === 'publication_names') ?? '';
  return (list.match(publicationName) ?? []).map((name) => {
    if (!name.startsWith('"')) return name.toLowerCase();
    const [quotedIdentifier] = tokenize(name);
    return quotedIdentifier?.value ?? name;
  });
}
