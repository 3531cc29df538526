// Explains why a member of a group reads nothing, although the group has records left.

import { formatDuration } from '../../../common/base/time.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isRebalancing, memberPartitions } from '../../trace/group-event.ts';
import { isEmptyPoll } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';
import { describeGroupWait, describeRebalance } from '../../trace/wait-event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { estimateRebalance, listAbsentMembers } from '../world/group-waits.ts';
import type { WatchedStep } from './run-warning.ts';

function findsNothing(name: string, { en, ru }: LocalText): LocalText {
  return { en: `${name} finds nothing to read: ${en}`, ru: `${name} не находит записей: ${ru}` };
}

const texts = {
  waits: (wait: LocalText, time: string): LocalText => ({
    en: `${wait.en}. Put "advance: ${time}" before this step, or let all processes go on with "run: { until: idle }"`,
    ru: `${wait.ru}. Добавьте перед этим шагом "advance: ${time}" или дайте поработать всем процессам: "run: { until: idle }"`,
  }),
  otherOwner: (group: string, owner: string): LocalText => ({
    en: `group ${group} has given the partition with records to ${owner}. Run ${owner} instead, or keep it out of the group: a process that is first named with "start" is absent until then`,
    ru: `партицию с записями группа ${group} отдала ${owner}. Запустите ${owner} или не пускайте его в группу: процесс, который впервые упомянут в "start", до этого шага не работает`,
  }),
};

const groupEventKinds: readonly TraceEvent['kind'][] = ['group-changed', 'assignment-changed', 'membership-lost'];

export function explainIdleMember(watched: WatchedStep, events: readonly TraceEvent[]): LocalText | null {
  const { step, world } = watched;
  if (step.action !== 'run') return null;
  const { group, consumer } = world.participant(step.actor);
  const lastOperation = eventsOf(events, 'operation').findLast(({ actor }) => actor === step.actor);
  if (!group || consumer?.spec.partitions !== null || !lastOperation || !isEmptyPoll(lastOperation)) return null;
  const state = world.recorder.monitor.world;
  const membership = state.memberships.get(group.name);
  const backlog = topicsOf(group)
    .flatMap((topic) => state.partitions.get(topic) ?? [])
    .filter(({ topic, partition, start, end }) => end > (state.committed(group.name, topic, partition) ?? start));
  if (!membership || backlog.length === 0) return null;
  const needsRecord = (step.until !== null && step.until !== 'idle') || step.faults.length > 0;
  // A plain `run` may be there to let the member rejoin, or to show that the group is not ready.
  const isDeliberate = isFollowedByWait(watched) || events.some(({ kind }) => groupEventKinds.includes(kind));
  const absentMembers = listAbsentMembers(world, group.name);
  if (isRebalancing(membership)) {
    if (isDeliberate && !needsRecord && step.until === null) return null;
    const time = estimateRebalance(world, group.name);
    const rebalance = describeRebalance(group.name, time);
    const duration = formatDuration(time.milliseconds);
    const wait = absentMembers.length > 0 ? describeGroupWait(group.name, absentMembers) : rebalance;
    return findsNothing(step.actor, texts.waits(wait, duration));
  }
  const owners = membership.members.filter((member) =>
    backlog.some(({ topic, partition }) => memberPartitions(member, topic).includes(partition)),
  );
  if (owners.some(({ memberId }) => memberId === consumer.client.memberId)) return null;
  const absentOwners = absentMembers.filter(({ name }) => owners.some(({ process }) => process === name));
  if (absentOwners.length > 0 && (needsRecord || !isDeliberate)) {
    // The others learn of the rebalance with their next heartbeat.
    const heartbeat = consumer.client.heartbeatInterval;
    const duration = formatDuration(Math.max(...absentOwners.map(({ milliseconds }) => milliseconds)) + heartbeat);
    return findsNothing(step.actor, texts.waits(describeGroupWait(group.name, absentOwners), duration));
  }
  const owner = owners[0]?.process;
  return needsRecord && owner ? findsNothing(step.actor, texts.otherOwner(group.name, owner)) : null;
}

const skippedActions: readonly Step['action'][] = ['run', 'join', 'say'];

/** Authors often write a `run` to show that a member gets nothing, and then let the group settle. */
function isFollowedByWait({ laterSteps }: WatchedStep): boolean {
  for (const { action } of laterSteps())
    if (!skippedActions.includes(action)) return action === 'advance' || action === 'run-all';
  return false;
}
