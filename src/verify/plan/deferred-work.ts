// Finds the work that a service does after it has acknowledged an input, whatever its design.

import type { Baseline } from '../baseline/baseline.js';
import type { Checkpoint } from '../model/checkpoint.js';
import type { SideEffect, Write } from '../model/schedule.js';
import { sideEffectKey } from '../model/side-effect.js';
import { isBackground, isBusinessEffect } from './fault-points.js';

export interface DeferredWork {
  /** The keys of the side effects that do the work. */
  readonly sideEffects: ReadonlySet<string>;
  /** The tables in which the work of a request waits for a worker. */
  readonly queues: readonly string[];
}

export function findDeferredWork(baseline: Baseline): DeferredWork {
  const { polled } = baseline.runs[0];
  const checkpoints = baseline.runs.flatMap((run) => run.checkpoints.slice(1));
  const listWork = (changes: Checkpoint['changes']) =>
    changes.map(({ change }) => change).filter((change) => isBusinessEffect(change) && !isBackground(change, baseline));
  const afterReplies = checkpoints.flatMap(({ changes, changesBeforeReply = changes.length }) =>
    listWork(changes.slice(changesBeforeReply)),
  );
  const sideEffects = new Set(afterReplies.map(sideEffectKey));
  const queues = new Set<string>();
  for (const { changes, changesBeforeReply } of checkpoints) {
    const isRequest = changesBeforeReply !== undefined;
    const [stored, ...later] = listWork(changes).filter(({ kind }) => kind === 'commit');
    if (!stored || (isRequest && afterReplies.length === 0)) continue;
    const inserted = tablesWith(stored, (kind) => kind === 'insert');
    const marked = later.flatMap((change) => tablesWith(change, (kind) => kind !== 'insert'));
    const ownQueues = inserted.filter((table) => polled.includes(table) || (isRequest && marked.includes(table)));
    // A worker that is woken at once may claim its row before the reply, and a record has no reply.
    for (const change of later)
      if (tablesWith(change, (kind) => kind !== 'insert').some((table) => ownQueues.includes(table)))
        sideEffects.add(sideEffectKey(change));
    if (isRequest) for (const table of ownQueues) queues.add(table);
  }
  return { sideEffects, queues: [...queues] };
}

export const isDeferred = ({ sideEffects }: DeferredWork, change: SideEffect): boolean =>
  sideEffects.has(sideEffectKey(change));

/** Whether the service hands its work over through a topic, a replication slot or an outbox. */
export function hasKnownQueue({ checker, subscriptions }: Baseline): boolean {
  return subscriptions.topics.length + subscriptions.slots.length + checker.roles.tablesWithRole('outbox').length > 0;
}

function tablesWith(change: SideEffect, matches: (kind: Write['kind']) => boolean): string[] {
  return change.kind === 'commit' ? change.writes.flatMap(({ table, kind }) => (matches(kind) ? table : [])) : [];
}
