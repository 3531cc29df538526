import { formatDuration } from '../../base/time.js';
import type { Language } from '../../model/text.js';
import { describeOperation } from '../../programs/operations.js';
import type { OperationDone, StepBegan } from '../../trace/event.js';
import { fetchedRecords } from '../../trace/fetched-records.js';
import { eventsOf, type StepEvents } from '../steps.js';
import type { Wording } from '../wording/wording.js';
import { summarize } from './sql.js';

/** What a step does, as a sentence. */
export function stepHeading(step: StepEvents, wording: Wording, language: Language): string {
  const { actor, subject, action, say } = step.began;
  if (action === 'say') return say?.[language] ?? '';
  const text = predicate(step, action, wording);
  if (actor === null) return text;
  return `${subject.session === undefined ? actor : `${actor}.${subject.session}`} ${text}`;
}

/** The operations that the step itself has sent. */
export function ownOperations({ began, events }: StepEvents): OperationDone[] {
  return eventsOf(events, 'operation').filter(({ actor, arrived }) => actor === began.actor && !arrived);
}

function predicate(told: StepEvents, action: Exclude<StepBegan['action'], 'say'>, { step, story }: Wording): string {
  const { subject } = told.began;
  const text = subject.text ?? '';
  switch (action) {
    case 'sql': {
      const { verb, table } = summarize(text);
      return story.sql[verb](table);
    }
    case 'produce':
    case 'enqueue':
      return step[action](sentEvents(told), subject.count);
    case 'ack':
    case 'nack':
      return step[action](sentEvents(told) || text);
    case 'effect':
      return step.effect(text);
    case 'broker':
      return step.broker(text);
    case 'fetch':
      return subject.partition === undefined ? step.fetch : step.fetchFrom(subject.partition);
    case 'commit-offset':
      return step.commitOffset(committedOffsets(told) || text.replace(/ \(partition [^)]*\)/g, ''));
    case 'seek':
      return step.seek(subject.partition ?? 0, String(eventsOf(told.events, 'position-moved')[0]?.offset ?? text));
    case 'recreate-slot':
      return step.recreateSlot;
    case 'kill-session':
      return step.killSession;
    case 'run':
      return runText(told, { step, story });
    case 'replay':
      return step.replay(subject.replica ?? '', subject.count);
    case 'rebalance':
      return step.rebalance(subject.group ?? '', subject.text);
    case 'add-partitions':
      return step.addPartitions(subject.topic ?? '', subject.count ?? 0);
    case 'delete-records':
      return step.deleteRecords(`${subject.topic}-${subject.partition}`, subject.offset ?? -1);
    case 'advance':
      return step.advance(formatDuration(subject.milliseconds ?? 0));
    case 'drain':
      return subject.count === 0 ? step.nobodyToDrain : step.drain;
    default:
      return step[action];
  }
}

/** The events by their ids, which the scenario may have written as expressions. */
function sentEvents(step: StepEvents): string {
  const { event = '', count } = step.began.subject;
  const queued = eventsOf(step.events, 'record-queued').map((record) => record.event);
  const ids = [...queued, ...ownOperations(step).map(({ subject }) => subject)].filter((id) => id !== null);
  if (count !== undefined || ids.length === 0) return event;
  return ids.length > 3 ? `${ids[0]} … ${ids.at(-1)}` : ids.join(', ');
}

function committedOffsets(step: StepEvents): string {
  const offsets = ownOperations(step).flatMap(({ result }) => (result?.kind === 'offset' ? [result.offset] : []));
  return offsets.join(', ');
}

/** The fetch that the heading of a run tells of. */
export function headingFetch(step: StepEvents): OperationDone | undefined {
  const { action, subject } = step.began;
  if (action !== 'run' || subject.until === 'idle') return undefined;
  return ownOperations(step).find(({ name, client, error }) => name === 'fetch' && client === 'ok' && !error);
}

function runText(told: StepEvents, { step, story }: Pick<Wording, 'step' | 'story'>): string {
  const { until, text: request } = told.began.subject;
  if (until === 'idle') return step.runIdle;
  const pause = until === undefined ? '' : step.runUntil(until);
  if (request !== undefined) return story.handles(request) + pause;
  const fetch = headingFetch(told);
  if (!fetch) {
    const first = ownOperations(told)[0]?.name ?? 'fetch';
    return (describeOperation(first).isFollowUp ? story.continues : step.run) + pause;
  }
  const [record] = fetchedRecords(fetch);
  return record ? story.reads(record.offset, record.event) + pause : step.nothingToRead;
}
