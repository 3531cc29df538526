// The moments of all events but operations.

import { limits } from '../../base/limits.js';
import { sessionName } from '../../model/session-name.js';
import { brokerId, databaseId } from '../../picture/cast.js';
import { differenceLines } from '../../stored/problems/difference.js';
import { stopText } from '../../stored/problems/stop.js';
import { durationText } from '../../text/duration.js';
import type { ClockAdvanced, OperationDone, ProcessChanged, TraceEvent } from '../../trace/event.js';
import { type GroupChanged, isRebalancing, memberName } from '../../trace/group-event.js';
import { isOptionalOperation } from '../../trace/own-program.js';
import type { TransactionChange } from '../../trace/session-history.js';
import type { Wording } from '../../wording/wordings.js';
import type { Formatter } from '../formatter.js';
import type { Line, Moment, StepContext, Write } from './moment.js';
import { outcomeMoment } from './outcome.js';
import { partitionNote } from './reply.js';

type OtherEvent = Exclude<TraceEvent, OperationDone | ClockAdvanced>;
type Teller<Event> = (event: Event, context: StepContext) => Moment | null;
type Label = keyof Wording['moments']['labels'];

/** Null for the events that a heading, an operation, a table or the end of the report tells. */
const tellers: { readonly [Event in OtherEvent as Event['kind']]: Teller<Event> | null } = {
  concluded: outcomeMoment,
  process: (event) => processMoment(event, event.state),
  'rows-committed': (event, { world }) => {
    const replica = world.replicas.get(event.database);
    if (!replica) return null;
    return alone(event, databaseId(event.database), named('replay'), ({ wording }) =>
      wording.moments.world.replays(event.database, replica.of),
    );
  },
  'session-ended': (event) =>
    background(event, event.actor, 'sessionEnded', (words) =>
      words.sessionEnded(sessionName(event.actor, event.session), event.timeout),
    ),
  'record-queued': (event) =>
    background(event, event.actor, 'enqueue', (words, format) => words.queued(format.partition(event))),
  'log-start-moved': (event) =>
    background(event, brokerId, 'deleted', (words, format) =>
      words.logStart(format.partition(event, 'alone'), event.from, event.offset, event.cause),
    ),
  'log-truncated': (event) =>
    background(event, brokerId, 'truncated', (words, format) =>
      words.truncated(format.partition(event, 'alone'), event.offset),
    ),
  'offset-committed': (event) => {
    const { process, unasked, offset } = event;
    if (!unasked || process === null) return null;
    return background(event, process, 'commit', (words, format) =>
      words.committed(process, format.partition(event), offset),
    );
  },
  'offset-expired': (event) =>
    background(event, brokerId, 'expired', (words, format) =>
      words.expired(event.group, format.partition(event), event.offset),
    ),
  'commit-refused': (event) =>
    background(event, event.process, 'commit', (words) =>
      words.commitRefused(event.process, event.code, event.exception),
    ),
  'group-changed': groupMoment,
  'member-removed': (event) =>
    background(event, brokerId, 'removed', (words) =>
      words.removed(event.process ?? event.memberId, event.group, event.why),
    ),
  'membership-lost': (event) =>
    background(event, event.process, event.cause === 'max.poll.interval.ms' ? 'latePoll' : 'mustRejoin', (words) =>
      words.membershipLost(event.process, event.group, event.cause),
    ),
  'assignment-changed': (event) => {
    const { process, topic, partitions, cause } = event;
    return background(event, brokerId, cause === 'discovered' ? 'add-partitions' : 'rebalance', (words, format) =>
      cause === 'revoked' || cause === 'lost'
        ? words.partitionsReleased(process, cause)
        : words.assigned(
            process,
            partitions.map((partition) => format.partition({ topic, partition }, 'alone')).join(', '),
          ),
    );
  },
  'position-moved': (event, { world }) => {
    const { process, group, topic, partition, offset, cause } = event;
    // The position in a partition that has never had a record says nothing.
    const texts: Write<string[]> = (format) =>
      world.partition(topic, partition).end === 0
        ? []
        : [
            format.wording.step.position(
              partitionNote(event, world, format),
              offset,
              cause,
              world.groups.get(group)?.reset ?? '',
            ),
          ];
    return {
      kind: 'background',
      event,
      actor: process,
      label: ({ wording }) => wording.moments.positionLabel(offset),
      sentences: (format) => texts(format).map((text) => `${process} ${text}`),
      brief: (format) => texts(format).map((text) => ({ text, tone: 'quiet', lacksActor: true })),
    };
  },
  'step-skipped': (event) =>
    failure(event, isOptionalOperation(event) ? 'quiet' : 'bad', ({ wording: { step } }) => {
      const text = step.skipped[event.why](event.subject, event.holds, event.occurrence);
      return [event.of ? step.ofStep(event.of.step, text) : text];
    }),
  'run-stopped': (event) => failure(event, 'bad', ({ wording }) => [stopText(event, wording)]),
  expectation: (event) =>
    event.met ? null : failure(event, 'difference', ({ wording }) => differenceLines(event, wording, limits.report)),
  'world-began': null,
  'step-began': null,
  'step-ended': null,
  'drain-began': null,
  'run-ended': null,
  'record-appended': null,
  'partitions-added': null,
  'broker-changed': null,
  'effect-done': null,
  'query-answered': null,
  'fault-unfired': null,
  'program-failed': null,
  'program-log': null,
  'transaction-left-open': null,
  'log-compacted': null,
  'replicas-changed': null,
  'transaction-began': null,
  'transaction-changed': null,
  'marker-appended': null,
  'offset-pending': null,
  'pause-changed': null,
};

export function eventMoment(event: OtherEvent, context: StepContext): Moment | null {
  // The teller always matches the kind, but TypeScript cannot prove it after the lookup.
  return (tellers[event.kind] as Teller<OtherEvent> | null)?.(event, context) ?? null;
}

export function groupMoment(event: GroupChanged): Moment {
  const { group, state, generation, members } = event;
  const moment = background(event, brokerId, members.length === 0 ? 'emptyGroup' : 'rebalance', (words) => {
    const names = members.map(
      (each) => memberName(each, event) + (state === 'Stable' ? ` [${each.partitions.join(', ')}]` : ''),
    );
    return words.group(group, state, generation, names.join(', ') || words.noMembers);
  });
  return {
    ...moment,
    sentences: ({ wording }) => {
      const words = wording.moments.group;
      if (isRebalancing(event)) return [words.rebalancing(group)];
      if (members.length === 0) return [state === 'Dead' ? words.deleted(group) : words.empty(group)];
      const shares = members.map((each) => words.share(memberName(each, event), each.partitions));
      return [words.stable(group, generation, shares.join('; '))];
    },
  };
}

export function processMoment(event: ProcessChanged, state: ProcessChanged['state'] | 'restarted'): Moment {
  return alone(event, event.name, named(state), ({ wording }) => wording.moments.process[state](event.name));
}

export function timeMoment(event: ClockAdvanced, milliseconds: number): Moment {
  const duration: Write<string> = ({ language }) => durationText(milliseconds, language);
  const label: Write<string> = (format) => `+${duration(format)}`;
  return alone(event, null, label, (format) => format.wording.moments.world.timePasses(duration(format)));
}

/** A session has ended with an open transaction. No event says so: only a {@link TransactionChange} does. */
export function rollbackMoment(event: TraceEvent, { database, session }: TransactionChange): Moment {
  return alone(event, databaseId(database), named('rollback'), ({ wording }) =>
    wording.moments.world.rollsBack(session),
  );
}

/** A moment that needs no line under its step's heading. */
export function alone(event: TraceEvent, actor: string | null, label: Write<string>, sentence: Write<string>): Moment {
  return { kind: 'background', event, actor, label, sentences: (format) => [sentence(format)], brief: () => [] };
}

/** The activity of a server or a client library. Both forms have the same words. */
function background(
  event: TraceEvent,
  actor: string,
  label: Label,
  write: (words: Wording['background'], format: Formatter) => string,
): Moment {
  const text: Write<string> = (format) => write(format.wording.background, format);
  return { ...alone(event, actor, named(label), text), brief: (format) => [{ text: text(format), tone: 'quiet' }] };
}

function failure(event: TraceEvent, tone: Line['tone'], texts: Write<string[]>): Moment {
  const moment = alone(
    event,
    null,
    () => '',
    (format) => texts(format).join('\n'),
  );
  return { ...moment, kind: 'failure', brief: (format) => texts(format).map((text) => ({ text, tone })) };
}

function named(label: Label): Write<string> {
  return ({ wording }) => wording.moments.labels[label];
}
