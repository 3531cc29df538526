import type { Schedule } from '../model/schedule.ts';

export interface KindWording {
  /** The name in the list of what was tested. */
  readonly name: string;
  /** The heading in the fault map, short enough for all kinds to fit on a laptop screen. */
  readonly column: string;
  /** What `explain` prints. */
  readonly about: string;
}

export const kinds: Readonly<Record<Schedule['kind'], KindWording>> = {
  kill: {
    name: 'kill',
    column: 'kill',
    about:
      'The service is killed after the server applies a side effect but before the reply arrives, and is then restarted. It must finish processing the input without duplicating anything. The id is the side effect number followed by "a", as in 3a.',
  },
  'lost-request': {
    name: 'lost request',
    column: 'lost request',
    about:
      'A request is lost before it reaches the server, and the connection breaks. The side effect is not applied. The id is the side effect number followed by "b", as in 3b.',
  },
  'lost-reply': {
    name: 'lost reply',
    column: 'lost reply',
    about:
      'The server applies a side effect, but the reply is lost and the connection breaks. A retry must not duplicate the effect. The id is the side effect number followed by "c", as in 3c.',
  },
  error: {
    name: 'error',
    column: 'error',
    about:
      'The server returns an error once, and the side effect is not applied. Only errors that a real server could return at that point are used. The id is the side effect number followed by "d", as in 3d. The schedules error-1, error-2 and so on give a produce an error that Kafka clients retry.',
  },
  twice: {
    name: 'duplicate input',
    column: 'input twice',
    about:
      'Each record, and each request with "idempotent: true", is delivered twice. The duplicate must have no effect.',
  },
  hold: {
    name: 'delay and kill',
    column: 'delay and kill',
    about:
      'A COMMIT, a produce or a call is delayed until the service commits the offset or marks its row, for at most 7 seconds. Then the service is killed. This detects an offset that is committed before processing, for example by auto-commit or by a worker that finishes a later record first. The ids are hold-1, hold-2 and so on.',
  },
  outage: {
    name: 'outage',
    column: 'outage',
    about:
      'The server returns an error for up to 12 attempts, and then recovers. This detects a service that drops a message after its last retry. The ids are outage-1, outage-2 and so on.',
  },
  'two-copies': {
    name: 'two instances',
    column: 'two instances',
    about:
      'The service is paused at a COMMIT, a second instance takes over its work, and then the first instance resumes. This detects deduplication that is not protected by a unique key or a lock. The ids are two-copies-1, two-copies-2 and so on.',
  },
  backlog: {
    name: 'backlog',
    column: 'backlog',
    about:
      'Records accumulate in their topic and arrive in one fetch, and rows accumulate in the outbox or job table. The backlog runs without a fault, and with an error or a kill at the first item and at a middle item. This detects batch processing bugs. If the service consumes its own events, and those of one entity can reach different partitions, one partition also lags behind the others. The ids are backlog-1, backlog-2 and so on.',
  },
  race: {
    name: 'race',
    column: 'race',
    about:
      'One input is paused before its COMMIT, or between two statements, while another input is processed as far as possible and the relay polls. This detects lost updates, check-then-act races, and a relay that skips a row that commits late. The ids are race-1, race-2 and so on.',
  },
  slow: {
    name: 'slow dependency',
    column: 'slow dependency',
    about:
      'One COMMIT, produce or call takes several seconds, while the remaining inputs arrive one by one. This detects work that is dropped when a buffer is full, and workers that all wait for one locked row. The ids are slow-1, slow-2 and so on.',
  },
  statement: {
    name: 'SQL failure',
    column: 'failed SQL',
    about:
      'One SQL statement or connection attempt fails once, with a deadlock, a timeout, a read-only error or a broken connection. This detects transient errors that are swallowed or treated as permanent. The ids are statement-1, statement-2 and so on.',
  },
  deploy: {
    name: 'deployment',
    column: 'deploy',
    about:
      'The service receives SIGTERM while processing an input or a backlog, has 5 seconds to exit, and is restarted. This detects a shutdown that commits the offsets of unprocessed records. The ids are deploy-1, deploy-2 and so on.',
  },
  rebalance: {
    name: 'rebalance',
    column: 'rebalance',
    about:
      'A second instance joins or leaves the consumer group while a backlog is being processed. The ids are rebalance-1 and rebalance-2. These schedules are skipped if the service file has "instances: 1".',
  },
  restart: {
    name: 'server restart',
    column: 'server restart',
    about:
      'PostgreSQL or Kafka closes all connections, including idle ones, and is briefly unavailable. This detects a client that never reconnects. The ids are restart-postgres and restart-kafka.',
  },
  process: {
    name: 'single-process kill',
    column: 'kill one process',
    about:
      'One process of the service is killed after a side effect and restarted, while the others keep running. The ids are process-1, process-2 and so on.',
  },
  fetch: {
    name: 'fetch failure',
    column: 'fetch failure',
    about:
      'One fetch fails as it does during a leader change: with NOT_LEADER_OR_FOLLOWER, or with a broken connection. The consumer must resume by itself. The ids are fetch-1, fetch-2 and so on.',
  },
  retention: {
    name: 'retention',
    column: 'retention',
    about:
      'While the service is down, retention deletes records past its committed offset. It must then process the records that survive. Stopping with an error is a warning. The ids are retention-1, retention-2 and so on.',
  },
  'long-backlog': {
    name: 'long backlog',
    column: 'long backlog',
    about:
      'All copies of an input with "repeat" pile up and are released together. The result must match a run in which they arrive gradually. This finds bugs at batch and page boundaries.',
  },
  poison: {
    name: 'poison record',
    column: 'poison record',
    about:
      'A backlog contains a poison record: one that is malformed or that PostgreSQL always rejects. The report says whether the record blocks the partition, is dropped or is dead-lettered. Losing or duplicating another record, or blocking an earlier one, is a failure. Further schedules add a tombstone and the value {}, which the service may ignore. The ids are poison-1, poison-2 and so on.',
  },
  recovery: {
    name: 'fault during recovery',
    column: 'fault in recovery',
    about:
      'A second fault is injected into a side effect that occurs only during recovery from the first fault, such as a dead-letter write. The id 3d+1a means schedule 3d plus a kill at the first such side effect; 3d+1d injects an error there instead.',
  },
  'rate-limit': {
    name: 'rate limit',
    column: 'rate limit',
    about:
      'A call gets HTTP 429 with "Retry-After: 1" once. This detects a service that takes every 4xx for a final answer. The ids are rate-limit-1, rate-limit-2 and so on.',
  },
  'late-reply': {
    name: 'late reply',
    column: 'late reply',
    about:
      'A call succeeds, but its reply is withheld until the client gives up, for at most 25 seconds. This detects a service that takes a timeout for a failure. The ids are late-reply-1, late-reply-2 and so on.',
  },
  refusal: {
    name: 'refusal',
    column: 'refusal',
    about:
      "One input's call always gets HTTP 400, or its event always gets MESSAGE_TOO_LARGE. The service must finish the other inputs. The ids are refusal-1, refusal-2 and so on.",
  },
  'late-copy': {
    name: 'late copy',
    column: 'late copy',
    about:
      'A copy of the first record, or of the first request with "idempotent: true", arrives after the other inputs. It must duplicate nothing. A request with its own id also gets a copy, which can only cause a warning. The ids start at late-copy-1.',
  },
  downtime: {
    name: 'long downtime',
    column: 'downtime',
    about:
      'The service is killed, and its heartbeats are moved hours into the past before it starts again. It must finish the work that it had claimed. The ids are downtime-1, downtime-2 and so on.',
  },
  stress: {
    name: 'stress',
    column: 'stress',
    about:
      'A few dozen copies of the inputs arrive in bursts, at two instances, under a random mix of faults. The result must match a fault-free run of the same inputs. A failure is shrunk to few inputs and faults. The ids are stress-1, stress-2 and so on, where the number is the seed; --stress 10m tries more seeds.',
  },
};
