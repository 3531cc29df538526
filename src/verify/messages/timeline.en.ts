/** Messages for a schedule's faults and timeline. A `sideEffect` is a phrase such as `produce to orders`. */
export const narration = {
  produce: (topic: string) => `produce to ${topic}`,
  offsetCommit: (topic: string) => `offset commit (${topic})`,
  confirm: (source: string) => `slot confirmation (${source})`,
  'send-offsets': 'send offsets to the Kafka transaction',
  'commit-transaction': 'Kafka transaction commit',
  call: (method: string, stub: string) => `${method} to ${stub}`,
  input: (numbers: string, count: number, description: string) =>
    `${count === 1 ? 'input' : 'inputs'} ${numbers} (${description})`,
  record: (topic: string, key: string | null) => `record in ${topic}${key === null ? '' : `, key ${key}`}`,

  kill: (sideEffect: string, nextSideEffect: string | null) =>
    `the service is killed right after ${sideEffect}${nextSideEffect === null ? '' : `, before ${nextSideEffect}`}`,
  downtime: (sideEffect: string) => `the service is killed right after ${sideEffect}, and stays down for hours`,
  killProcess: (process: string, sideEffect: string) =>
    `only the process ${process} is killed right after ${sideEffect}`,
  error: (sideEffect: string, code: string | null) =>
    `${sideEffect} fails once${code === null ? '' : ` with error ${code}`}`,
  outage: (sideEffect: string, code: string | null) =>
    `${sideEffect} fails repeatedly${code === null ? '' : ` with error ${code}`}`,
  hold: (sideEffect: string, hasCommittedOffset: boolean) =>
    `${sideEffect} is delayed${hasCommittedOffset ? ', the offset is committed in the meantime,' : ','} and then the service is killed`,
  faultAtSideEffect: {
    'lost-request': (sideEffect: string) => `${sideEffect} never reaches the server`,
    'lost-reply': (sideEffect: string) => `${sideEffect} succeeds, but its reply is lost`,
    takeover: (sideEffect: string) =>
      `the service is paused at ${sideEffect}, a second instance takes over its work, and the first instance resumes`,
    delay: (sideEffect: string) => `${sideEffect} is delayed while the service keeps running`,
    stall: (sideEffect: string) => `${sideEffect} takes several seconds`,
    sigterm: (sideEffect: string) => `the service receives SIGTERM during ${sideEffect}`,
    join: (sideEffect: string) => `a second instance joins the group during ${sideEffect}`,
    leave: (sideEffect: string) => `a second instance leaves the group during ${sideEffect}`,
  },
  backlog: (inputs: string) => `a backlog of inputs ${inputs}`,
  laggingPartition: (topic: string, input: number) =>
    `the partition of ${topic} with the event of input ${input} lags behind the others`,
  lag: {
    grows: (topic: string) => `the partition of ${topic} that gets the next event starts to lag`,
    'is-free': (topic: string) => `the lagging partition of ${topic} catches up`,
  },
  inBacklog: (backlog: string, fault: string) => `in ${backlog}, ${fault}`,
  whileArriving: (fault: string) => `while more inputs arrive, ${fault}`,
  ofInput: (description: string, number: number) => `${description} for input ${number}`,
  race: (heldInput: number, otherInput: number, sideEffect: string, hasTwoInstances: boolean) => {
    const repeatNote = heldInput === otherInput ? ' again' : '';
    const instancesNote = hasTwoInstances ? ', with two instances running' : '';
    return `input ${otherInput} arrives${repeatNote} while ${sideEffect} for input ${heldInput} is delayed${instancesNote}`;
  },
  twoFaults: (first: string, second: string) => `${first}, and then ${second}`,
  login: 'a PostgreSQL connection attempt',
  statement: (statement: string, failure: string) => `${statement} fails with ${failure}`,
  statementFailures: {
    deadlock: 'a deadlock',
    timeout: 'a timeout',
    'read-only': 'a read-only error after a failover',
    'dead-connection': 'a broken connection',
    'starting-up': 'a "database is starting up" error',
  },
  serverRestart: (server: string, input: number) => `${server} restarts just before input ${input}`,
  silentStream: (input: number) => `the replication connection is silently dropped just before input ${input}`,
  fetchFault: (topic: string, code: string | null) =>
    `a fetch from ${topic} fails with ${code ?? 'a broken connection'}`,
  retention: (topic: string) => `retention passes the committed offset in ${topic} while the service is down`,
  retentionAtStartup: (topic: string) => `retention empties ${topic} while the starting service reads it`,
  expired: (topic: string) => `retention deletes unread records in ${topic}`,
  longBacklog: (copyCounts: string) => `a long backlog builds up (${copyCounts})`,
  inputCopies: (count: number, input: number) => `input ${input} ×${count}`,
  badRecords: { malformed: 'a malformed record', tombstone: 'a tombstone', empty: 'a record with the value {}' },
  garbage: (record: string, input: number) => `${record} precedes input ${input}`,
  refusedSend: (input: number, sideEffect: string, isCall: boolean) =>
    `${sideEffect} for input ${input} always gets ${isCall ? 'HTTP 400' : 'MESSAGE_TOO_LARGE'}`,
  answers: {
    retriable: (produce: string) => `${produce} fails once with the retriable error NOT_ENOUGH_REPLICAS`,
    'rate-limit': (call: string) => `${call} gets HTTP 429 once`,
    'late-reply': (call: string) => `${call} succeeds, but its reply is late`,
  },
  lateReply: {
    withheld: 'the reply is withheld',
    'timed-out': 'the client closes the connection',
    answered: 'the reply is sent',
  },
  lateCopy: (input: number) => `a copy of input ${input} arrives after the other inputs`,
  staleWrite: (heldInput: number, otherInput: number, statement: string, hasTwoInstances: boolean) => {
    const repeatNote = heldInput === otherInput ? ' again' : '';
    const instancesNote = hasTwoInstances ? ', with two instances running' : '';
    return `input ${otherInput} arrives${repeatNote} while ${statement} for input ${heldInput} is on its way to PostgreSQL${instancesNote}`;
  },
  permanentError: (input: number, statement: string) => `PostgreSQL always rejects input ${input} at ${statement}`,
  twice: 'each input is delivered twice',

  /** Short event labels for the condensed timeline. Most keys are the `kind` or `what` of a timeline event. */
  brief: {
    input: (number: number, isRepeat: boolean) => `input ${number}${isRepeat ? ' again' : ''}`,
    response: (status: number | null) => (status === null ? 'no response' : `response ${status}`),
    fetched: (record: string, isRepeat: boolean) => `reads ${record}${isRepeat ? ' again' : ''}`,
    exit: (code: number | null) => (code === null ? 'the command is terminated' : `exit code ${code}`),
    offset: (offset: number) => `commits offset ${offset}`,
    fails: (sideEffect: string) => `${sideEffect} fails`,
    exits: (process: string) => `${process} exits`,
    aborted: 'the Kafka transaction is aborted',
    fetchedUpTo: (record: string) => `reads up to ${record}`,
    responseTo: (response: string, input: number) => `${response} to input ${input}`,
    held: (sideEffect: string) => `${sideEffect} is delayed`,
    lostRequest: (sideEffect: string) => `${sideEffect} is lost`,
    lostReply: 'the reply is lost',
    away: (server: string) => `${server} is down`,
    silent: () => 'the replication stream stalls',
    back: (server: string) => `${server} is up again`,
    aged: (columns: string) => `${columns} moved back`,
    expired: (topic: string) => `retention in ${topic}`,
    badRecords: { malformed: 'malformed record', tombstone: 'tombstone', empty: 'record {}' },
    killed: 'kill',
    terminated: 'SIGTERM',
    restarted: 'restart',
    'second-leaves': 'the second instance leaves',
    'second-copy': 'second instance starts',
    thawed: 'the first instance resumes',
    nothing: 'no further activity',
  },

  inputArrives: (input: string, isRepeat: boolean, isToSecondInstance: boolean) =>
    `${input} arrives${isRepeat ? ' again' : ''}${isToSecondInstance ? ' at the second instance' : ''}`,
  aged: (columns: string) => `inbox-sim moves ${columns} back in time, so that the lease or backoff expires now`,
  agedInDowntime: (columns: string) => `inbox-sim moves ${columns} back in time, as if the service were down for hours`,
  badRecordArrives: (record: string, topic: string) => `${record} arrives in ${topic}`,
  backlogBuildsUp: 'fetches, and reads of any outbox or job table, are paused to build up a backlog',
  backlogReleased: 'the backlog is ready, and the service resumes',
  server: {
    silent: (server: string) => `${server} drops the replication connection without closing it, as in a failover`,
    away: (server: string) => `${server} closes all connections and refuses new ones`,
    back: (server: string) => `${server} accepts connections again`,
  },
  connectionBreaks: 'the connection breaks',
  process: (name: string, isKilled: boolean) => `the process ${name} ${isKilled ? 'is killed (SIGKILL)' : 'restarts'}`,
  responds: (status: number | null, input: number) =>
    status === null ? `input ${input} gets no response` : `the service responds to input ${input} with ${status}`,
  fetched: (record: string, isRepeat: boolean) => `the service reads up to ${record}${isRepeat ? ' again' : ''}`,
  commandEnds: (code: number | null, input: number) =>
    `the command for input ${input} ${code === null ? 'is terminated' : `exits with code ${code}`}`,
  inBackground: (sentence: string, count: number) => `${sentence} in the background (${count} in this run)`,
  commits: (sideEffect: string) => `the service executes ${sideEffect}`,
  receivedFromSlot: (source: string) => `the relay receives a transaction from its slot (${source})`,
  confirms: (source: string) => `the relay confirms its position to the slot (${source})`,
  calls: (stub: string, request: string) => `the service calls ${stub}: ${request}`,
  injectedError: (code: string) => `the reply is error ${code}`,
  released: 'the delayed request is released',
  service: {
    killed: 'the service is killed (SIGKILL)',
    stopped: 'the state still differs, so the service is stopped (SIGTERM) for a restart',
    terminated: 'the service receives SIGTERM, as in a deployment',
    'second-leaves': 'the second instance receives SIGTERM',
    restarted: 'the service restarts',
    frozen: 'the service is paused (SIGSTOP)',
    'second-copy': 'a second instance of the service starts',
    thawed: 'the first instance resumes (SIGCONT)',
  },
  removed: (member: string, group: string) => `${member} is removed from group ${group}`,
  exited: (process: string, status: string) => `the process ${process} exits unexpectedly (${status}) and is restarted`,
  omittedEvents: (count: number) => `${count} more events are not shown; --verbose shows all`,

  /** Messages used only by the HTML report. */
  page: {
    summary: 'This schedule ran against the real service. The diagram shows what the servers observed.',
    afterResumeNote:
      'The servers cannot distinguish the two instances, so the diagram attributes all later activity to the first.',
    secondInstanceNote:
      'The servers cannot distinguish the two instances, so the diagram may attribute activity to the wrong one.',
    same: 'The final state matches the baseline.',
    runAgain: 'Run this schedule again.',
    lesson: 'The lesson about this bug.',
    /** The labels of marks in the diagram, by the `kind` or `what` of a timeline event. */
    labels: {
      response: 'response',
      killed: 'kill',
      stopped: 'stop',
      restarted: 'restart',
      terminated: 'SIGTERM',
      'second-leaves': 'stop',
      grows: 'wait',
      'is-free': 'resume',
      away: 'down',
      silent: 'stall',
      back: 'up',
      frozen: 'pause',
      'second-copy': 'start',
      'fetch-fault': 'fetch fails',
      retention: 'retention',
      aged: 'time skip',
      thawed: 'resume',
      withheld: 'wait',
      'timed-out': 'timeout',
      answered: 'reply',
      exited: 'exit',
    },
    clientStates: {
      ok: 'Success',
      error: 'Error',
      'no-reply': 'Outcome unknown',
      crashed: 'Killed',
      waiting: 'No reply yet',
    },
    serverStates: { done: 'Done', nothing: 'Not received', refused: 'Not executed', pending: 'Nothing yet' },
  },
};
