import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { InvariantName } from '../../common/model/names.ts';

/** Labels and full sentences for the page and the diagrams, which show one moment at a time. */
export const moments = {
  labels: {
    started: 'start',
    restarted: 'restart',
    enqueue: 'enqueue',
    commit: 'commit-offset',
    rollback: 'rollback',
    crashed: 'crash',
    stopped: 'stop',
    freeze: 'freeze',
    thaw: 'wakes up',
    rebalance: 'rebalance',
    removed: 'member removed',
    emptyGroup: 'group is empty',
    latePoll: 'poll is overdue',
    mustRejoin: 'must rejoin',
    'reset-offsets': 'offset reset',
    stop: 'SIGTERM',
    'run-all': 'run',
    'add-partitions': 'new partitions',
    down: 'goes down',
    up: 'is back',
    replay: 'replication',
    sessionEnded: 'session ends',
    deleted: 'records deleted',
    truncated: 'records lost',
    expired: 'offset expired',
    check: 'what is stored',
    say: 'comment',
    retry: 'retry',
    clientRetry: 'client retry',
    drain: 'final check',
  },
  skippedLabel: (keyword: string) => `no ${keyword}`,
  positionLabel: (offset: number) => `reads from ${offset}`,
  /** `processes` is empty for a variant of the scenario's own definitions. */
  variant: (processes: readonly string[], name: string, isCorrect: boolean, summary: string) => {
    const variantText = `the “${name}” variant${isCorrect ? '' : ', which has a deliberate bug'}`;
    if (processes.length === 0) return `This run uses ${variantText}: ${summary}`;
    return processes.length === 1
      ? `The process ${processes[0]} runs ${variantText}. It ${summary}`
      : `The processes ${processes.join(', ')} run ${variantText}. Each ${summary}`;
  },
  group: {
    rebalancing: (group: string) => `Group ${group} is rebalancing: its partitions will be reassigned`,
    stable: (group: string, generation: string, assignments: string) =>
      `Group ${group} rebalanced (${generation}): ${assignments}`,
    assignment: (member: string, partitions: readonly number[]) => {
      if (partitions.length === 0) return `${member} has no partition`;
      return `${member} has partition${partitions.length > 1 ? 's' : ''} ${partitions.join(', ')}`;
    },
    empty: (group: string) => `Group ${group} has no members now`,
    deleted: (group: string) => `Kafka deletes the empty group ${group}`,
  },
  process: {
    started: (name: string) => `${name} starts with no in-memory state`,
    crashed: (name: string) => `${name} crashes and loses its in-memory state`,
    stopped: (name: string) => `${name} stops`,
    restarted: (name: string) => `${name} restarts with no in-memory state`,
  },
  outcome: {
    applied: (name: string, event: string) => `${name} reports ${event} as applied`,
    'already-applied': (name: string, event: string) => `${name} reports ${event} as already applied`,
    unknown: (name: string, event: string) => `${name} cannot confirm that ${event} is stored, and returns unknown`,
    rejected: (name: string, event: string) => `${name} rejects ${event}, which belongs in the dead-letter topic`,
  },
  actions: {
    begin: (name: string) => `${name} opens a transaction`,
    commit: (name: string) => `${name} commits the transaction`,
    implicitCommit: (name: string) => `Only now does PostgreSQL commit the statement from ${name} (autocommit)`,
    rollback: (name: string) => `${name} sends ROLLBACK`,
    fetch: (name: string, reply: string) => `${name} polls Kafka and gets ${reply}`,
    takeFromBatch: (name: string, record: string) => `${name} takes the next record of its batch: ${record}`,
    produce: (name: string, event: string, place: string) =>
      `${name} sends ${event || 'a record'}, and Kafka stores it at ${place}`,
    produceOneWay: (name: string, event: string) =>
      `${name} sends ${event || 'a record'} and does not wait for an ack (acks=0)`,
    commitOffset: (name: string, offset: string) => `${name} commits ${offset}: after a restart, reading resumes there`,
    join: (name: string) => `${name} asks to join its group`,
    leave: (name: string) => `${name} leaves its group`,
    effect: (name: string, effect: string) => `${name} calls an external system: ${effect}`,
    run: (name: string, operation: string) => `${name} runs ${operation}`,
    send: (name: string, operation: string) => `${name} sends ${operation}`,
    delay: (name: string, operation: string) => `${name} sends ${operation}, but the request is delayed in the network`,
    cannotSend: (name: string, operation: string, reason: string) => `${name} cannot send ${operation}: ${reason}`,
    cannotRollBack: (name: string) => `${name} tries ROLLBACK to clean up, but the connection is closed`,
    wait: (name: string, operation: string, holders: string) =>
      `${name} sends ${operation} and waits for a lock held by ${holders}`,
    skip: {
      each: (name: string, statement: string) => `${name} skips ${statement}, because an earlier step returned nothing`,
      unless: (name: string, statement: string) => `${name} skips ${statement}, because an earlier step found a match`,
    },
    getReply: (name: string, operation: string) => `${name} finally gets the reply to ${operation}`,
  },
  client: {
    unknown: (operation: string) => `No reply: ${operation} may or may not have happened`,
    unknownCommit: 'No reply: committed or not?',
    unknownRecord: 'No ack: is the record in Kafka or not?',
    crashed: 'Nothing: the process crashed',
    waiting: 'No reply yet',
    notSent: (operation: string) => `This ${operation} was not sent`,
    noError: 'Sees no error',
    sent: 'Sent, with no ack to confirm it',
    noRecords: 'No new records',
    error: (error: string) => `Error ${error}`,
    got: (reply: string) => `Got ${reply}`,
    newEvent: 'The event is new',
    markerKnown: 'The event was seen before',
  },
  response: {
    sent: (name: string, response: string) => `${name} responds with ${response}`,
    sentAndLost: (name: string, response: string) => `${name} responds with ${response}, but the response is lost`,
    crashesFirst: (name: string) => `${name} crashes before it responds`,
    lost: 'the response is lost in the network',
    clientUnsure: 'the client gets no response, and cannot tell whether its request was executed',
    senderState: 'Responded, but cannot tell whether the response arrived',
    clientWithoutResponse: 'No response, so the result is unknown',
  },
  server: {
    nothing: (operation: string) => `Never received this ${operation}`,
    notAsked: 'Got no request: an earlier poll returned this record',
    pending: 'The request has not arrived yet',
    blocked: (holders: string) => `Waiting for a lock held by ${holders}`,
    refused: 'Rejected the request',
    begun: 'The transaction is open',
    committed: 'The transaction is committed',
    rolledBack: 'Rolled back; earlier commits remain',
    noTransaction: 'No open transaction, so nothing changes',
    uncommitted: 'Changed, not committed yet',
    written: 'The change is committed',
    aborted: 'The transaction is aborted',
    records: (count: number) => pluralize(count, 'record'),
    unchanged: 'No rows changed',
    markerKnown: 'Already has this event id',
    returned: (reply: string) => `Returned ${reply}`,
    stored: 'The record is stored',
    record: (place: string) => `The record is stored at ${place}`,
    offset: (offset: string) => `Committed ${offset}`,
    position: (position: string) => `Confirmed ${position}`,
    joined: 'The join request arrived',
    left: 'The member left',
    effect: 'Done; no rollback can undo it',
    done: 'Done',
  },
  environment: {
    timePasses: (duration: string) => `The clock advances by ${duration}`,
    replays: (replica: string, primary: string) => `${replica} replays a commit of ${primary}`,
    rollsBack: (session: string) => `The session of ${session} ended, so PostgreSQL rolls back its transaction`,
    check: 'The stored data at this point',
    idle: 'Final check: after one more restart, no work is left',
    retries: (name: string, event: string) => `${name} stops at the error, and will read ${event} again`,
    skipsRemainingCode: (name: string) => `${name} gets an error and skips the rest of its code`,
    ignoresFailedCommit: 'the code continues: a failed offset commit does not run "on any error"',
    returnsError: (error: string) => `The handler returns ${error}`,
    violated: (name: string) => `Invariant ${name} is violated`,
  },
  invariants: {
    'one-row-per-event': { holds: 'No event is stored twice', violated: 'An event is stored more than once' },
    'marker-with-row': {
      holds: 'Every inbox row is stored together with its business data',
      violated: 'An inbox row and its business data are not stored together',
    },
    'no-lost-event': { holds: 'No event is lost', violated: 'An event is lost' },
    'no-phantom-event': {
      holds: 'Every event in Kafka has a committed source row',
      violated: 'Kafka has an event with no committed source row',
    },
    'effect-once': { holds: 'No external call is repeated', violated: 'An external call is repeated' },
    'key-order': {
      holds: 'Events with the same key stay in order',
      violated: 'Events with the same key are out of order',
    },
    'read-your-writes': { holds: 'Every client sees its own writes', violated: 'A client does not see its own write' },
    'monotonic-reads': {
      holds: 'No client reads older data than before',
      violated: 'A client reads older data than before',
    },
    'contiguous-checkpoint': {
      holds: 'Offsets are committed only for processed records',
      violated: 'An offset is committed past a record that may be unprocessed',
    },
    'honest-outcome': {
      holds: 'The handler reports success only for stored events',
      violated: 'The handler reports success for an event that is not stored',
    },
    'repository-contract': {
      holds: 'The handler uses its transaction correctly and reports the right result',
      violated: 'The handler misuses its transaction or reports the wrong result',
    },
    drained: { holds: 'No work is left at the end', violated: 'Some work is unfinished at the end' },
  } satisfies Record<InvariantName, object>,
  dataInvariants: {
    /** This phrase and the next two are locations that follow the word "in". */
    table: (name: string) => `the table ${name}`,
    topic: (name: string) => `the topic ${name}`,
    calls: (effect: string) => `the calls to ${effect}`,
    copy: (copy: string, place: string) => ({
      holds: `At the end, the copy ${copy} matches the newest data in ${place}`,
      violated: `At the end, the copy ${copy} differs from the newest data in ${place}`,
    }),
    fact: (fact: string, place: string, isRequired: boolean) => ({
      holds: `Each value of ${fact} occurs in ${place} ${isRequired ? 'exactly' : 'at most'} once`,
      violated: `A value of ${fact} occurs in ${place} more than once${isRequired ? ', or not at all' : ''}`,
    }),
    counter: (counter: string, place: string) => ({
      holds: `The counter ${counter} matches the events in ${place}`,
      violated: `The counter ${counter} does not match the events in ${place}`,
    }),
  },
};
