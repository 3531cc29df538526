import { setTimeout as sleep } from 'node:timers/promises';
import { type CleanupResult, ConnectionLost } from '../cluster.ts';
import { errorName } from '../codec/error-codes.ts';
import type { ForwardingState } from './exchange.ts';
import { forwardLimits } from './forward-limits.ts';
import { byName } from './owned-topics.ts';

const maxAttempts = 5;
const backoffStepMilliseconds = 50;

/** Deletes the resources that the run provably created, and closes all connections. */
export async function cleanUp(forwarding: ForwardingState): Promise<CleanupResult> {
  const { brokers, topics, groups, transactions } = forwarding;
  const removed = { topics: [] as string[], groups: [] as string[] };
  let possiblyCreatedTopics = topics.unconfirmedNames;
  brokers.closeClients();
  // At the deadline, closing the connections fails all pending requests.
  const deadline = setTimeout(() => brokers.close(), forwardLimits.cleanupMilliseconds);
  const removeTopics = async () => {
    const responses = await topics.delete(() => topics.liveTopics);
    removed.topics.push(...responses.flatMap(({ name, errorCode }) => (name && errorCode === 0 ? name : [])));
    const decisions = await topics.authorize(topics.unconfirmedNames.map(byName), { maxAgeMilliseconds: 0 });
    possiblyCreatedTopics = topics.unconfirmedNames.filter(
      (_, index) => decisions[index]?.error !== 'UNKNOWN_TOPIC_OR_PARTITION',
    );
    return topics.liveTopics.length === 0;
  };
  const removeGroups = async () => {
    const results = await Promise.allSettled(
      groups.names.map((group) => removeGroup(forwarding, group, removed.groups)),
    );
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return groups.names.length === 0 || !brokers.versions.has('DeleteGroups');
  };
  try {
    // An open transaction with offsets would block compaction of `__consumer_offsets`.
    await retry(() => transactions.abortAll());
    await Promise.all([retry(removeTopics), retry(removeGroups)]);
  } finally {
    clearTimeout(deadline);
    brokers.close();
  }
  const sorted = (names: Iterable<string>) => [...new Set(names)].sort();
  return {
    removed: { topics: sorted(removed.topics), groups: sorted(removed.groups) },
    left: {
      topics: sorted([...topics.liveTopics.map(({ name }) => name), ...possiblyCreatedTopics]),
      groups: sorted([...groups.names, ...groups.unprovableNames]),
    },
  };
}

/**
 * Retries `step` a few times until it returns true. A coordinator may be moving, or a member's last request may be in
 * flight.
 */
async function retry(step: () => Promise<boolean>): Promise<void> {
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    if (attempt > 0) await sleep(backoffStepMilliseconds * attempt);
    try {
      if (await step()) return;
    } catch (error) {
      if (!(error instanceof ConnectionLost)) throw error;
    }
  }
}

async function removeGroup({ brokers, groups }: ForwardingState, groupId: string, removed: string[]): Promise<void> {
  const inspection = await groups.inspect(groupId);
  if (inspection.kind !== 'own') return;
  // DescribeGroups omits a member that received an id but has not joined with it, yet that member keeps the group in
  // use.
  const ids = new Set([...inspection.members.map(({ memberId }) => memberId), ...groups.memberIdsOf(groupId)]);
  const members = [...ids].map((memberId) => ({ memberId }));
  if (members.length > 0) await brokers.request(inspection.coordinator, 'LeaveGroup', { groupId, members });
  if (!brokers.versions.has('DeleteGroups')) return;
  const { results } = await brokers.request(inspection.coordinator, 'DeleteGroups', { groupsNames: [groupId] });
  const error = errorName(results[0]?.errorCode ?? -1);
  if (error === null) removed.push(groupId);
  if (error === null || error === 'GROUP_ID_NOT_FOUND') groups.forget(groupId);
}
