/** What a schedule does to a service, and what happens in it. A `change` is a phrase such as `produce to orders`. */
export const story = {
  produce: (topic: string) => `produce to ${topic}`,
  offsetCommit: (topic: string) => `offset commit (${topic})`,
  'send-offsets': 'send offsets to the Kafka transaction',
  'commit-transaction': 'commit of the Kafka transaction',
  call: (method: string, stub: string) => `${method} to ${stub}`,
  input: (numbers: string, count: number, what: string) => `${count === 1 ? 'input' : 'inputs'} ${numbers} (${what})`,
  record: (topic: string, key: string | null) => `record in ${topic}${key === null ? '' : `, key ${key}`}`,

  kill: (change: string, next: string | null) =>
    `the service is killed right after ${change}${next === null ? '' : `, before ${next}`}`,
  lostRequest: (change: string) => `${change} never reaches the server`,
  lostReply: (change: string) => `${change} succeeds, but its reply is lost`,
  error: (change: string, code: string | null) => `${change} fails once${code === null ? '' : ` with error ${code}`}`,
  outage: (change: string, code: string | null) =>
    `${change} fails for a while${code === null ? '' : ` with error ${code}`}`,
  hold: (change: string, hasCommittedOffset: boolean) =>
    `${change} is held up${hasCommittedOffset ? ', the service commits the offset meanwhile,' : ','} and then the service is killed`,
  twoCopies: (change: string) =>
    `the service freezes at ${change}, a second copy takes its record, and the first goes on`,
  twice: 'each input comes twice',

  /** The links of a chain. */
  brief: {
    input: (number: number, isRepeat: boolean) => `input ${number}${isRepeat ? ' again' : ''}`,
    response: (status: number | null) => (status === null ? 'no response' : `response ${status}`),
    fetched: (record: string, isRepeat: boolean) => `reads ${record}${isRepeat ? ' again' : ''}`,
    offset: (offset: number) => `commits offset ${offset}`,
    fails: (change: string) => `${change} fails`,
    exits: (process: string) => `${process} exits`,
    aborted: 'the Kafka transaction is aborted',
    killed: 'kill',
    restarted: 'restart',
    'second-copy': 'second copy',
    thawed: 'the first copy goes on',
    nothing: 'nothing more',
  },

  comes: (input: string, isRepeat: boolean) => `${input} comes${isRepeat ? ' again' : ''}`,
  responds: (status: number | null) =>
    status === null ? 'the request gets no response' : `the service responds with ${status}`,
  fetched: (record: string, isRepeat: boolean) => `the service reads up to ${record}${isRepeat ? ' again' : ''}`,
  commits: (change: string) => `the service does ${change}`,
  calls: (stub: string, request: string) => `the service calls ${stub}: ${request}`,
  injected: (code: string) => `the reply is error ${code}`,
  released: 'the held request goes on',
  service: {
    killed: 'the service is killed (SIGKILL)',
    stopped: 'the state still differs, so the service is stopped (SIGTERM) for a restart',
    restarted: 'the service starts again',
    frozen: 'the service is frozen (SIGSTOP)',
    'second-copy': 'a second copy of the service starts',
    thawed: 'the first copy goes on (SIGCONT)',
  },
  removed: (member: string, group: string) => `${member} is removed from group ${group}`,
  exited: (process: string, status: string) => `the process ${process} ends by itself (${status}) and is started again`,
  leftOut: (count: number) => `${count} more happenings are not shown`,

  /** What only the page says. */
  page: {
    summary: 'The real service ran this schedule. The picture shows what its servers saw.',
    bothCopies: 'The servers cannot tell the two copies apart, so the picture draws all later work from the first.',
    same: 'The service ends where it ends without faults.',
    again: 'Play this schedule again.',
    lesson: 'The lesson about this mistake.',
    labels: {
      response: 'response',
      killed: 'kill',
      stopped: 'stop',
      restarted: 'restart',
      frozen: 'freeze',
      'second-copy': 'start',
      thawed: 'thaw',
      exited: 'exit',
    },
    knows: { ok: 'Success', error: 'Error', 'no-reply': 'Outcome unknown', crashed: 'Killed', waiting: 'No reply yet' },
    has: { done: 'Done', nothing: 'Nothing has arrived', refused: 'Not carried out', pending: 'Nothing yet' },
  },
};
