import { keyOf } from '../change.js';
import { databaseCount } from '../database-names.js';
import { isRequest, ordersOf, sharePartition } from '../inputs.js';
import type { ChangeFault, Overlap, Site } from '../schedule.js';
import type { Service } from '../service-file/service.js';
import { interleaves } from './footprint.js';
import type { Plan, Planning } from './planning.js';
import { distinct, isWork, sortedSites } from './sites.js';

/** The limits are small, because a difference is compared with every order of the backlog's inputs. */
const most = { backlogs: 2, inputs: 20, orders: 24, changes: 4 };

/** Splits the input into possible backlogs: consecutive records, or consecutive requests. */
export function runsOf(service: Service): number[][] {
  const runs: number[][] = [];
  for (const [index, { kind }] of service.input.entries()) {
    const run = runs.at(-1) ?? [];
    const fits = service.input[index - 1]?.kind === kind && run.length < most.inputs;
    if (fits && ordersOf(service, [...run, index]).length <= most.orders) run.push(index);
    else runs.push([index]);
  }
  return runs;
}

export function backlogOf({ reference }: Planning, inputs: readonly number[]): Overlap {
  return { way: 'backlog', inputs, copies: 1, interleaves: interleaves(reference, inputs) };
}

/** Plans the schedules that use a backlog, grouped by schedule kind. */
export function backlogPlans(planning: Planning): Record<'backlog' | 'race' | 'deploy' | 'rebalance', Plan[]> {
  const { service, reference, mayCopy } = planning;
  const { judge, subscriptions } = reference;
  const hasQueue =
    subscriptions.topics.length + subscriptions.slots.length > 0 || judge.roles.tablesOf('outbox').length > 0;
  const plans: ReturnType<typeof backlogPlans> = { backlog: [], race: [], deploy: [], rebalance: [] };
  for (const inputs of runsOf(service)
    .filter(({ length }) => length > 1 && hasQueue)
    .slice(0, most.backlogs)) {
    const feed = backlogOf(planning, inputs);
    const [head = 0, middle = 0] = [inputs[0], inputs[Math.floor(inputs.length / 2)]];
    const at = (kind: ChangeFault['kind'], site: Site, copies: 1 | 2 = 1): Plan => ({
      feed: { ...feed, copies },
      faults: [{ kind, site, earlier: countEarlier(planning, inputs, site) }],
    });
    const [first, later] = [queuedSites(planning, head), queuedSites(planning, middle)];
    plans.backlog.push(
      { feed, faults: [] },
      ...first.flatMap((site) => [at('error', site), at('kill', site)]),
      ...later.flatMap((site) => [at('error', site), at('kill', site)]),
    );
    const handled = planning.sites.byInput[head]?.find(({ site, followsFetch }) => followsFetch && isWork(site.change));
    const begin = handled?.site ?? first.find(({ change }) => change.kind !== 'commit');
    if (begin) plans.deploy.push(at('sigterm', begin));
    if (handled && mayCopy && subscriptions.readers.length > 0)
      plans.rebalance.push(at('join', handled.site), at('leave', handled.site, 2));
    // Within one partition, only a consumer that processes records concurrently can race with itself.
    if (handled && inputs.slice(1).some((input) => sharePartition(service, head, input)))
      plans.race.push(at('delay', handled.site));
  }
  return plans;
}

/**
 * Returns the fault points that an input reaches after the backlog is released. A request's own COMMIT happens earlier
 * and is excluded.
 */
function queuedSites({ service, sites }: Planning, input: number): Site[] {
  const found = (sites.byInput[input] ?? []).filter(({ site }) => isWork(site.change));
  const own = isRequest(service.input[input]) ? found.findIndex(({ site }) => site.change.kind === 'commit') : -1;
  return distinct(sortedSites(found.slice(own + 1))).slice(0, most.changes * databaseCount(service));
}

function countEarlier({ sites }: Planning, inputs: readonly number[], { input, change }: Site): number {
  const earlier = inputs.flatMap((each) => (each < input ? (sites.byInput[each] ?? []) : []));
  return earlier.filter(({ site }) => keyOf(site.change) === keyOf(change)).length;
}
