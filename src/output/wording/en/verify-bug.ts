import { pluralize } from './pluralize.js';

/** The entry of one bug. */
export const bug = {
  count: (count: number) => pluralize(count, 'bug'),
  numbered: (number: number, count: number, name: string) => (count === 1 ? `Bug: ${name}` : `Bug ${number}: ${name}`),
  suspected: (name: string) => `Suspected: ${name}`,
  known: (name: string) => `Known: ${name}`,
  name: (outcome: string, place: string) => `${outcome} in ${place}`,
  harms: {
    lost: 'Work is lost',
    doubled: 'Work is done twice',
    'half-done': 'The tables and the events disagree',
    stuck: 'The service makes no more progress',
    different: 'The service ends in another state',
    reordered: 'Events change places',
    parked: 'Work is put aside',
    interleaved: 'The service ends in another state',
    blocked: 'The service does not get past a record, and those behind it wait',
    dropped: 'A record is skipped and not kept',
    'needs-restart': 'Work stays undone',
    'not-confirmed': 'The service may end in another state',
  },
  sentence: (harm: string, when: string, isOverlap: boolean) => `${harm}${isOverlap ? ':' : ' when'} ${when}.`,
  beginsIn: (database: string) => `The difference begins in ${database}.`,
  labels: {
    difference: 'Difference',
    database: 'Database',
    story: 'Story',
    sql: 'SQL',
    request: 'Request',
    log: 'Log',
    cure: 'Cure',
    lesson: 'Lesson',
    shownBy: 'Shown by',
    replay: 'Replay',
    harmless: 'If harmless',
    meant: 'If meant',
    accept: 'To accept',
  },
  knownCount: (count: number) => pluralize(count, 'known bug'),
  cameRight: (id: string) => `Schedule ${id} has come right after all.`,
  more: '--verbose tells the rest.',
  also: (places: string) => `also in ${places}`,
  answer: (status: number | null, body: string, usual: number | null) =>
    `${status === null ? `no response (${body})` : `answered ${status} with ${body === '' ? 'an empty body' : body}`}${usual === null ? '' : `; without faults ${usual}`}`,
  exit: (code: number | null, output: string) =>
    code === null ? `was ended (${output})` : `exited with ${code}${output === '' ? '' : `: ${output}`}`,
  howToAccept: (file: string | null) =>
    `To live with a bug, put its "To accept" line under "known:" in ${file ?? 'a service file'}.`,
  staleLine: (line: string) =>
    `The known bug ${line} has not shown as this line describes it. If it is mended, remove the line.`,
};
