// A trace without a picture does not list its participants and servers, so they are inferred from what happened.

import { KAFKA_OPERATIONS } from '../../../common/model/names.js';
import type { PictureNode } from '../../picture/picture.js';
import type { BranchDocument, OperationDocument } from '../document.js';

/** A placeholder target for statements when the trace does not show which of several databases a participant uses. */
const unknownDatabase: PictureNode = { kind: 'database', id: 'db:?', name: '?', replicaOf: null, tables: [] };

export interface InferredNodes {
  readonly cast: PictureNode[];
  readonly serverOf: (operation: OperationDocument) => string;
}

export function inferNodes(branch: BranchDocument): InferredNodes {
  const operations = branch.steps.flatMap((step) => step.operations);
  const names = [...new Set([...branch.steps, ...operations].flatMap(({ actor }) => actor ?? []))];
  const databaseIds = new Map(names.map((name) => [name, `db:${inferDatabase(branch, name) ?? unknownDatabase.name}`]));
  const serverOf = (operation: OperationDocument) =>
    fixedServer(operation) ?? databaseIds.get(operation.actor) ?? unknownDatabase.id;
  const used = new Set(operations.map(serverOf));
  const participants = names.map((name) => participant(branch, name, operations));
  const senders = participants.filter(({ role }) => role === 'producer' || role === 'relay');
  const sources = new Set(operations.filter(({ actor }) => senders.some(({ id }) => id === actor)).map(serverOf));
  const stores = [...databases(branch), ...(used.has(unknownDatabase.id) ? [unknownDatabase] : [])];
  const groups = Object.entries(branch.final.groups).flatMap(([name, topics]) =>
    Object.keys(topics).map((topic) => ({ name, topic })),
  );
  const cast: PictureNode[] = [...stores.filter(({ id }) => sources.has(id)), ...senders];
  if (used.has(':kafka') || Object.keys(branch.final.log).length > 0) {
    cast.push({ kind: 'broker', id: ':kafka', name: 'Kafka', groups });
  }
  cast.push(...[...participants, ...stores].filter((member) => !cast.includes(member)));
  if (used.has(':outside')) cast.push({ kind: 'outside', id: ':outside', name: 'outside' });
  return { cast, serverOf };
}

/** Returns the server id for a Kafka request or an external call, and null for a database request. */
function fixedServer({ name }: OperationDocument): string | null {
  if (name === 'effect') return ':outside';
  return KAFKA_OPERATIONS.some((operation) => operation === name) ? ':kafka' : null;
}

function soleValue<T>(values: readonly T[]): T | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}

/**
 * Infers an actor's database: the only database, the one that the actor changed, or the one whose tables it references.
 */
function inferDatabase({ steps, final }: BranchDocument, actor: string): string | undefined {
  const all = Object.keys(final.tables);
  const requests = steps.map(({ operations }) => operations.filter((operation) => !fixedServer(operation)));
  const changed = steps
    .filter((_, index) => soleValue(requests[index]?.map((request) => request.actor) ?? []) === actor)
    .flatMap(({ changes }) => changes.rows.map(({ database }) => database))
    .filter((database) => !final.replicas?.[database]);
  const own = requests.flat().filter((request) => request.actor === actor);
  const words = new Set(own.flatMap(({ name, subject }) => (readsOutbox(name) ? 'outbox' : subject?.split(/\W+/))));
  const named = all.filter((database) => Object.keys(final.tables[database] ?? {}).some((table) => words.has(table)));
  return soleValue(all) ?? soleValue(changed) ?? soleValue(named);
}

function readsOutbox(operation: string): boolean {
  return operation === 'poll' || operation === 'read-changes';
}

function participant(
  { final }: BranchDocument,
  name: string,
  operations: readonly OperationDocument[],
): Extract<PictureNode, { kind: 'participant' }> {
  const sent = operations.filter(({ actor }) => actor === name).map((operation) => operation.name);
  const member = { kind: 'participant', id: name, name, group: null, variant: null } as const;
  if (sent.some((operation) => ['fetch', 'join', 'commit-offset'].includes(operation))) {
    const joined = Object.entries(final.memberships).find(([, { members }]) =>
      members.some(({ process }) => process === name),
    );
    return { ...member, role: 'consumer', group: joined?.[0] ?? soleValue(Object.keys(final.groups)) ?? null };
  }
  if (sent.some(readsOutbox)) return { ...member, role: 'relay' };
  return { ...member, role: sent.includes('produce') ? 'producer' : 'client' };
}

function databases({ steps, final }: BranchDocument): PictureNode[] {
  const changes = steps.flatMap((step) => step.changes.rows).filter(({ change }) => change !== 'truncate');
  return Object.entries(final.tables).map(([database, tables]) => ({
    kind: 'database',
    id: `db:${database}`,
    name: database,
    replicaOf: final.replicas?.[database]?.of ?? null,
    tables: Object.entries(tables).map(([name, rows]) => {
      const change = changes.find((other) => other.database === database && other.table === name);
      return { name, columns: Object.keys(rows[0] ?? change?.after ?? change?.before ?? {}), role: null };
    }),
  }));
}
