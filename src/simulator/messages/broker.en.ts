// Messages shared by `run` and `serve`. Import only types here: `serve` must start quickly.

import type { MemberRemoved } from '../trace/group-event.ts';
import type { LogStartMoved } from '../trace/store-event.ts';

/** Messages about the broker's background activity. */
export const brokerFacts = {
  groupRebalancing: (group: string, members: string) =>
    `group ${group} is rebalancing${members && ` (members: ${members})`}`,
  groupStable: (group: string, generation: string, assignments: string) =>
    `group ${group} is stable (${generation}): ${assignments}`,
  groupEmpty: (group: string) => `group ${group} has no members`,
  groupDeleted: (group: string) => `the empty group ${group} is deleted`,
  removed: (member: string, group: string, cause: MemberRemoved['why'], protocol?: 'consumer') => {
    const reasons = {
      left: protocol ? 'its client said that it leaves' : 'its client sent LeaveGroup',
      'session-timeout': `no heartbeat within ${protocol ? 'group.consumer.' : ''}session.timeout.ms`,
      'rebalance-timeout': protocol ? 'it did not give up a partition in time' : 'it did not rejoin in time',
      'sync-timeout': 'it did not fetch its assignment in time',
      fenced: 'another member took over its group.instance.id',
    };
    return `${member} is out of group ${group}: ${reasons[cause]}`;
  },
  logStart: (partition: string, oldStart: number, offset: number, cause: LogStartMoved['cause']) => {
    const deletedRecords =
      offset - oldStart === 1 ? `record ${oldStart} is` : `records ${oldStart} to ${offset - 1} are`;
    const settingByCause = {
      'retention-time': 'retention.ms',
      'retention-size': 'retention.bytes',
      'delete-records': 'DeleteRecords',
    };
    return `${partition}: ${deletedRecords} deleted (${settingByCause[cause]}); the log starts at ${offset}`;
  },
  truncated: (partition: string, offset: number) =>
    `${partition}: the new leader has no records from offset ${offset} onward`,
  offsetReset: (group: string, log: string, offset: number) => `group ${group} will read ${log} from offset ${offset}`,
  expired: (group: string, partition: string, offset: number) =>
    `group ${group}: its committed offset ${offset} of ${partition} has expired (offsets.retention.minutes)`,
};

/** Messages for the client's and the server's view after a fault. */
export const sides = {
  endsLate: (operation: string) => `${operation} finally arrives`,
  retried: (operation: string) => `the Kafka client retries ${operation}`,
  givesUp: (operation: string) => `${operation} times out`,
  abandonedArrives: (operation: string) => `the first attempt of ${operation} finally arrives`,
  retriesFail: "the Kafka client's retries fail too",
  howToFailRetries: 'the application sees no error; if the retries should fail too, add "retries: fail" to the fault',
  followsDelayed: 'it waits behind the delayed record of its partition',
  commitsFromOutside: (actor: string) =>
    `${actor} is not a member, so it may commit only while the group has none; a crashed one counts until its session expires`,
  keepsTrying: 'the Kafka client keeps trying until it times out',
  endsPollLoop: (process: string) => `the poll loop does not catch this error, so ${process} exits`,
  waitsForGroup: (process: string, duration: string) => `${process} has waited ${duration} for its group`,
  deduplicatesRetry: 'the broker already has this sequence number, and stores no second copy',
  pollsBatch: (records: string, count: number) => `the poll returns a batch of ${count} records: ${records}`,
  client: {
    knowsNothing: 'the client knows nothing',
    dead: (actor: string) => `${actor} is dead`,
    timesOut: 'the client retries, then gets TimeoutException',
    waits: 'the client has no reply yet',
    noError: 'the client sees no error',
    gets: (exception: string | null) => `the client gets ${exception ?? 'the error'}`,
  },
  broker: 'the broker',
  server: {
    name: 'the server',
    offset: (server: string, offset: number) => `${server} has stored offset ${offset}`,
    nothing: (server: string) => `${server} never received the request`,
    refused: (server: string) => `${server} rejected the request`,
    pending: (server: string) => `${server} has not seen the request yet`,
    blocked: (server: string) => `${server} is still waiting for a lock`,
  },
};
