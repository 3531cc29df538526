import { afterAll, expect, test } from 'vitest';
import { gradeSchedule } from '../../../../src/course/challenge/schedule.ts';
import { validateChallenge } from '../../../../src/course/challenge/soundness.ts';
import { describeNextTurn, scheduleWordings } from '../../../../src/course/messages/schedule-wordings.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import type { ScheduleChallenge } from '../../../../src/simulator/scenario/challenge.ts';
import { bothCommit, bothUpdate, oneAfterTheOther, turns } from '../../../support/schedule.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

type Change = [from: string | RegExp, to: string];

function load(changes: readonly Change[]) {
  const file = readScenario('be-the-scheduler');
  return loadFile({ ...file, text: changes.reduce((text, [from, to]) => text.replace(from, to), file.text) }, 'en');
}

/** Returns the result, each process's next turn, and each table's committed rows. */
async function play(schedule: string, changes: readonly Change[] = []): Promise<string> {
  const loaded = load(changes);
  const grade = await gradeSchedule(loaded, loaded.scenario.challenge as ScheduleChallenge, turns(schedule), server);
  if ('why' in grade) return `${grade.kind} | ${grade.why.en}`;
  const positions = grade.board.processes.map((process) => describeNextTurn(process, scheduleWordings.en));
  return [
    grade.kind,
    ...positions,
    grade.board.tables
      .flatMap(({ rows }) => rows)
      .sort()
      .join(' '),
  ].join(' | ');
}

const once = 'Boris,700 order-2,300';
const twice = 'Boris,400 order-2,300 order-2,300';

test.each([
  ['', 'open | run line 1 | run line 1 | Boris,1000'],
  [bothUpdate, 'open | run line 8 | waits for billing-1 | Boris,1000'],
  [`${bothUpdate}, billing-1`, `open | run line 9 | run line 8 | ${once}`],
  [bothCommit, `won | run line 9 | run line 9 | ${twice}`],
  [`${bothCommit}, billing-1, billing-2`, `won | finished | finished | ${twice}`],
  [oneAfterTheOther, `lost | finished | finished | ${once}`],
  [
    `${bothUpdate}, billing-2, billing-1, billing-2`,
    'mistake | turn 9 is impossible: billing-2 waits for a lock that billing-1 holds.',
  ],
  ['billing-1 x7', 'mistake | turn 7 is impossible: billing-1 has already finished.'],
])('the schedule "%s" gives: %s', async (schedule, expected) => {
  expect(await play(schedule)).toBe(expected);
});

const bothCheck = 'billing-1 x2, billing-2 x2';
const bothPay = `${bothCheck}, billing-1 x3, billing-2 x3`;
const bothFinish = `${bothPay}, billing-1, billing-2`;

const drained: Change = ['invariants:\n', '$&  - drained\n'];
const checkedAtEnd: Change = ['    when: always\n', ''];
const withCode = (...lines: string[]): Change => [/BEGIN\n.*commit offset/s, lines.join('\n      ')];
const oppositeLocks = withCode(
  'BEGIN',
  'SELECT pg_try_advisory_xact_lock(1) OR pg_try_advisory_xact_lock(2)',
  'SELECT pg_advisory_xact_lock(1), pg_advisory_xact_lock(2)',
  'COMMIT',
);
const builtInGoal: Change[] = [
  ['break: boris-pays-once', 'break: one-row-per-event'],
  ['invariants:\n', '$&  - one-row-per-event\n'],
];
const endpoints: Change[] = [
  ['handler', 'endpoint'],
  [/ +(group: billing|commit offset)\n/g, ''],
  [/- run: .*/g, '$&\n    request: { event_id: order-2, customer: Boris, amount: 300 }'],
];

test.each<[string, Change[], string, string]>([
  ['the drain does not play for the student', [drained], bothCheck, 'open | run line 4 | run line 4 | Boris,1000'],
  ['a final invariant waits for the end', [checkedAtEnd], bothPay, `open | run line 9 | run line 9 | ${twice}`],
  ['a final invariant wins at the end', [checkedAtEnd], bothFinish, `won | finished | finished | ${twice}`],
  [
    'a rollback takes no turn',
    [['event_id text', '$& PRIMARY KEY']],
    'billing-1 x3, billing-2 x3, billing-1 x3',
    `lost | finished | finished | ${once}`,
  ],
  [
    'an isolation level takes no turn',
    [['BEGIN', '$& ISOLATION LEVEL REPEATABLE READ']],
    `${bothUpdate}, billing-1 x2`,
    `lost | finished | finished | ${once}`,
  ],
  [
    'a loop takes a turn per row',
    [withCode('SELECT generate_series(1, 2)', 'for each row', 'SELECT 1', 'end')],
    'billing-1 x3, billing-2 x2',
    'open | finished | run line 3 | Boris,1000',
  ],
  [
    'a leaked lock ends the game',
    [withCode('SELECT pg_advisory_lock(1)')],
    'billing-1, billing-2',
    'lost | finished | waits for billing-1 | Boris,1000',
  ],
  [
    'a process handles one record',
    [[/ {2}- shop.*\n/, '$&$&']],
    'billing-1 x8',
    'mistake | turn 7 is impossible: billing-1 has already finished.',
  ],
  [
    'a deadlock ends one process',
    [oppositeLocks],
    'billing-1 x2, billing-2 x2, billing-1, billing-2',
    'open | run line 4 | finished | Boris,1000',
  ],
  ['a built-in invariant can be the goal', builtInGoal, bothFinish, `won | finished | finished | ${twice}`],
  [
    'a stopped run has no verdict',
    [withCode('SELECT generate_series(1, 200000)')],
    'billing-1, billing-2',
    'undecided | The check ended early: a statement returned more than 10000 rows (--max-rows raises the limit). It stopped at line 1 of the billing code.',
  ],
  ['endpoints get their requests', endpoints, bothPay, `won | finished | finished | ${twice}`],
])('%s', async (_, changes, schedule, expected) => {
  expect(await play(schedule, changes)).toBe(expected);
});

test.each<[...Change, string]>([
  ['  break: boris-pays-once\n', '', '"interleave" needs "break"'],
  ['interleave: billing', 'interleave: biling', '"biling"'],
  ['interleave: billing', 'interleave: billing-1', 'needs exactly 2 processes'],
  ['interleave: billing', '$&\n  faults: error', 'cannot have "faults"'],
  ['  interleave: billing\n', '', 'only a challenge with "interleave"'],
  ['  - run: billing-2\n', '', 'must end with one "run" step'],
  ['- run: billing-2', '$&\n    until: commit', 'must end with one "run" step'],
  ['[billing-1,', '[billing-3,', '"billing-3"'],
  ['  solution:', '$&\n    moves: []', 'needs only "schedule"'],
])('changing %j to %j is invalid', (from, to, message) => {
  expect(() => load([[from, to]])).toThrow(message);
});

test.each<[...Change, string]>([
  ['> 1', '> 0', 'The challenge is won without any changes.'],
  ['[billing-1, ', '[', "The author's solution does not win."],
  ['[billing-2, billing-1,', '[billing-1,', 'must-lose.checks-after-the-commit ends while a process can still run.'],
])('changing %j to %j fails the test', async (from, to, message) => {
  const problems = await validateChallenge(load([[from, to]]), server);
  expect(problems.map(({ en }) => en.split('\n')[0])).toEqual([message]);
});

/** Every order of the given numbers of turns. */
function listSchedules(pageTurns: number, projectionTurns: number): string[][] {
  if (pageTurns + projectionTurns === 0) return [[]];
  return [
    ...(pageTurns > 0 ? listSchedules(pageTurns - 1, projectionTurns).map((rest) => ['page', ...rest]) : []),
    ...(projectionTurns > 0
      ? listSchedules(pageTurns, projectionTurns - 1).map((rest) => ['projection', ...rest])
      : []),
  ];
}

test("Anna's order is hidden only by a commit between the two queries, and never if page checks first", {
  tags: 'slow',
  timeout: 60_000,
}, async () => {
  const file = readScenario('hide-annas-order');
  const listWins = async (text: string, schedules: string[][]) => {
    const loaded = loadFile({ ...file, text }, 'en');
    const wins: string[][] = [];
    for (const schedule of schedules) {
      const { kind } = await gradeSchedule(loaded, loaded.scenario.challenge as ScheduleChallenge, schedule, server);
      if (kind !== 'lost') wins.push(schedule);
    }
    return wins;
  };
  const hasCommitBetweenQueries = (schedule: string[]) => {
    const commitIndex = schedule.flatMap((name, index) => (name === 'projection' ? index : []))[3];
    return schedule.slice(0, commitIndex).filter((name) => name === 'page').length === 1;
  };
  const schedules = listSchedules(3, 5);
  expect(await listWins(file.text, schedules)).toEqual(schedules.filter(hasCommitBetweenQueries));
  const checkFirst = file.text.replace(
    /(SELECT string_agg.*?:customer)\s+(SELECT 1 FROM progress.*?\n)( +if row\n)(.*? else\n)/s,
    '$2$3        $1\n$4        $1\n',
  );
  expect(await listWins(checkFirst, schedules)).toEqual([]);
});
