import type { RowChange } from '../../../../common/model/sql.js';
import { ServerConnection } from '../../../postgres/server/connection.js';
import { commonSettings } from '../../../postgres/server/settings.js';
import { tokenize } from '../../../postgres/sql/lexer.js';
import { literal } from '../../../postgres/sql/quote.js';
import { tableNameSql } from '../gate-sql.js';
import type { Gatekeeper } from '../gatekeeper.js';
import type { ProxyEvent, SlotEvent } from '../proxy-event.js';
import { reportedName, type Upstream } from '../upstream.js';
import type { ConfirmFaults } from './confirm-rule.js';
import { type PublishedChanges, parseLsn, Slot } from './slot.js';
import { prefixLength, slotPrefix } from './slot-names.js';

const kinds = ['insert', 'update', 'delete', 'truncate'] as const;

/**
 * Avoids the `pg_publication_tables` view, which would wait for a table lock whose holder may be waiting at the commit
 * gate.
 */
const publishedSql = (names: readonly string[]) => `SELECT ${tableNameSql('root')}, puballtables,
    ${kinds.map((kind) => `pub${kind}`).join(', ')}
  FROM pg_publication p
    LEFT JOIN pg_class c ON c.relkind IN ('r', 'p') AND (
      c.oid IN (SELECT prrelid FROM pg_publication_rel WHERE prpubid = p.oid)
      OR c.relnamespace IN (SELECT pnnspid FROM pg_publication_namespace WHERE pnpubid = p.oid))
    LEFT JOIN pg_class root ON root.oid = coalesce(pg_partition_root(c.oid), c.oid)
  WHERE pubname IN (${names.map(literal).join(', ')})`;

/** The slots of one database that a client has read. Every asynchronous method may throw `ServerUnavailable`. */
export class Slots {
  readonly #slots = new Map<string, Slot>();

  constructor(
    private readonly upstream: Upstream,
    private readonly gatekeeper: Gatekeeper,
    private readonly report: (event: ProxyEvent) => void,
    readonly faults: ConfirmFaults,
  ) {}

  get(name: string): Slot | undefined {
    return this.#slots.get(name);
  }

  /**
   * Call this when a client starts reading, with the output plugin's `options`. Returns undefined if the slot does not
   * exist.
   */
  async open(name: string, options: readonly string[]): Promise<Slot | undefined> {
    const publications = parsePublications(options);
    const published = await this.#publishedBy(publications);
    const rows = await this.#listSlots();
    const [, plugin, position] = rows.find(([slotName]) => slotName === name) ?? [];
    // A temporary slot is dropped when its session ends.
    for (const gone of [...this.#slots.values()].filter((slot) => !rows.some(([slotName]) => slotName === slot.name))) {
      this.#slots.delete(gone.name);
      this.emit('gone', gone);
    }
    if (!plugin || !position) return undefined;
    const source = reportedName(this.upstream, publications.join(', ') || plugin);
    const slot = this.#slots.get(name) ?? new Slot(slotPrefix(this.upstream.database) + name, name, source, published);
    slot.source = source;
    slot.published = published;
    this.#slots.set(name, slot);
    slot.markConfirmed(parseLsn(position));
    this.emit('read', slot);
    return slot;
  }

  committed(rows: readonly RowChange[], before: string): void {
    for (const slot of this.#slots.values()) {
      slot.committed(rows, parseLsn(before));
      this.emit('lag', slot);
    }
  }

  /** Queries the confirmed position on the server. Returns null if the slot no longer exists. */
  async confirmedPosition({ name }: Slot): Promise<bigint | null> {
    const [, , position] = (await this.#listSlots()).find(([listed]) => listed === name) ?? [];
    return position ? parseLsn(position) : null;
  }

  emit(what: SlotEvent['what'], slot: Slot): void {
    if (what === 'gone' || this.#slots.get(slot.name) === slot) this.report({ kind: 'slot', what, slot: slot.state });
  }

  async #publishedBy(publications: readonly string[]): Promise<PublishedChanges> {
    if (publications.length === 0) return null;
    const tables = new Map<string, RowChange['kind'][]>();
    for (const [name, isOfAll, ...flags] of await this.#queryDatabase(publishedSql(publications))) {
      if (isOfAll === 't') return null;
      const table = name && reportedName(this.upstream, name);
      if (table) tables.set(table, [...(tables.get(table) ?? []), ...kinds.filter((_, at) => flags[at] === 't')]);
    }
    return tables;
  }

  #listSlots() {
    return this.gatekeeper.query(`SELECT substr(slot_name, ${prefixLength + 1}), plugin, confirmed_flush_lsn
      FROM pg_replication_slots WHERE starts_with(slot_name, '${slotPrefix(this.upstream.database)}')`);
  }

  async #queryDatabase(sql: string) {
    const connection = await ServerConnection.open(this.upstream.address, 'inbox_sim', commonSettings);
    const { rows } = await connection.runInternal(sql).finally(() => connection.close());
    return rows;
  }
}

function parsePublications(options: readonly string[]): string[] {
  const list = options.find((_, at) => at % 2 === 1 && options[at - 1] === 'publication_names') ?? '';
  // Unlike SQL, the list needs no quotes around a name with a hyphen.
  return (list.match(/"(?:[^"]|"")+"|[^\s,"]+/g) ?? []).map((name) =>
    name.startsWith('"') ? ([...tokenize(name)][0]?.value ?? name) : name.toLowerCase(),
  );
}
