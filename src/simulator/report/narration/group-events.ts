// Converts consumer group and read position events to moments.

import { formatGeneration } from '../../../common/model/generation.ts';
import { durationText } from '../../../common/text/duration.ts';
import type { Wording } from '../../messages/wordings.ts';
import { brokerId } from '../../picture/nodes.ts';
import {
  type AssignmentChanged,
  type GroupChanged,
  type GroupMember,
  isRebalancing,
  memberName,
  type PositionMoved,
} from '../../trace/group-event.ts';
import { describeGroupWait, type GroupWaits, type StepWaited } from '../../trace/wait-event.ts';
import { backgroundMoment } from './background.ts';
import type { LazyText, Moment, StepContext } from './moment.ts';
import { partitionNote } from './places.ts';

export function groupMoment(event: GroupChanged): Moment {
  const { group, state, members } = event;
  const generation = formatGeneration(event.generation, event.protocol);
  const describeAssignments = (wording: Wording) =>
    members
      .map((member) => {
        const name = memberName(member, event);
        const topics = formatTopicAssignments(member, wording);
        return topics
          ? wording.kafka.hasPartitions(name, topics)
          : wording.moments.group.assignment(name, member.partitions);
      })
      .join('; ');
  const label = members.length === 0 ? 'emptyGroup' : 'rebalance';
  const moment = backgroundMoment(event, brokerId, label, (words, { wording }) => {
    if (isRebalancing(event))
      return words.groupRebalancing(group, members.map((member) => memberName(member, event)).join(', '));
    if (members.length === 0) return state === 'Dead' ? words.groupDeleted(group) : words.groupEmpty(group);
    return words.groupStable(group, generation, describeAssignments(wording));
  });
  return {
    ...moment,
    sentences: ({ wording }) => {
      const words = wording.moments.group;
      if (isRebalancing(event)) return [words.rebalancing(group)];
      if (members.length === 0) return [state === 'Dead' ? words.deleted(group) : words.empty(group)];
      return [words.stable(group, generation, describeAssignments(wording))];
    },
  };
}

export function groupWaitMoment(event: GroupWaits): Moment {
  const text: LazyText<string> = ({ language }) => describeGroupWait(event.group, event.members)[language];
  return {
    ...backgroundMoment(event, brokerId, 'rebalance', (_, format) => text(format)),
    brief: (format) => [{ text: text(format), tone: 'warning' }],
  };
}

/** Null if the step's heading says how long it took. */
export function stepWaitMoment(event: StepWaited, { began: { action, actor } }: StepContext): Moment | null {
  if (action === 'start' || actor === null) return null;
  return backgroundMoment(event, actor, 'rebalance', (_, { words, language }) =>
    words.waitsForGroup(actor, durationText(event.milliseconds, language)),
  );
}

/** The member's partitions with their topics; null in a group with one topic. */
function formatTopicAssignments({ byTopic }: GroupMember, { kafka }: Wording): string | null {
  if (!byTopic) return null;
  return Object.entries(byTopic)
    .flatMap(([topic, partitions]) => (partitions.length > 0 ? kafka.partitionsOf(topic, partitions) : []))
    .join(' + ');
}

export function assignmentMoment(event: AssignmentChanged, { events, scenario, world }: StepContext): Moment | null {
  const { process, topic, cause, removed, added = event.partitions } = event;
  const label = cause === 'discovered' ? 'add-partitions' : 'rebalance';
  if (cause === 'revoked' && removed)
    return backgroundMoment(event, brokerId, label, (_, { wording: { kafka } }) =>
      kafka.releasesPartitions(
        process,
        kafka.partitionsOf(topic, removed),
        !world.memberships.get(event.group)?.protocol,
      ),
    );
  // A group that reads several topics emits one assignment event per topic.
  const hasSeveralTopics = scenario.topics.length > 1;
  const hasSameCause = (other: (typeof events)[number] | undefined) =>
    other?.kind === event.kind && other.process === process && other.cause === cause;
  const followsSameCause = hasSeveralTopics && hasSameCause(events[events.indexOf(event) - 1]);
  const precedesSameCause = hasSeveralTopics && hasSameCause(events[events.indexOf(event) + 1]);
  if (cause === 'revoked' || cause === 'lost')
    return followsSameCause
      ? null
      : backgroundMoment(event, brokerId, label, (words) => words.partitionsReleased(process, cause));
  const isOneOfSeveral = followsSameCause || precedesSameCause;
  if (added.length === 0 && (removed || isOneOfSeveral)) return null;
  return backgroundMoment(event, brokerId, label, (words, format) =>
    words.assigned(process, added.map((partition) => format.partition({ topic, partition }, 'alone')).join(', ')),
  );
}

export function positionMoment(event: PositionMoved, { world, abortedBefore }: StepContext): Moment {
  const { process, group, topic, partition, offset, cause } = event;
  const texts: LazyText<string[]> = (format) => {
    const { step, kafka } = format.wording;
    const log = world.partition(topic, partition);
    const note = partitionNote(event, world, format);
    if (cause === 'skipped') {
      const isMarker = log.markers.some((marker) => marker.offset === offset - 1);
      const hasAborted = abortedBefore(event).length > 0;
      let reason: 'aborted' | 'marker' | 'gap' = 'gap';
      if (hasAborted) reason = 'aborted';
      else if (isMarker) reason = 'marker';
      return [kafka.movesPast(offset, note, reason)];
    }
    // Omit the position in a partition that never had a record.
    if (log.end === 0 && cause !== 'truncated') return [];
    return [step.position(note, offset, cause, world.groups.get(group)?.reset ?? '')];
  };
  return {
    kind: 'background',
    event,
    actor: process,
    label: ({ wording }) => wording.moments.positionLabel(offset),
    sentences: (format) => texts(format).map((text) => `${process} ${text}`),
    brief: (format) => texts(format).map((text) => ({ text, tone: 'quiet', lacksActor: true })),
  };
}
