// With several databases, a mistake in one service shows in all that follow it. This finds where a difference begins.

import { keyOf } from '../../../verify/change.js';
import { severalDatabases, splitTable } from '../../../verify/database-names.js';
import type { Difference } from '../../../verify/judge/difference.js';
import type { CleanRun, Finding } from '../../../verify/result.js';
import type { LastingChange } from '../../../verify/schedule.js';
import type { Service } from '../../../verify/service-file/service.js';

export interface Origin {
  readonly database: string;
  /** The first of the differences, in the order of the clean run. */
  readonly differences: readonly Difference[];
  /** The input has come to another database first. */
  readonly isDownstream: boolean;
  /** The clean run with only the inboxes and outboxes of this database. */
  readonly clean: CleanRun;
  /** Whether the change belongs to another database. */
  isForeign(change: LastingChange): boolean;
}

/** Null with one database, or if no change of the clean run makes anything that differs. */
export function originOf({ input, differences }: Finding, clean: CleanRun, service: Service): Origin | null {
  if (severalDatabases(service).length === 0) return null;
  const changes = clean.sites.flatMap((site) => (site.input === input ? site.change : []));
  const owners = ownersOf(changes, clean);
  const first = changes.find((change) => differences.some((each) => makes(change, each, changes)));
  const database = first && owners.get(keyOf(first));
  if (!first || database === undefined) return null;
  const own = (tables: readonly string[]) => tables.filter((name) => splitTable(name).database === database);
  return {
    database,
    differences: differences.filter((each) => makes(first, each, changes)),
    isDownstream: [...owners.values()][0] !== database,
    clean: { ...clean, inboxes: own(clean.inboxes), outboxes: own(clean.outboxes) },
    isForeign: (change) => (owners.get(keyOf(change)) ?? database) !== database,
  };
}

/** The database of each change. A record or a call that no outbox holds follows from the last new row. */
function ownersOf(changes: readonly LastingChange[], { senders = [] }: CleanRun): Map<string, string> {
  const owners = new Map<string, string>();
  let lastInsert: string | undefined;
  for (const change of changes) {
    const writes = change.kind === 'commit' ? change.writes : [];
    lastInsert = writes.find(({ kind }) => kind === 'insert')?.table ?? lastInsert;
    const target = change.kind === 'produce' ? change.topic : change.kind === 'call' ? change.stub : null;
    const sender = target === null ? undefined : (senders.find(({ to }) => to === target)?.outbox ?? lastInsert);
    // The source of a slot is named like a table.
    const table = change.kind === 'confirm' ? change.source : (writes[0]?.table ?? sender);
    if (table !== undefined && !owners.has(keyOf(change))) owners.set(keyOf(change), splitTable(table).database);
  }
  return owners;
}

/** A row that a later change updates, as when the payment comes back, gets its values there. */
function makes(change: LastingChange, { place, kind }: Difference, all: readonly LastingChange[]): boolean {
  if (change.kind === 'produce') return place.kind === 'topic' && place.name === change.topic;
  if (change.kind === 'call') return place.kind === 'stub' && place.name === change.stub;
  const writesOf = (each: LastingChange) =>
    each.kind === 'commit' && place.kind === 'table' ? each.writes.filter(({ table }) => table === place.name) : [];
  const isUpdated = kind === 'changed' && all.flatMap(writesOf).some((write) => write.kind === 'update');
  return writesOf(change).some((write) => !isUpdated || write.kind === 'update');
}
