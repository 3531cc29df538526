// A trace without a picture does not list its participants and servers, so they are inferred from what happened.

import { KAFKA_OPERATIONS } from '../../../common/model/names.ts';
import type { PictureNode } from '../../picture/picture.ts';
import type { BranchDocument, OperationDocument } from '../document.ts';

/** A placeholder target for statements when the trace does not show which of several databases a participant uses. */
const unknownDatabase: PictureNode = { kind: 'database', id: 'db:?', name: '?', replicaOf: null, tables: [] };

export interface InferredNodes {
  readonly cast: PictureNode[];
  readonly serverOf: (operation: OperationDocument) => string;
}

export function inferNodes(branch: BranchDocument): InferredNodes {
  const operations = branch.steps.flatMap((step) => step.operations);
  const actorNames = [...new Set([...branch.steps, ...operations].flatMap(({ actor }) => actor ?? []))];
  const databaseIds = new Map(
    actorNames.map((name) => [name, `db:${inferDatabase(branch, name) ?? unknownDatabase.name}`]),
  );
  const serverOf = (operation: OperationDocument) =>
    nonDatabaseServerId(operation) ?? databaseIds.get(operation.actor) ?? unknownDatabase.id;
  const usedServerIds = new Set(operations.map(serverOf));
  const participants = actorNames.map((name) => inferParticipant(branch, name, operations));
  const senders = participants.filter(({ role }) => role === 'producer' || role === 'relay');
  const senderServerIds = new Set(
    operations.filter(({ actor }) => senders.some(({ id }) => id === actor)).map(serverOf),
  );
  const databaseNodes = [
    ...inferDatabases(branch),
    ...(usedServerIds.has(unknownDatabase.id) ? [unknownDatabase] : []),
  ];
  const groups = Object.entries(branch.final.groups).flatMap(([name, topics]) =>
    Object.keys(topics).map((topic) => ({ name, topic })),
  );
  const cast: PictureNode[] = [...databaseNodes.filter(({ id }) => senderServerIds.has(id)), ...senders];
  if (usedServerIds.has(':kafka') || Object.keys(branch.final.log).length > 0) {
    cast.push({ kind: 'broker', id: ':kafka', name: 'Kafka', groups });
  }
  cast.push(...[...participants, ...databaseNodes].filter((node) => !cast.includes(node)));
  if (usedServerIds.has(':outside')) cast.push({ kind: 'outside', id: ':outside', name: 'outside' });
  return { cast, serverOf };
}

/** Returns the server id for a Kafka request or an external call, and null for a database request. */
function nonDatabaseServerId({ name }: OperationDocument): string | null {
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
  const allDatabases = Object.keys(final.tables);
  const requestsByStep = steps.map(({ operations }) =>
    operations.filter((operation) => !nonDatabaseServerId(operation)),
  );
  const soleActorByStep = requestsByStep.map((stepRequests) => soleValue(stepRequests.map((request) => request.actor)));
  const changedDatabases = steps
    .filter((_, index) => soleActorByStep[index] === actor)
    .flatMap(({ changes }) => changes.rows.map(({ database }) => database))
    .filter((database) => !final.replicas?.[database]);
  const actorRequests = requestsByStep.flat().filter((request) => request.actor === actor);
  const words = new Set(
    actorRequests.flatMap(({ name, subject }) => (readsOutbox(name) ? 'outbox' : subject?.split(/\W+/))),
  );
  const referencedDatabases = allDatabases.filter((database) =>
    Object.keys(final.tables[database] ?? {}).some((table) => words.has(table)),
  );
  return soleValue(allDatabases) ?? soleValue(changedDatabases) ?? soleValue(referencedDatabases);
}

function readsOutbox(operation: string): boolean {
  return operation === 'poll' || operation === 'read-changes';
}

function inferParticipant(
  { final }: BranchDocument,
  name: string,
  operations: readonly OperationDocument[],
): Extract<PictureNode, { kind: 'participant' }> {
  const sentOperations = operations.filter(({ actor }) => actor === name).map((operation) => operation.name);
  const node = { kind: 'participant', id: name, name, group: null, variant: null } as const;
  if (sentOperations.some((operation) => ['fetch', 'join', 'commit-offset'].includes(operation))) {
    const joinedGroup = Object.keys(final.memberships).find((group) =>
      final.memberships[group]?.members.some(({ process }) => process === name),
    );
    const group = joinedGroup ?? soleValue(Object.keys(final.groups));
    return { ...node, role: 'consumer', group: group ?? null };
  }
  if (sentOperations.some(readsOutbox)) return { ...node, role: 'relay' };
  return { ...node, role: sentOperations.includes('produce') ? 'producer' : 'client' };
}

function inferDatabases({ steps, final }: BranchDocument): PictureNode[] {
  const changes = steps.flatMap((step) => step.changes.rows).filter(({ change }) => change !== 'truncate');
  return Object.entries(final.tables).map(([database, tables]) => ({
    kind: 'database',
    id: `db:${database}`,
    name: database,
    replicaOf: final.replicas?.[database]?.of ?? null,
    tables: Object.entries(tables).map(([name, rows]) => {
      const change = changes.find((other) => other.database === database && other.table === name);
      const changedRow = change?.after ?? change?.before;
      const sampleRow = rows[0] ?? changedRow;
      return { name, columns: Object.keys(sampleRow ?? {}), role: null };
    }),
  }));
}
