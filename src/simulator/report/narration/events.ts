// Converts trace events other than operations to moments.

import { limits } from '../../../common/base/limits.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import { durationText } from '../../../common/text/duration.ts';
import { brokerId, databaseId } from '../../picture/nodes.ts';
import { differenceLines } from '../../stored/problems/difference.ts';
import { stopText } from '../../stored/problems/stop.ts';
import type { ClockAdvanced, OperationDone, ProcessChanged, TraceEvent } from '../../trace/event.ts';
import { isOptionalOperation } from '../../trace/external-handler.ts';
import type { TransactionChange } from '../../trace/session-history.ts';
import { backgroundMoment, labelWriter, standaloneMoment } from './background.ts';
import { withCrashLine } from './code-position.ts';
import { assignmentMoment, groupMoment, groupWaitMoment, positionMoment, stepWaitMoment } from './group-events.ts';
import { codeMoment } from './inline-code.ts';
import {
  compactionMoment,
  markerMoment,
  pauseMoment,
  replicasMoment,
  transactionMoment,
  transactionOffsetMoment,
} from './kafka-events.ts';
import type { LazyText, Line, Moment, StepContext } from './moment.ts';
import { outcomeMoment } from './outcome.ts';
import { logName } from './places.ts';

type OtherEvent = Exclude<TraceEvent, OperationDone | ClockAdvanced>;
type MomentBuilder<Event> = (event: Event, context: StepContext) => Moment | null;

/**
 * The moment builder for each event kind. Null if a heading, an operation, a table or the summary already reports the
 * event.
 */
const momentBuilders: { readonly [Event in OtherEvent as Event['kind']]: MomentBuilder<Event> | null } = {
  concluded: outcomeMoment,
  process: (event, { code }) => withCrashLine(processMoment(event, event.state), code),
  'rows-committed': (event, { world }) => {
    const replica = world.replicas.get(event.database);
    if (!replica) return null;
    return standaloneMoment(event, databaseId(event.database), labelWriter('replay'), ({ wording }) =>
      wording.moments.environment.replays(event.database, replica.of),
    );
  },
  'session-ended': (event) =>
    backgroundMoment(event, event.actor, 'sessionEnded', (words) =>
      words.sessionEnded(sessionName(event.actor, event.session), event.timeout),
    ),
  'record-queued': (event) =>
    backgroundMoment(event, event.actor, 'enqueue', (words, format) => words.queued(format.partition(event))),
  'log-start-moved': (event) =>
    backgroundMoment(event, brokerId, 'deleted', (words, format) =>
      words.logStart(format.partition(event, 'alone'), event.from, event.offset, event.cause),
    ),
  'log-truncated': (event, { world }) =>
    backgroundMoment(event, brokerId, 'truncated', (words, format) =>
      words.truncated(logName(event, world, format, 'alone'), event.offset),
    ),
  'offset-committed': (event, context) => {
    if (event.transactionalId !== undefined) return transactionOffsetMoment(event, context);
    const { process, unasked: isAutomatic, offset } = event;
    if (event.isReset)
      return backgroundMoment(event, brokerId, 'reset-offsets', (words, format) =>
        words.offsetReset(event.group, format.partition(event, 'alone'), offset),
      );
    if (!isAutomatic || process === null) return null;
    return backgroundMoment(event, process, 'commit', (words, format) =>
      words.committed(process, format.partition(event), offset),
    );
  },
  'offset-expired': (event) =>
    backgroundMoment(event, brokerId, 'expired', (words, format) =>
      words.expired(event.group, format.partition(event), event.offset),
    ),
  'commit-refused': (event) =>
    backgroundMoment(event, event.process, 'commit', (words) =>
      words.commitRefused(event.process, event.code, event.exception),
    ),
  'group-changed': groupMoment,
  'group-waits': groupWaitMoment,
  'step-waited': stepWaitMoment,
  'member-removed': (event) =>
    backgroundMoment(event, brokerId, 'removed', (words) =>
      words.removed(event.process ?? event.memberId, event.group, event.why, event.protocol),
    ),
  'membership-lost': (event) =>
    backgroundMoment(
      event,
      event.process,
      event.cause === 'max.poll.interval.ms' ? 'latePoll' : 'mustRejoin',
      (words) => words.membershipLost(event.process, event.group, event.cause),
    ),
  'assignment-changed': assignmentMoment,
  'position-moved': positionMoment,
  notified: codeMoment,
  'still-asleep': codeMoment,
  'code-failed': codeMoment,
  'pause-changed': pauseMoment,
  'transaction-changed': transactionMoment,
  'marker-appended': markerMoment,
  'offset-pending': transactionOffsetMoment,
  'log-compacted': compactionMoment,
  'replicas-changed': replicasMoment,
  'step-skipped': (event, { isExperiment }) =>
    failureMoment(
      event,
      isExperiment || isOptionalOperation(event) ? 'quiet' : 'bad',
      ({ wording: { step, experiment } }) => {
        const text = isExperiment ? experiment.skipped(event) : step.skipped[event.why](event.subject, event);
        return [event.of ? step.ofStep(event.of.step, text) : text];
      },
    ),
  'run-stopped': (event) => failureMoment(event, 'bad', ({ wording }) => [stopText(event, wording)]),
  expectation: (event, { isExperiment }) =>
    event.met || isExperiment
      ? null
      : failureMoment(event, 'difference', ({ wording }) => differenceLines(event, wording, limits.report)),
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
  'stray-rollback': null,
  'transaction-began': null,
};

export function eventMoment(event: OtherEvent, context: StepContext): Moment | null {
  // The builder always matches the kind, but TypeScript cannot prove it after the lookup.
  const buildMoment = momentBuilders[event.kind] as MomentBuilder<OtherEvent> | null;
  return buildMoment?.(event, context) ?? null;
}

export function processMoment(event: ProcessChanged, state: ProcessChanged['state'] | 'restarted'): Moment {
  return standaloneMoment(event, event.name, labelWriter(state), ({ wording }) =>
    wording.moments.process[state](event.name),
  );
}

export function timeMoment(event: ClockAdvanced, milliseconds: number): Moment {
  const duration: LazyText<string> = ({ language }) => durationText(milliseconds, language);
  const label: LazyText<string> = (format) => `+${duration(format)}`;
  return standaloneMoment(event, null, label, (format) =>
    format.wording.moments.environment.timePasses(duration(format)),
  );
}

/**
 * Creates the moment for a session that ended with an open transaction. This is recorded only as a
 * {@link TransactionChange}, not as a trace event.
 */
export function rollbackMoment(event: TraceEvent, { database, session }: TransactionChange): Moment {
  return standaloneMoment(event, databaseId(database), labelWriter('rollback'), ({ wording }) =>
    wording.moments.environment.rollsBack(session),
  );
}

function failureMoment(event: TraceEvent, tone: Line['tone'], texts: LazyText<string[]>): Moment {
  const moment = standaloneMoment(
    event,
    null,
    () => '',
    (format) => texts(format).join('\n'),
  );
  return { ...moment, kind: 'failure', brief: (format) => texts(format).map((text) => ({ text, tone })) };
}
