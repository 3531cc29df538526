/** Snapshots use this file too, so a change here can change stored output. */
import type { TraceEvent } from '../../trace/event.js';
import type { GroupChanged } from '../../trace/group-event.js';
import { eventsOf } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import type { ReportWords } from '../stored-words/words.js';

/** Lists a group's members, with their partitions if the group is stable. */
export function memberNames({ state, members }: GroupChanged): string {
  const hasSeveralMembers = (name: string) => members.filter(({ process }) => process === name).length > 1;
  return members
    .map(({ memberId, process, partitions }) => {
      // After a restart, the old member stays until its session times out. Only the member id distinguishes the two.
      const name = process === null || hasSeveralMembers(process) ? memberId : process;
      return state === 'Stable' ? `${name} [${partitions.join(', ')}]` : name;
    })
    .join(', ');
}

/** Describes a background event, such as a rebalance, retention or an auto-commit. Returns null for other events. */
export function backgroundEventText(event: TraceEvent, { background }: ReportWords): string | null {
  switch (event.kind) {
    case 'record-queued':
      return background.queued(`${event.topic}-${event.partition}`);
    case 'effect-done':
      return background.effect(event.effect, event.event);
    case 'group-changed': {
      return background.group(event.group, event.state, event.generation, memberNames(event) || background.noMembers);
    }
    case 'member-removed':
      return background.removed(event.process ?? event.memberId, event.group, event.why);
    case 'membership-lost':
      return background.membershipLost(event.process, event.group, event.cause);
    case 'assignment-changed': {
      if (event.cause === 'revoked' || event.cause === 'lost')
        return background.partitionsReleased(event.process, event.cause);
      return background.assigned(event.process, event.partitions.map((each) => `${event.topic}-${each}`).join(', '));
    }
    case 'log-start-moved':
      return background.logStart(`${event.topic}-${event.partition}`, event.from, event.offset, event.cause);
    case 'log-truncated':
      return background.truncated(`${event.topic}-${event.partition}`, event.offset);
    case 'offset-expired':
      return background.expired(event.group, `${event.topic}-${event.partition}`, event.offset);
    case 'offset-committed':
      if (!event.unasked || event.process === null) return null;
      return background.committed(event.process, `${event.topic}-${event.partition}`, event.offset);
    case 'commit-refused':
      return background.commitRefused(event.process, event.code, event.exception);
    case 'session-ended':
      return background.sessionEnded(
        event.session === '' ? event.actor : `${event.actor}.${event.session}`,
        event.timeout,
      );
    default:
      return null;
  }
}

/** Describes the members of each live group that has no `group-changed` event in `events`. */
export function membershipTexts(world: WorldState, events: readonly TraceEvent[], wording: ReportWords): string[] {
  const reported = new Set(eventsOf(events, 'group-changed').map(({ group }) => group));
  const others = [...world.memberships.values()].filter(({ group, state }) => !reported.has(group) && state !== 'Dead');
  return others.flatMap((group) => backgroundEventText(group, wording) ?? []);
}
