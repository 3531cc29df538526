// Finds the work that a service does after it has acknowledged an input, whatever its design.

import type { Baseline } from '../baseline/baseline.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import type { SideEffect, Write } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import { isBackground, isBusinessEffect } from './fault-points.ts';

export interface DeferredWork {
  /** The keys of the side effects that do the work. */
  readonly sideEffects: ReadonlySet<string>;
  /** The tables in which the work of a request waits for a worker. */
  readonly queues: readonly string[];
}

export function findDeferredWork(baseline: Baseline): DeferredWork {
  const { polled } = baseline.runs[0];
  const checkpoints = baseline.runs.flatMap((run) => run.checkpoints.slice(1));
  const listWork = (effects: Checkpoint['sideEffects']) =>
    effects.map(({ effect }) => effect).filter((effect) => isBusinessEffect(effect) && !isBackground(effect, baseline));
  const workAfterReplies = checkpoints.flatMap(({ sideEffects, sideEffectsBeforeReply = sideEffects.length }) =>
    listWork(sideEffects.slice(sideEffectsBeforeReply)),
  );
  const sideEffects = new Set(workAfterReplies.map(sideEffectKey));
  const queues = new Set<string>();
  for (const { sideEffects: effects, sideEffectsBeforeReply } of checkpoints) {
    const isRequest = sideEffectsBeforeReply !== undefined;
    const [firstCommit, ...laterCommits] = listWork(effects).filter(({ kind }) => kind === 'commit');
    if (!firstCommit || (isRequest && workAfterReplies.length === 0)) continue;
    const insertedTables = tablesWrittenBy(firstCommit, (kind) => kind === 'insert');
    const markedTables = laterCommits.flatMap((effect) => tablesWrittenBy(effect, (kind) => kind !== 'insert'));
    const inputQueues = insertedTables.filter(
      (table) => polled.includes(table) || (isRequest && markedTables.includes(table)),
    );
    // A worker that is woken at once may claim its row before the reply, and a record has no reply.
    for (const effect of laterCommits)
      if (tablesWrittenBy(effect, (kind) => kind !== 'insert').some((table) => inputQueues.includes(table)))
        sideEffects.add(sideEffectKey(effect));
    if (isRequest) for (const table of inputQueues) queues.add(table);
  }
  return { sideEffects, queues: [...queues] };
}

export const isDeferred = ({ sideEffects }: DeferredWork, effect: SideEffect): boolean =>
  sideEffects.has(sideEffectKey(effect));

/** Whether the service hands its work over through a topic, a replication slot or an outbox. */
export function hasKnownQueue({ checker, subscriptions }: Baseline): boolean {
  const outboxes = checker.roles.tablesWithRole('outbox');
  return subscriptions.topics.length > 0 || subscriptions.slots.length > 0 || outboxes.length > 0;
}

function tablesWrittenBy(effect: SideEffect, matches: (kind: Write['kind']) => boolean): string[] {
  return effect.kind === 'commit' ? effect.writes.flatMap(({ table, kind }) => (matches(kind) ? table : [])) : [];
}
