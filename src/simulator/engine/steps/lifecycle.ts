// The steps `start` and `stop`.

import { limits } from '../../../common/base/limits.js';
import { isRebalancing } from '../../trace/group-event.js';
import { FaultPlan } from '../operations/fault-plan.js';
import type { Process } from '../participants/process.js';
import { listAbsentMembers } from '../world/group-waits.js';
import type { World } from '../world/world.js';
import { findActivity } from './activity.js';
import { skipParticipant, skipStep } from './skip-step.js';

export async function startProcess(process: Process, world: World): Promise<void> {
  if (process.state !== 'dead') {
    const details = { activity: findActivity(process, world) };
    return skipStep(world.recorder, { why: 'running', subject: process.name, details });
  }
  process.start();
  const group = process.consumer?.spec.partitions === null ? process.group : null;
  if (!group) return;
  process.isJoining = true;
  await recordWait(world, () => awaitStableGroup(group.name, world));
  process.isJoining = false;
}

/** Runs `act`, and records the virtual time that it took. */
export async function recordWait(world: World, act: () => Promise<void>): Promise<void> {
  const before = world.now();
  await act();
  if (world.now() > before) world.recorder.emit({ kind: 'step-waited', milliseconds: world.now() - before });
}

/** Gives up as soon as the group needs a member that only a step or a timeout can move. */
async function awaitStableGroup(group: string, world: World): Promise<void> {
  const { recorder } = world;
  const limit = world.now() + limits.settlingMilliseconds;
  while (isRebalancing(recorder.monitor.world.memberships.get(group))) {
    const members = listAbsentMembers(world, group);
    if (members.length > 0) return recorder.emit({ kind: 'group-waits', group, members });
    if (!(await advanceToKafkaTimer(world, limit))) return skipStep(recorder, { why: 'unsettled', subject: group });
  }
}

/** Returns false if no timer of the broker or a client fires by `limit`. */
export async function advanceToKafkaTimer(world: World, limit: number): Promise<boolean> {
  const due = world.network.nextInstant(limit);
  if (due === null) return false;
  await world.advance(Math.max(0, due - world.now()));
  await world.lockWaits.resumeSenders();
  return true;
}

/** A frozen process cannot handle a signal. */
export async function stopProcess(process: Process, world: World): Promise<void> {
  const { state } = process;
  if (state === 'dead' || state === 'frozen') return skipParticipant(process, state);
  process.isShutDown = true;
  await finishAndExit(process, world);
}

/** If the process has to wait for a reply, this returns early and the shutdown continues when the reply arrives. */
async function finishAndExit(process: Process, world: World): Promise<void> {
  const finishUnit = async () => (process.hasAcceptedWork ? process.runUnit(new FaultPlan([]), null) : 'idle');
  while (process.state === 'ready' && process.hasAcceptedWork) {
    const result = await world.runWithTimers(process, finishUnit);
    await world.lockWaits.resumeSenders();
    if (result === 'stopped' || result === 'idle') break;
  }
  if (process.waiting && process.hasAcceptedWork) process.whenResumed(() => finishAndExit(process, world));
  else await process.end('stopped');
}
