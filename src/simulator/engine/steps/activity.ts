// Describes what keeps a process alive, or a member in its group, for the advice on a skipped step.

import type { GroupMember } from '../../trace/group-event.ts';
import type { Activity, RemainingMember } from '../../trace/skip-event.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { Process } from '../participants/process.ts';
import type { World } from '../world/world.ts';

/** The process must be alive. */
export function findActivity({ name, state, isShutDown }: Process, { recorder }: World): Activity {
  if (state === 'frozen') return 'frozen';
  if (!isShutDown) return 'running';
  const awaited = eventsOf(recorder.events, 'operation').findLast(({ actor }) => actor === name);
  return awaited?.server === 'blocked' ? 'stopping-at-lock' : 'stopping-at-reply';
}

export function describeMember({ memberId, process: name, instanceId }: GroupMember, world: World): RemainingMember {
  const member = { name: name ?? memberId, isStatic: instanceId !== null };
  // After a restart, the participant has a new client, and its old member is still in the group.
  const consumer = world.consumers().find(({ client }) => client.memberId === memberId);
  if (!consumer) return { ...member, activity: 'silent' };
  const process = world.processes.get(consumer.owner);
  if (!process) return { ...member, activity: consumer.frozen ? 'silent' : 'scripted' };
  const activity = findActivity(process, world);
  return { ...member, activity: activity === 'frozen' ? 'silent' : activity };
}
