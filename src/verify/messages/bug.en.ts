import { pluralize } from '../../common/messages/pluralize.en.ts';

/** Messages for one bug in the report. */
export const bug = {
  count: (count: number) => pluralize(count, 'bug'),
  numbered: (number: number, count: number, name: string) => (count === 1 ? `Bug: ${name}` : `Bug ${number}: ${name}`),
  suspected: (name: string) => `Suspected: ${name}`,
  known: (name: string) => `Known: ${name}`,
  name: (outcome: string, sink: string) => `${outcome} in ${sink}`,
  /** Keyed by outcome name. */
  impacts: {
    lost: 'A write is lost',
    duplicated: 'A side effect is duplicated',
    'half-done': 'The database and the outgoing messages are inconsistent',
    stuck: 'The service stops making progress',
    different: 'The final state differs from the baseline',
    reordered: 'Events are published out of order',
    parked: 'A message is dead-lettered',
    'head-of-line': 'One slow operation delays all other work',
    'long-session': 'Consumption pauses for minutes',
    'skips-records': 'A consumer skips a record',
    'stops-on-fetch-error': 'The service exits',
    'stops-after-retention': 'The service exits',
    interleaved: 'The final state differs from the baseline',
    blocked: 'A poison record blocks its partition',
    dropped: 'A poison record is discarded',
    'gives-up': 'A call is left unfinished',
    'drops-refused': 'The work is marked as done, but is missing',
    'ignores-refusal': 'The service goes on as after a success',
    'not-idempotent': 'A repeated request has an effect',
    'affects-others': 'Other inputs get another result',
    overwritten: 'The result of later inputs changes',
    'needs-restart': 'Processing stalls',
    'not-confirmed': 'The final state may differ from the baseline',
  },
  blockedByPermanentError: 'Later inputs are blocked',
  sentWithoutCommit: 'A request goes out for work that is never committed',
  tookEffect: (sideEffect: string) => `${sideEffect} took effect all the same`,
  stale: 'A stale value remains',
  inputsReordered: 'Inputs take effect out of order',
  sentence: (impact: string, faultDescription: string, isOverlap: boolean) =>
    `${impact}${isOverlap ? ':' : ' when'} ${faultDescription}.`,
  oneOfSeveral: (id: string) => `This describes schedule ${id}; the others may differ.`,
  startsAt: (sideEffect: string, process: string | null) =>
    process === null ? sideEffect : `${sideEffect}, in the process ${process}`,
  process: (name: string) => `the process ${name}`,
  /** Introduces the schedules that the totals count apart from the bug's other schedules. */
  countedAs: { warning: 'with a warning', inconclusive: 'suspected' },
  /** The label of each fact in an entry. */
  labels: {
    difference: 'Difference',
    origin: 'Starts at',
    story: 'Timeline',
    sql: 'SQL',
    request: 'Request',
    log: 'Log',
    fix: 'Suggested fix',
    addToInput: 'Add to input',
    lesson: 'Lesson',
    shownBy: 'Schedules',
    replay: 'Replay',
    ifHarmless: 'If harmless',
    ifIntended: 'If intended',
    accept: 'Mark as known',
  },
  knownCount: (count: number) => pluralize(count, 'known bug'),
  matchedAfterAll: (id: string) => `Schedule ${id} matched the baseline after all.`,
  verboseHint: 'Use --verbose for details.',
  alsoAccepts: (ids: string) => `also accepts ${ids}`,
  replacesItem: (outcomes: string) => `replaces the item with "is: ${outcomes}", if that is the same bug`,
  sharesItem: (entries: string) => `The same item in "known" also accepts: ${entries}.`,
  alsoIn: (sinks: string) => `also in ${sinks}`,
  httpResponse: (status: number | null, body: string, baselineStatus: number | null) => {
    const baseline = baselineStatus === null ? '' : `; baseline: ${baselineStatus}`;
    if (status === null) return `no response (${body})${baseline}`;
    return `returned ${status} with ${body === '' ? 'an empty body' : body}${baseline}`;
  },
  exit: (code: number | null, output: string) => {
    if (code === null) return `was terminated (${output})`;
    return `exited with code ${code}${output === '' ? '' : `: ${output}`}`;
  },
  howToAccept: (file: string | null) =>
    `To keep a bug from failing the run, add its "Mark as known" line under "known:" in ${file ?? 'a service file'}.`,
  howToDeclare: (file: string | null) => `An "If intended" line goes at the top level of ${file ?? 'a service file'}.`,
  staleKnownEntry: (line: string) =>
    `No finding matches the known bug ${line}. If the bug is fixed, remove this entry.`,
};
