// Selects the side effects to hold while later inputs are pending.

import { isRequest } from '../model/inputs.js';
import type { FaultPoint, OverlapFeed } from '../model/schedule.js';
import { isSend, sideEffectKey } from '../model/side-effect.js';
import { backlogFeed, splitIntoBacklogs } from './backlogs.js';
import { isBusinessEffect } from './fault-points.js';
import type { PlanningContext } from './planning.js';

const maxSideEffects = 3;

export interface HeldWork {
  /** A side effect of the feed's first input. */
  readonly site: FaultPoint;
  readonly feed: OverlapFeed;
  /** Whether this is the first side effect of a record, which only its uncommitted offset protects. */
  readonly isFirstOfRecord: boolean;
}

/** Returns a record's first side effect, and the first send of a record or a relay. Each side effect occurs once. */
export function findHeldWork(planning: PlanningContext): HeldWork[] {
  const found = splitIntoBacklogs(planning.service).flatMap((group) => {
    const start = group.slice(0, -1).findIndex((input) => findSites(planning, input).length > 0);
    const head = group[start];
    if (head === undefined) return [];
    const feed = backlogFeed(planning, group.slice(start));
    const isRecord = !isRequest(planning.service.input[head]);
    return findSites(planning, head).map((site, at) => ({ site, feed, isFirstOfRecord: isRecord && at === 0 }));
  });
  const keys = found.map(({ site }) => sideEffectKey(site.change));
  return found.filter(({ site }, at) => keys.indexOf(sideEffectKey(site.change)) === at).slice(0, maxSideEffects);
}

function findSites({ service, baseline, faultPoints }: PlanningContext, input: number): FaultPoint[] {
  const sites = (faultPoints.byInput[input] ?? []).flatMap(({ site }) => (isBusinessEffect(site.change) ? site : []));
  const findSend = (start: number) =>
    sites
      .slice(start)
      .filter(({ change }) => isSend(change))
      .slice(0, 1);
  if (!isRequest(service.input[input])) return [...sites.slice(0, 1), ...findSend(1)];
  const outboxes = baseline.checker.roles.tablesWithRole('outbox');
  const hasSlot = baseline.subscriptions.slots.length > 0;
  const queuedAt = sites.findIndex(
    ({ change }) =>
      change.kind === 'commit' && (hasSlot || change.writes.some(({ table }) => outboxes.includes(table))),
  );
  return queuedAt < 0 ? [] : findSend(queuedAt);
}
