// Selects which of the planned schedules to run, and in what order.

import { keyOf } from '../change.js';
import { isRequest } from '../inputs.js';
import { type CleanRun, UnknownSchedule, type VerifyOptions } from '../result.js';
import { overlaps, type Schedule, type Site, siteOf } from '../schedule.js';
import type { Service } from '../service-file/service.js';
import { mayRecover, parentOf } from './recoveries.js';
import { isWork } from './sites.js';

export type Choice = Pick<VerifyOptions, 'replay' | 'shard' | 'isQuick' | 'picks'>;

/** For each kind of fault, the fault points where it is most likely to reveal a bug. */
const favourites: Partial<Record<Schedule['kind'], (site: Site, isRequest: boolean, schedule: Schedule) => boolean>> = {
  kill: ({ change, next }) => change.kind === 'commit' && next !== null,
  'lost-request': ({ change }) => change.kind === 'produce' || change.kind === 'call',
  'lost-reply': ({ change }, isRequest) => change.kind === 'commit' && isRequest,
  error: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  outage: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  backlog: ({ change, input }, _, { feed }) => isWork(change) && overlaps(feed) && input === feed.inputs[0],
};

/**
 * Orders the schedules round-robin by kind. Within a kind, the side effect with the fewest faults so far goes first.
 */
export function mostTellingFirst(schedules: readonly Schedule[], { sites }: CleanRun, { input }: Service): Schedule[] {
  const [rest, ordered, counts] = [new Set(schedules), [] as Schedule[], new Map<string, number>()];
  const keysOf = (each: Schedule) => {
    const site = siteOf(each);
    return [each.kind, site ? keyOf(site.change) : each.id] as const;
  };
  const costsOf = (each: Schedule) => {
    const [site, [kind, change]] = [siteOf(each), keysOf(each)];
    const isFavourite = site && favourites[kind]?.(site, isRequest(input[site.input]), each);
    const isFirst = !counts.has(kind);
    return [
      counts.get(kind) ?? 0,
      Number(!(isFirst && isFavourite)),
      isFirst && isFavourite ? 0 : (counts.get(change) ?? 0),
      Number(site !== null && !isWork(site.change)),
      site ? sites.indexOf(site) : 0,
    ];
  };
  while (rest.size > 0) {
    const costs = [...rest].map((schedule) => ({ schedule, costs: costsOf(schedule) }));
    const { schedule } = costs.reduce((best, each) => {
      const at = each.costs.findIndex((cost, index) => cost !== best.costs[index]);
      return (each.costs[at] ?? 0) < (best.costs[at] ?? 0) ? each : best;
    });
    rest.delete(schedule);
    ordered.push(schedule);
    for (const key of keysOf(schedule)) counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return ordered;
}

/**
 * Whether the user requested the schedule. Replaying a recovery schedule also runs its parent, which was not requested.
 */
export function isAsked({ id, kind }: Schedule, { replay }: Choice): boolean {
  return replay === null || replay.includes(id) || replay.includes(kind);
}

/**
 * Returns the schedules to run, in plan order.
 * @throws UnknownSchedule
 */
export function chosen(plan: readonly Schedule[], telling: readonly Schedule[], choice: Choice): Schedule[] {
  const { replay, shard, isQuick, picks } = choice;
  if (replay === null) {
    const isFirst = (each: Schedule) => telling.find(({ kind }) => kind === each.kind) === each;
    const some = plan.filter((each) => (!isQuick || isFirst(each)) && (picks?.(each) ?? true));
    return some.filter((_, at) => !shard || at % shard.count === shard.index - 1);
  }
  const names = (each: Schedule) => [each.id, each.kind, ...(mayRecover(each) ? ['recovery'] : [])];
  const unknown = replay.find((name) => !plan.some((each) => names(each).includes(parentOf(name))));
  if (unknown !== undefined) throw new UnknownSchedule(unknown, plan);
  return plan.filter((each) => replay.some((name) => names(each).includes(parentOf(name))));
}

/**
 * Selects which of the discovered recovery schedules to run.
 * @throws UnknownSchedule
 */
export function chosenRecoveries(found: readonly Schedule[], plan: readonly Schedule[], choice: Choice): Schedule[] {
  const { replay, isQuick, picks } = choice;
  const unknown = replay?.find((name) => parentOf(name) !== name && !found.some(({ id }) => id === name));
  if (unknown !== undefined) throw new UnknownSchedule(unknown, [...plan, ...found]);
  return found.filter((each, at) => isAsked(each, choice) && (!isQuick || at === 0) && (picks?.(each) ?? true));
}
