import { memberNames } from '../../stored/words/background.js';
import type { TraceEvent } from '../../trace/event.js';
import type { PositionMoved } from '../../trace/group-event.js';
import type { WorldState } from '../../trace/world-state.js';
import type { Wording } from '../../wording/wordings.js';

/** Describes a background event, such as a rebalance, retention or an auto-commit. Returns null for other events. */
export function backgroundEventText(event: TraceEvent, { background }: Wording): string | null {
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

/** Says from which offset a consumer continues. Returns null if the partition has never had a record. */
export function positionText(moved: PositionMoved, world: WorldState, { step }: Wording): string | null {
  if (world.partition(moved.topic, moved.partition).end === 0) return null;
  const reset = world.groups.get(moved.group)?.reset ?? '';
  return step.position(`${moved.topic}-${moved.partition}`, moved.offset, moved.cause, reset);
}
