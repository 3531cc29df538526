import {
  type CommandOperation,
  isCommandOperation,
  isKafkaOperation,
  type Operation,
} from '../../common/model/names.ts';
import type { Message, Moment, Picture, PictureNode } from './picture.ts';

export const brokerId = ':kafka';
export const externalSystemId = ':outside';
/** The client of all endpoints. Its node has the kind `outside`. */
export const clientId = ':client';

export function databaseId(name: string): string {
  return `db:${name}`;
}

/** The node that each operation goes to; null for the database of the process. */
const commandServers: Record<CommandOperation, string | null> = {
  effect: externalSystemId,
  respond: clientId,
  wait: null,
};

export function serverOf(operation: Operation, database: string): string {
  if (isCommandOperation(operation)) return commandServers[operation] ?? databaseId(database);
  return isKafkaOperation(operation) ? brokerId : databaseId(database);
}

/**
 * Whether the call stays inside the client. Beginning a Kafka transaction sends no request, so it has a message only if
 * the producer crashes.
 */
export function isLocalCall({ operation, isLocal }: Message): boolean {
  return isLocal === true || operation === 'begin-transaction';
}

/**
 * Returns the participants and servers, except databases that the run never queries or changes. A replica and its
 * primary are kept together.
 */
export function activeNodes({ cast, moments }: Picture): PictureNode[] {
  // The request that stopped the run may have gone to any database.
  if (moments.some(({ stopped }) => stopped)) return [...cast];
  const usedIds = new Set(
    moments.flatMap(({ actor, message, changes }) => [
      actor,
      message?.to,
      ...changes.flatMap((change) => ('database' in change ? databaseId(change.database) : [])),
    ]),
  );
  const usedNodes = cast.filter(
    (node) => node.kind !== 'database' || usedIds.has(node.id) || usedIds.has(databaseId(node.replicaOf ?? node.name)),
  );
  return usedNodes.length > 0 ? usedNodes : [...cast];
}

/** The ids of the primary and the replica, if the replica applies a commit in this moment. */
export function findReplication(
  { cast }: Pick<Picture, 'cast'>,
  moment: Moment | undefined,
): { from: string; to: string } | null {
  const node = cast.find(({ id }) => id === moment?.actor);
  if (node?.kind !== 'database' || node.replicaOf === null) return null;
  return moment?.changes.some(({ kind }) => kind === 'row') ? { from: databaseId(node.replicaOf), to: node.id } : null;
}
