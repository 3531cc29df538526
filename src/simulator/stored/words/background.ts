import { formatDuration } from '../../../common/base/time.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { type GroupChanged, type GroupMember, memberName } from '../../trace/group-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { kafkaEventText, partialAssignmentText } from './kafka-events.ts';

const removals = {
  left: 'it has left',
  'session-timeout': 'no heartbeat within session.timeout.ms',
  'rebalance-timeout': 'it did not join again in time',
  'sync-timeout': 'it did not fetch its assignment in time',
  fenced: 'another member has taken its group.instance.id',
};
const positionCauses = {
  committed: 'the committed offset',
  seek: 'seek',
  skipped: 'there is nothing to deliver before it',
  truncated: 'the new leader has a shorter log',
};
const deletions = {
  'retention-time': 'retention.ms',
  'retention-size': 'retention.bytes',
  'delete-records': 'DeleteRecords',
};

/** The line of a snapshot about an event other than an operation. Null if a snapshot omits the event. */
export function backgroundText(event: TraceEvent, world: WorldState): string | null {
  const log = 'partition' in event ? `${event.topic}-${event.partition}` : '';
  switch (event.kind) {
    case 'record-queued':
      return `queued for ${log}; the broker knows nothing of it yet`;
    case 'effect-done':
      return `${event.effect}${event.event === null ? '' : ` for ${event.event}`} is done, outside the databases`;
    case 'notified':
      return `${event.session} gets a notification on ${event.channel}${event.payload && `: ${event.payload}`}`;
    case 'still-asleep':
      return `${event.actor} still waits for a notification`;
    case 'step-waited':
      return `the step took ${formatDuration(event.milliseconds)}`;
    case 'group-waits': {
      const members = event.members.map(
        ({ name, why, milliseconds }) => `${name} (${why}, ${formatDuration(milliseconds)})`,
      );
      return `group ${event.group} waits for ${members.join(', ')}`;
    }
    case 'code-failed':
      return `the code of ${event.actor} fails${event.missingName === null ? '' : `: :${event.missingName} has no value`}`;
    case 'group-changed':
      return `group ${event.group}: ${event.state}, ${event.protocol ? 'epoch' : 'generation'} ${event.generation}, ${memberNames(event) || 'no members'}`;
    case 'member-removed':
      return `${event.process ?? event.memberId} is out of group ${event.group}: ${removals[event.why]}`;
    case 'membership-lost':
      if (event.cause === 'REBALANCE_IN_PROGRESS')
        return `group ${event.group} rebalances, so ${event.process} has to rejoin`;
      if (event.cause === 'ILLEGAL_GENERATION')
        return `${event.process} learns that group ${event.group} has a newer generation, and has to join anew`;
      if (event.cause === 'max.poll.interval.ms')
        return `${event.process} has not polled within max.poll.interval.ms; its client takes it out of group ${event.group}`;
      return `${event.process} learns that it is out of group ${event.group}: ${event.cause}`;
    case 'assignment-changed':
      if (event.added || world.groups.get(event.group)?.topics) return partialAssignmentText(event);
      if (event.cause === 'lost') return `${event.process} has lost its partitions`;
      if (event.cause === 'revoked') return `${event.process} gives its partitions up`;
      return `${event.process} is given ${event.partitions.map((partition) => `${event.topic}-${partition}`).join(', ') || 'no partition'}`;
    case 'position-moved': {
      if (world.partition(event.topic, event.partition).end === 0) return null;
      const reset = `no usable offset, auto.offset.reset=${world.groups.get(event.group)?.reset ?? ''}`;
      const cause = event.cause === 'reset' ? reset : positionCauses[event.cause];
      return `${log}: reads on at offset ${event.offset} (${cause})`;
    }
    case 'log-start-moved':
      return `${log}: records ${event.from} to ${event.offset - 1} are deleted (${deletions[event.cause]}); the log starts at ${event.offset}`;
    case 'log-truncated':
      return `${log}: the new leader has nothing from offset ${event.offset} on`;
    case 'offset-expired':
      return `group ${event.group}: its committed offset ${event.offset} of ${log} has expired (offsets.retention.minutes)`;
    case 'offset-committed':
      if (!event.unasked || event.process === null) return null;
      return `the client of ${event.process} commits offset ${event.offset} of ${log} of its own accord`;
    case 'commit-refused':
      return `a commit of ${event.process} is refused: ${event.code} (${event.exception})`;
    case 'session-ended': {
      const session = event.session === '' ? event.actor : `${event.actor}.${event.session}`;
      return `the server has ended the session of ${session}${event.timeout ? ` (${event.timeout})` : ''}, which does not know yet`;
    }
    default:
      return kafkaEventText(event);
  }
}

/** Lists a group's members, with their partitions if the group is stable. */
export function memberNames(group: GroupChanged): string {
  return group.members
    .map(
      (member) => memberName(member, group) + (group.state === 'Stable' ? ` [${partitionsOf(member).join(', ')}]` : ''),
    )
    .join(', ');
}

function partitionsOf({ partitions, byTopic }: GroupMember): readonly (number | string)[] {
  if (!byTopic) return partitions;
  return Object.entries(byTopic).flatMap(([topic, numbers]) => numbers.map((partition) => `${topic}-${partition}`));
}
