import type { RecordConcluded } from '../../trace/event.ts';
import { runsExternalHandler } from '../../trace/external-handler.ts';
import { checkpointStatus } from '../../trace/step-facts.ts';
import { standaloneMoment } from './background.ts';
import { runsInlineProgram } from './inline-program.ts';
import type { LazyText, Line, Moment, StepContext } from './moment.ts';
import { errorText, operationName } from './reply.ts';

/** Describes a consumer's outcome for a record, and its effect on the committed offset. */
export function outcomeMoment(
  event: RecordConcluded,
  { began, events, world, sentOperations, operationsInUnit }: StepContext,
): Moment | null {
  if (runsInlineProgram(event.process, world)) return retryMoment(event);
  const { process, outcome, record, reason, errorFrom } = event;
  const operations = operationsInUnit(process, event.unit);
  const isScriptedActor = event.unit === 0;
  /** The error that the program returned, or the actor's last one. */
  const describeError: LazyText<string | null> = ({ words }) => {
    if (errorFrom === 'other') return words.programError(reason ?? '');
    const failedOperation = isScriptedActor
      ? sentOperations.findLast((operation) => operation.error)
      : operations.findLast(({ id }) => id === errorFrom);
    return failedOperation ? words.errorOf(operationName(failedOperation), errorText(failedOperation)) : null;
  };
  const brief: LazyText<Line> = (format) => {
    const { words, wording } = format;
    if (outcome === 'unknown' && runsExternalHandler(process, world))
      return { text: wording.programReport.answersUnknown(process, reason ?? ''), tone: 'warning' };
    if (outcome === 'unknown') return { text: words.returnsUnknown(process, describeError(format)), tone: 'warning' };
    if (outcome === 'rejected' && !isScriptedActor) return { text: words.rejects(process, reason), tone: 'warning' };
    const text = `${isScriptedActor && record.event !== null ? `${format.record(record)} ` : ''}${words.outcome[outcome]}`;
    return { text, tone: 'done', lacksActor: true };
  };
  return {
    kind: 'outcome',
    event,
    actor: process,
    label: ({ words }) => words.outcome[outcome],
    sentences: (format) => {
      const { moments } = format.wording;
      const programError = isScriptedActor ? null : describeError(format);
      const returnedError = programError || (reason && format.words.programError(reason));
      return [
        moments.outcome[outcome](process, format.record(record)),
        returnedError && moments.environment.returnsError(returnedError),
      ];
    },
    brief: (format) => [brief(format)],
    notes: ({ words, wording }) => {
      const status = checkpointStatus(event, operations, world);
      // A paused process may still commit, and the offset of a rejected record depends on the send that follows.
      if (status === 'stays' && began.subject.until !== 'commit-offset' && outcome !== 'rejected') {
        const isCommitInDoubt = operations.some(
          ({ name, client }) => name === 'commit' && client !== 'not-sent' && client !== 'ok',
        );
        const text = outcome === 'unknown' ? words.mayBeRedelivered(isCommitInDoubt) : words.offsetStays;
        return [{ text, tone: 'warning' }];
      }
      if (outcome !== 'unknown' || typeof status !== 'object') return [];
      const commit = operations.find(({ name, server }) => name === 'commit-offset' && server === 'done');
      const wasCommitted = commit !== undefined && events.indexOf(commit) < events.indexOf(event);
      const describeCommit = wasCommitted ? wording.alreadyCommitted : wording.commitsPastRecord;
      return [{ text: describeCommit(status.past), tone: 'bad' }];
    },
  };
}

/** An inline program returns no outcome, so only its retries are reported. */
function retryMoment(event: RecordConcluded): Moment | null {
  if (event.outcome !== 'unknown') return null;
  const text: LazyText<string> = (format) =>
    format.wording.moments.environment.retries(event.process, format.record(event.record));
  const moment = standaloneMoment(event, event.process, ({ wording }) => wording.moments.labels.retry, text);
  return { ...moment, kind: 'outcome', brief: (format) => [{ text: text(format), tone: 'warning' }] };
}
