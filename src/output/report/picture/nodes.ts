import type { Run } from '../../../simulator/engine/run.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import { topicsOf } from '../../../simulator/trace/world-event.js';
import type { WorldState } from '../../../simulator/trace/world-state.js';
import { brokerId, clientId, databaseId, externalSystemId } from '../../picture/nodes.js';
import type { Moment, PictureNode } from '../../picture/picture.js';
import { findUnusedTopics } from '../narration/unused-topics.js';

/** Lists the participants and servers, omitting participants that do nothing in this branch. */
export function buildNodes({ world, trace }: Pick<Run, 'world' | 'trace'>, moments: readonly Moment[]): PictureNode[] {
  const servers = new Map<string, Set<string>>();
  for (const { actor, message } of moments) {
    if (actor === null) continue;
    const used = servers.get(actor) ?? new Set();
    servers.set(actor, message ? used.add(message.to) : used);
  }
  const participants = [...servers].flatMap(([name, used]) => {
    const info = world.processes.get(name);
    if (!info) return [];
    const { group, variant, program, readsCommitted } = info;
    const role = group === null ? inferRole(program, used) : 'consumer';
    return {
      id: name,
      name,
      kind: 'participant',
      role,
      group,
      variant,
      ...(readsCommitted && { readsCommitted }),
    } as const;
  });
  const withRole = (...roles: string[]) => participants.filter(({ role }) => roles.includes(role));
  const uses = (users: readonly PictureNode[], server: string) => users.some(({ id }) => servers.get(id)?.has(server));
  const senders = withRole('service', 'producer', 'relay');
  const consumers = withRole('consumer');
  const clients = withRole('client');
  const databases = buildDatabaseNodes(world);
  const sources = databases.filter(({ name, replicaOf }) => {
    const id = databaseId(replicaOf ?? name);
    return uses(senders, id) || (uses(clients, id) && !uses(consumers, id));
  });
  const groups = [...world.groups.values()].flatMap((group) =>
    topicsOf(group).map((topic) => ({ name: group.name, topic })),
  );
  const topics = eventsOf(trace, 'world-began')
    .flatMap((began) => began.topics)
    .filter(({ compacted, replicas }) => compacted || replicas)
    .map(({ name, compacted = false, minInSync = null }) => ({ name, compacted, minInSync }));
  const unusedTopics = findUnusedTopics({ world, trace });
  const broker = { id: brokerId, name: 'Kafka', kind: 'broker', groups } as const;
  const ordered: PictureNode[] = [
    ...(uses(participants, clientId) ? [{ id: clientId, name: 'client', kind: 'outside' } as const] : []),
    ...withRole('service'),
    ...clients.filter((client) => sources.some(({ id }) => uses([client], id))),
    ...sources,
    ...senders,
    ...(world.partitions.size > 0 || servers.has(brokerId)
      ? [{ ...broker, ...(topics.length > 0 && { topics }), ...(unusedTopics.length > 0 && { unusedTopics }) }]
      : []),
    ...consumers,
    ...databases,
    ...clients,
    ...(uses(participants, externalSystemId)
      ? [{ id: externalSystemId, name: 'outside', kind: 'outside' } as const]
      : []),
  ];
  return [...new Set(ordered)];
}

function inferRole(program: string | null, servers: ReadonlySet<string>) {
  if (program === 'relay') return 'relay';
  if (servers.has(clientId)) return 'service';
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
