// With several databases, a mistake in one service shows in all that follow it. This finds where a difference begins.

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
}

/** Null with one database, or if no change of the clean run makes anything that differs. */
export function originOf({ input, differences }: Finding, { sites }: CleanRun, service: Service): Origin | null {
  if (severalDatabases(service).length === 0) return null;
  const changes = sites.flatMap((site) => (site.input === input ? site.change : []));
  const at = changes.findIndex((change) => differences.some((each) => makes(change, each, changes)));
  const first = changes[at];
  if (!first) return null;
  // A record or a call follows from the last new row. The marks of relays come in any order.
  const databases = changes.slice(0, at + 1).flatMap((change) => {
    const writes = change.kind === 'commit' ? change.writes : [];
    const write = writes.find(({ kind }) => kind === 'insert' || change === first);
    return write ? splitTable(write.table).database : [];
  });
  const database = databases.at(-1);
  if (database === undefined) return null;
  const own = differences.filter((each) => makes(first, each, changes));
  return { database, differences: own, isDownstream: databases[0] !== database };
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

/** The clean run with only the inboxes and outboxes of one database. */
export function withinDatabase(clean: CleanRun, database: string): CleanRun {
  const own = (tables: readonly string[]) => tables.filter((name) => splitTable(name).database === database);
  return { ...clean, inboxes: own(clean.inboxes), outboxes: own(clean.outboxes) };
}
