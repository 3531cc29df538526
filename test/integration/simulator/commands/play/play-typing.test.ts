import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildExamples } from '../../../../../src/cli/play/typed-hints.ts';
import { readStep } from '../../../../../src/cli/play/typed-step.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { loadValidScenario, smallWorld } from '../../../../support/play.ts';

const actors =
  'actors: {C1: {group: g, database: history}, reboot: {database: history}, T: {group: g, producer: {transactional.id: t}}}';
const scenario = loadValidScenario(smallWorld('  - run: p', actors));
const stepOf = (line: string): unknown => parse(readStep(line, scenario, () => 0).yaml);

/** A step, then the ways to type it. */
const spellings = [
  ['run: p', 'run p', 'Run p;', 'run', 'run:p', '- run: p', 'p run', 'p: run'],
  [
    '{run: p, fault: {commit: lost-reply}}',
    'run p, fault: {commit: lost-reply}',
    'run: p, fault: {commit:lost-reply}',
    'run p fault commit lost-reply',
    'run p, fault: commit: lost-reply',
    'run p with lost reply on COMMIT',
    'run with fault lost-reply at commit',
  ],
  ['{run: p, fault: {begin: {error: 53300, occurrence: 2}}}', 'run p, fault: begin 2 error 53300'],
  ['{run: p, say: once more with feeling, label: x}', 'run p, say: once more with feeling, label: x'],
  ['run: {process: p, until: commit-offset}', 'run p until commit offset', 'run p, until: commit-offset'],
  ['crash: p', 'kill p', 'kill -9 p', 'kill: p'],
  ['stop: p', 'stop p', 'shutdown p', 'stop'],
  ['start: p', 'start p'],
  ['crash: C1', 'stop C1'],
  ['restart: C1', 'start C1'],
  ['run: {until: idle}', 'run all until idle'],
  ['{run: p, times: 3}', 'run p times 3', 'run p, times: 3'],
  ['publisher: {produce: [e1, e2]}', 'produce [e1, e2]'],
  [
    'reset-offsets: {group: g, to: earliest}',
    'reset offsets g to earliest',
    'reset-offsets to earliest',
    'reset-offsets earliest',
  ],
  ['kill-session: p', 'kill session p'],
  ['broker: down', 'stop broker', 'broker down'],
  ['advance: 5m', 'wait 5 minutes', 'sleep 5m'],
  ['say: run it as it is, with care', 'say run it as it is, with care'],
  ['publisher: {produce: e1}', 'produce e1', 'send e1', 'publisher publish e1'],
  ['W1: {produce: {event: e1, count: 2}}', 'W1: produce e1 x 2'],
  ['guest: {commit-offset: {offset: 1, partition: 0}}', 'commit offset 1', 'commit-offset: 1'],
  ['C1: {commit-offset: {offset: 1, partition: 2}}', 'C1 commit offset 1 (partition 2)'],
  ['p: {seek: {offset: 3, partition: 2}}', 'p: seek partition 2 to 3'],
  ['{C1: fetch, as: got}', 'C1 poll as got', 'C1: fetch, as: got'],
  ['{C1: COMMIT, fault: lost-reply}', 'C1: COMMIT, fault: lost-reply', 'C1 COMMIT with lost-reply'],
  ['reboot: SELECT 1', 'reboot SELECT 1'],
  ['freeze: p', 'pause p', 'pause', 'p pause', 'p: pause'],
  ['thaw: p', 'resume p', 'p: resume'],
  ['C1: pause', 'C1 pause'],
  ['C1: {resume: {partition: 1, topic: t}}', 'C1 resume partition 1 of topic t'],
  ['guest: {pause: {partition: 0}}', 'pause partition 0'],
  ['C1: {fetch: {max: 2, topic: t}}', 'C1 poll 2 from topic t'],
  ['T: commit-transaction', 'commit-transaction', 'T commit transaction', 'T: commit transaction'],
  ['{T: init-transactions, fault: lost-reply}', 'init transactions with lost reply'],
  ['T: {send-offsets: {offset: 1, partition: 0}}', 'send offsets 1', 'T: send-offsets 1 partition 0'],
  ['C1: commit transaction', 'C1 commit transaction'],
  ['broker: {stop: 2}', 'broker stop 2', 'stop broker 2', 'kill broker 2'],
  ['broker: {catch-up: 2}', 'broker catch up 2', 'broker catch-up 2'],
];

test.each(spellings)('play accepts every spelling of %s', (step, ...lines) => {
  for (const line of [step, ...lines]) expect(stepOf(line), line).toEqual(parse(step));
});

test.each([
  "SELECT 'a, fault: b', $$c, say: d$$",
  'select id, label::text, fault as error from t',
  'start transaction',
  'begin transaction',
  'COMMIT TRANSACTION',
  'commit',
  'FETCH 1 FROM c',
])('SQL stays as typed: %s', (line) => {
  expect(stepOf(line)).toEqual({ guest: line });
});

test('every suggested example is a valid step', () => {
  const { 'recreate-slot': _, rebalance: __, ...examples } = buildExamples(scenario);
  const steps = Object.values(examples).flatMap((line) => (line ? `  - ${JSON.stringify(stepOf(line))}` : []));
  expect(
    loadValidScenario(
      smallWorld(steps.join('\n'), 'actors: {guest: {group: g}, T: {group: g, producer: {transactional.id: t}}}'),
    ).branches[0]?.steps,
  ).toHaveLength(steps.length);
});

test.each([
  ['kil history', 'Try: kill history'],
  ['run histry', 'Try: run history'],
  ['selec 1', 'Try: select 1'],
  ['history', 'Try: run history'],
  ['run history fault commit error', 'For example: run history, fault: commit error 40001'],
  ['zzz', 'Type "help"'],
  ['fault: lost-reply', 'For example: run history, fault: commit lost-reply'],
  ['run history, fault: {commit', 'For example: run history, fault: commit lost-reply'],
  ['history: commit offset 1', 'For example: commit offset 1 partition'],
  ['SELECT * FROM inbx', 'relation "inbx" does not exist'],
  ['run history, fault: commit lost-reply', 'The fault lost-reply never triggered: step 1 did not send commit.'],
])('play answers %j with %j', async (line, answer) => {
  expect(await cli(['play'], { input: `${line}\n` })).toMatchObject({ code: 0, out: expect.stringContaining(answer) });
});

test('a statement that fails after waiting shows the message too', async () => {
  const input = "send\nrun until commit\nINSERT INTO inbox VALUES ('event-ticket-1')\nrun\n";
  expect((await cli(['play'], { input })).out.match(/duplicate key value/g)).toHaveLength(1);
});

function saved(lines: readonly string[]) {
  return inFolder(async (cwd) => {
    await cli(['play'], { cwd, input: `${lines.join('\n')}\nsave mine.yaml\n` });
    return parse(readFileSync(join(cwd, 'mine.yaml'), 'utf8'));
  });
}

test('an offset committed by hand loses the event, and the saved file says so', async () => {
  const { teaches, end } = await saved(['send', 'kill history', 'wait 1 minute', 'commit offset 1']);
  expect(end.offsets).toEqual({ history: { 'tickets.status.v1': { 1: 1 } } });
  expect(teaches.en).toContain('Faults: crash history (step 2). Violated: no-lost-event');
});

test('an offset committed by hand is rejected while the group has a member, and the report says why', async () => {
  const { out } = await cli(['play'], { input: 'send\nkill history\ncommit offset 1\n' });
  expect(out.replace(/\s+/g, ' ')).toContain('guest is not a member, so it may commit only while the group has none');
});

test('a saved file keeps a step whose fault never fired, without that fault or an unused guest', async () => {
  const file = await saved(['send', 'run history, fault: rollback lost-reply']);
  expect(file.steps).toEqual([{ publisher: { produce: 'event-ticket-1' } }, { run: 'history' }]);
  expect(file.teaches.en).toBe('Based on sandbox. Variants: inbox (history). No invariant is violated.');
  expect(file.actors).toBeUndefined();
});
