// The steps `start` and `stop`.

import { limits } from '../../../common/base/limits.ts';
import { isRebalancing } from '../../trace/group-event.ts';
import type { AbsentMember } from '../../trace/wait-event.ts';
import { initialRebalanceDelay } from '../clients/consumer-session.ts';
import { FaultPlan } from '../operations/fault-plan.ts';
import type { Process } from '../participants/process.ts';
import { listAbsentMembers } from '../world/group-waits.ts';
import type { World } from '../world/world.ts';
import { findActivity } from './activity.ts';
import { skipParticipant, skipStep } from './skip-step.ts';

export async function startProcess(process: Process, world: World): Promise<void> {
  if (process.state !== 'dead') {
    const details = { activity: findActivity(process, world) };
    return skipStep(world.recorder, { why: 'running', subject: process.name, details });
  }
  process.start();
  process.consumer?.finishImpliedJoin(world.now() + initialRebalanceDelay);
  const group = process.consumer?.spec.partitions === null ? process.group : null;
  if (!group || world.broker.outages.isDown) return;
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

/**
 * Lets a member that is about to poll wait for its partitions, and returns whether it has got them. Like `start`, it does
 * not wait for an absent member, unless that is the one that it left behind when it crashed.
 */
export async function awaitAssignment(process: Process, world: World): Promise<boolean> {
  const { consumer, name } = process;
  const isAboutToPoll = process.state === 'ready' && !process.isWorking && consumer?.polled.isEmpty;
  if (!isAboutToPoll || consumer.client.membershipState === null || world.broker.outages.isDown) return false;
  const { client, group } = consumer;
  client.rejoinIfNeeded(world.now());
  world.recordKafkaEvents();
  if (!client.awaitsAssignment) return false;
  const limit = world.now() + limits.settlingMilliseconds;
  const isOwnMember = (member: AbsentMember) =>
    member.why === 'dead' && [name, client.config['client.id']].includes(member.name);
  await recordWait(world, async () => {
    while (client.awaitsAssignment && listAbsentMembers(world, group.name).every(isOwnMember))
      if (!(await advanceToKafkaTimer(world, limit))) return;
  });
  return !client.awaitsAssignment;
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
  if (process.consumer) process.consumer.isStopping = true;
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
