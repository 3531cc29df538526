// A timer that fires while a statement is pending makes that statement slow, which counts as one fault. The statement may
// then outlast further timers. To keep the search finite, the clock goes on only until something new happens: a line
// sets its first timer or sends its first operation since then, or a process ends.

import { limits } from '../../common/base/limits.ts';
import { earliest } from '../../common/base/time.ts';
import { isSqlOperation } from '../../common/model/names.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { PendingCall } from '../instance/instance.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';
import type { ModuleProcess } from './module-process.ts';
import { type ModuleState, SlowStatements } from './module-state.ts';
import { digestStoredData, movesClock } from './timer-activity.ts';

function listStates(processes: readonly ModuleProcess[]): ModuleState[] {
  return processes.flatMap(({ current }) => current ?? []);
}

function listTimers(processes: readonly ModuleProcess[]): VirtualTimer[] {
  return listStates(processes).flatMap(({ instance }) => instance.timers.pending.filter(movesClock));
}

/** Returns the sites of the operations that the timers have led to. */
async function advanceTo(
  instant: number,
  world: World,
  processes: readonly ModuleProcess[],
  records: readonly SlowStatements[],
): Promise<PendingCall['codeLine'][]> {
  const listCalls = () => listStates(processes).flatMap(({ instance }) => instance.calls);
  const earlierCalls = listCalls();
  for (const { origin, dueAt } of listTimers(processes))
    if (dueAt <= instant) for (const { origins } of records) origins.add(origin);
  await world.advance(instant - world.now());
  return listCalls().flatMap((call) => (earlierCalls.includes(call) ? [] : [call.codeLine]));
}

/** Moves the clock although operations are pending. */
export async function beginSlowStatements(milliseconds: number, world: World, processes: readonly ModuleProcess[]) {
  const records = listStates(processes).map((state) => {
    const statements = state.instance.calls.filter(({ signal }) => isSqlOperation(signal.call.name));
    state.slow = new SlowStatements(statements);
    return state.slow;
  });
  const newSites = await advanceTo(world.now() + milliseconds, world, processes, records);
  for (const site of newSites) for (const { sites } of records) sites.add(site);
}

/**
 * Call it when a slow statement is the only pending operation. `onAdvance` gets each move of the clock.
 * Returns false if waiting longer brings nothing new.
 */
export async function extendSlowStatement(
  world: World,
  processes: readonly ModuleProcess[],
  onAdvance: (milliseconds: number) => void,
): Promise<boolean> {
  const states = listStates(processes);
  const slow = states.find((state) => state.instance.calls.some((call) => state.slow?.includes(call)))?.slow;
  if (!slow) return false;
  slow.extensions++;
  const data = digestStoredData(world.recorder.monitor.world);
  for (const { timers } of states) timers.review(data);
  const isHeartbeat = (timer: VirtualTimer) => states.some(({ timers }) => timers.isHeartbeat(timer));
  for (let count = 0; count < limits.modules.slowStatement.silentFirings; count++) {
    const timers = listTimers(processes);
    const fresh = timers.filter(({ origin }) => !slow.origins.has(origin));
    const stops = fresh.length > 0 ? [...fresh, ...timers.filter(isHeartbeat)] : timers;
    const instant = earliest(stops.map(({ dueAt }) => dueAt));
    if (instant === null) return false;
    onAdvance(instant - world.now());
    const sites = await advanceTo(instant, world, processes, [slow]);
    const hasNewSite = sites.some((site) => !slow.sites.has(site));
    for (const site of sites) slow.sites.add(site);
    if (fresh.length > 0 || hasNewSite || listStates(processes).length < states.length) return true;
    if (sites.length > 0) return false;
  }
  return false;
}
