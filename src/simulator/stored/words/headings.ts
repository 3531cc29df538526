import { recordName } from '../../../common/model/record.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import type { StepBegan, StepSubject } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';

const headings: Readonly<Record<StepBegan['action'], (subject: StepSubject, step: StepEvents) => string>> = {
  'abort-transaction': () => 'abort the Kafka transaction',
  ack: ({ text }) => `ack of ${text}`,
  'add-partitions': ({ topic, count }) => `${topic} gets more partitions: ${count} now`,
  advance: ({ text }) => `${text} later`,
  arrivals: () => 'what was still on its way arrives',
  'begin-transaction': () => 'begin a Kafka transaction',
  broker: ({ text }) => `broker ${text}`,
  check: () => 'check',
  'commit-offset': ({ text }) => `commit offset ${text}`,
  'commit-transaction': () => 'commit the Kafka transaction',
  crash: () => 'crash: memory is wiped, connections are gone',
  'delete-records': ({ topic, partition, offset = 0 }) =>
    `delete records of ${topic}-${partition} ${offset < 0 ? 'up to the high watermark' : `before offset ${offset}`}`,
  drain: ({ count }) =>
    count === 0
      ? 'no more steps: what is not done by now is done by nobody'
      : 'no more faults: everything works on, restarts once, and works until nothing is left to do',
  effect: ({ text }) => `effect ${text}`,
  enqueue: ({ event, count }) => (count === undefined ? `enqueue ${event}` : `enqueue ${count} events like ${event}`),
  fetch: (subject) => (describePartitions(subject) === null ? 'fetch' : `fetch from ${describePartitions(subject)}`),
  freeze: () => 'stands still: no poll, no heartbeat',
  'init-transactions': () => 'init transactions',
  join: () => 'join the group',
  'kill-session': () => 'the server ends the session',
  leave: () => 'leave the group',
  nack: ({ text }) => `gives ${text} up`,
  pause: (subject) => `pause ${describePartitions(subject) ?? 'all partitions'}`,
  postgres: ({ text }) => `postgres ${text}`,
  produce: ({ event, count }) => (count === undefined ? `produce ${event}` : `produce ${count} events like ${event}`),
  rebalance: ({ group, text }) => `rebalance of group ${group}${text ? `, which ${text} does not notice` : ''}`,
  'recreate-slot': () => 'its slot is lost and made anew: it begins now',
  replay: ({ replica, count }) =>
    count === undefined
      ? `${replica} replays all that it has received`
      : `${replica} replays ${count} ${count === 1 ? 'commit' : 'commits'}`,
  'reset-offsets': ({ group, text }) => `reset the offsets of group ${group} to ${text}`,
  restart: () => 'restart with empty memory',
  resume: (subject) => `resume ${describePartitions(subject) ?? 'all partitions'}`,
  run: runHeading,
  'run-all': () => 'all processes run until idle',
  say: (_, { began }) => began.say?.en ?? '',
  seek: (subject) => `seek ${describePartitions(subject)} to offset ${subject.text}`,
  'send-offsets': ({ text }) => `send offset ${text} to the Kafka transaction`,
  sql: ({ text = '' }) => text.trim().replace(/\s+/g, ' '),
  start: () => 'start',
  stop: () => 'stop (SIGTERM)',
  thaw: () => 'goes on, not knowing that time has passed',
};

/** The line above a step in a snapshot. */
export function stepHeading(step: StepEvents): string {
  const { actor, subject, action } = step.began;
  const text = headings[action](subject, step);
  return actor === null ? text : `${sessionName(actor, subject.session ?? '')} · ${text}`;
}

/** The partitions that a consumer's step names; null for all. */
function describePartitions({ topic, partition }: StepSubject): string | null {
  if (partition === undefined) return topic ?? null;
  return `partition ${partition}${topic === undefined ? '' : ` of ${topic}`}`;
}

function runHeading({ until, text }: StepSubject, { events }: StepEvents): string {
  const request = text === undefined ? '' : ` · ${text}`;
  if (until === 'idle') return `run until idle${request}`;
  const pause = until === undefined ? '' : `, pauses before ${until}`;
  const fetch = eventsOf(events, 'operation').find(({ name, client }) => name === 'fetch' && client === 'ok');
  if (!fetch) return `run${pause}${request}`;
  const [record] = fetchedRecords(fetch);
  if (!record) return `nothing to read${request}`;
  return `${recordName(record)}${record.event === null ? '' : ` · ${record.event}`}${pause}${request}`;
}
