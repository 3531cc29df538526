import type { Run } from '../../engine/run.ts';
import { brokerId, clientId, databaseId, externalSystemId } from '../../picture/nodes.ts';
import type { Moment, PictureNode } from '../../picture/picture.ts';
import { eventsOf } from '../../trace/steps.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { findUnusedTopics } from '../narration/unused-topics.ts';

/** Lists the participants and servers, omitting participants that do nothing in this branch. */
export function buildNodes(
  { world, trace, code }: Pick<Run, 'world' | 'trace' | 'code'>,
  moments: readonly Moment[],
): PictureNode[] {
  const serversByActor = new Map<string, Set<string>>();
  for (const { actor, message } of moments) {
    if (actor === null) continue;
    const serverIds = serversByActor.get(actor) ?? new Set();
    serversByActor.set(actor, message ? serverIds.add(message.to) : serverIds);
  }
  const participants = [...serversByActor].flatMap(([name, serverIds]) => {
    const info = world.processes.get(name);
    if (!info) return [];
    const { group, variant, program, readsCommitted } = info;
    const role = group === null ? inferRole(program, serverIds) : 'consumer';
    const listing = code?.listings.get(name)?.text.split('\n');
    return {
      id: name,
      name,
      kind: 'participant',
      role,
      group,
      variant,
      ...(readsCommitted && { readsCommitted }),
      ...(listing && { listing }),
    } as const;
  });
  const withRole = (...roles: string[]) => participants.filter(({ role }) => roles.includes(role));
  const anySendsTo = (nodes: readonly PictureNode[], server: string) =>
    nodes.some(({ id }) => serversByActor.get(id)?.has(server));
  const senders = withRole('service', 'producer', 'relay');
  const consumers = withRole('consumer');
  const clients = withRole('client');
  const databases = buildDatabaseNodes(world);
  const sourceDatabases = databases.filter(({ name, replicaOf }) => {
    const id = databaseId(replicaOf ?? name);
    if (anySendsTo(senders, id)) return true;
    return anySendsTo(clients, id) && !anySendsTo(consumers, id);
  });
  const groups = [...world.groups.values()].flatMap((group) =>
    topicsOf(group).map((topic) => ({ name: group.name, topic })),
  );
  const topics = eventsOf(trace, 'world-began')
    .flatMap((began) => began.topics)
    .filter(({ compacted, replicas }) => compacted || replicas)
    .map(({ name, compacted = false, minInSync = null }) => ({ name, compacted, minInSync }));
  const unusedTopics = findUnusedTopics({ world, trace });
  const broker: PictureNode = {
    id: brokerId,
    name: 'Kafka',
    kind: 'broker',
    groups,
    ...(topics.length > 0 && { topics }),
    ...(unusedTopics.length > 0 && { unusedTopics }),
  };
  const sourceClients = clients.filter((client) => sourceDatabases.some(({ id }) => anySendsTo([client], id)));
  // A node that is added twice keeps its first position.
  const ordered: PictureNode[] = [];
  if (anySendsTo(participants, clientId)) ordered.push({ id: clientId, name: 'client', kind: 'outside' });
  ordered.push(...withRole('service'), ...sourceClients, ...sourceDatabases, ...senders);
  if (world.partitions.size > 0 || serversByActor.has(brokerId)) ordered.push(broker);
  ordered.push(...consumers, ...databases, ...clients);
  if (anySendsTo(participants, externalSystemId))
    ordered.push({ id: externalSystemId, name: 'outside', kind: 'outside' });
  return [...new Set(ordered)];
}

function inferRole(program: string | null, servers: ReadonlySet<string>) {
  if (program === 'relay' || (program === 'poller' && servers.has(brokerId))) return 'relay';
  if (program === 'endpoint') return 'service';
  return servers.has(brokerId) ? 'producer' : 'client';
}

function buildDatabaseNodes({ databases, replicas }: WorldState): (PictureNode & { kind: 'database' })[] {
  return [...databases].map(([name, tables]) => ({
    id: databaseId(name),
    name,
    kind: 'database',
    replicaOf: replicas.get(name)?.of ?? null,
    tables: [...tables.values()].map(({ info }) => ({
      name: info.name,
      columns: info.columns,
      role: info.binding?.role ?? null,
    })),
  }));
}
