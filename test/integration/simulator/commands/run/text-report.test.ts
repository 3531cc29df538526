import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { smallWorld } from '../../../../support/play.ts';

const branched = `${smallWorld('  - publisher: {produce: e1}', 'invariants: [one-row-per-event, honest-outcome]').replace(/ {2}e2: .*/, '')}
branches:
  twice:
    title: the event comes twice
    steps:
      - publisher: {produce: e1}
      - run: {process: p, until: idle}
        say: The inbox drops the copy.
        ask: {question: How many rows?, answers: [One, Two], right: 1, because: The marker is there}
  timeout:
    title: the COMMIT times out
    steps:
      - run: p
        fault: {commit: {kind: lost-reply, connection: kept}}
        expect: {outcome: unknown}
        ask: {question: Does the rollback undo it?, answers: [Yes, No], right: 2, because: The transaction is over}
      - restart: p
      - run: p
`;

function run(args: readonly string[], text = branched, input = '') {
  return inFolder((cwd) => {
    writeFileSync(join(cwd, 'own.yaml'), text);
    return cli(['run', 'own.yaml', ...args], { cwd, input });
  });
}

describe('the human-readable report', () => {
  test.each([
    ['first-branch', []],
    ['second-branch-with-sql', ['--branch', '2', '--sql', '--payloads']],
    ['all-tables', ['--tables', 'all']],
    ['open-transaction', ['--variant', 'no-rollback', '--tables', 'changed']],
    ['wrapped-error', ['--variant', 'wrapped-error', '--branch', 'timeout', '--tables', 'none']],
    ['quiz', ['--predict', '--tables', 'none']],
  ])('%s', async (name, args) => {
    const { code, out, err } = await run(args, branched, '1\n1\n');
    expect([code, err]).toEqual([0, '']);
    await expect(out).toMatchFileSnapshot(`story/${name}.txt`);
  });

  test('checks a branch that is not shown, and ends with the failure reason', async () => {
    const { code, out } = await run([], branched.replace('outcome: unknown', 'outcome: applied'));
    expect([code, ...out.split('\n').slice(-7)]).toEqual([
      1,
      'Try next',
      '   inbox-sim run own.yaml --branch 2',
      '     the COMMIT times out',
      '',
      'The run did not end as expected.',
      '   branch timeout, step 2, line 27: outcome: expected applied, found unknown',
      '',
    ]);
  });

  test('does not require the "teaches" key', async () => {
    const whole = await run([]);
    const bare = await run([], branched.replace('teaches: small\n', ''));
    expect(bare).toEqual({ ...whole, out: whole.out.replace('What you saw\n   small\n', 'What you saw\n') });
  });

  test('lists the branches if the requested one is missing', async () => {
    const err = 'inbox-sim: there is no branch "3"; choose 1 (twice), 2 (timeout) or all\n';
    expect(await run(['--branch', '3'])).toMatchObject({ code: 2, out: '', err });
  });

  test('asks generated questions for another variant, because the written answers may be wrong for it', async () => {
    const { out } = await run(['--predict', '--variant', 'no-inbox', '--branch', '1']);
    expect(out.match(/(?:Question|The answer is): .*?[.?](?=\s)/g)).toEqual([
      'Question: How many rows does history.history_events have after that?',
      'The answer is: 2.',
    ]);
  });
});

test('a record that its producer gives up on is reported with its error', async () => {
  const { out } = await run([], smallWorld('  - P: {enqueue: e1}\n    as: it\n  - P: {nack: it}'));
  expect(out.match(/(?<= )[✗▶].*/g)).toEqual([
    '✗ produce e1: the delivery timeout expires',
    '▶ the client gets the error; the broker never received the request',
  ]);
});

test.each([
  ['right: 1', 'right: 3', 'expected a whole number from 1 to 2'],
  ['[One, Two]', '[One]', 'expected 2 to 9 answers'],
  [', because: The marker is there', '', 'because'],
  ['{commit: {kind', '{begin: {kind', '"connection: kept" only with lost-reply on a commit'],
])('rejects %s written as "%s"', async (right, wrong, message) => {
  const { code, err } = await run([], branched.replace(right, wrong));
  expect([code, err.split('\n').filter((line) => line.includes(' error '))]).toEqual([
    2,
    [expect.stringContaining(message)],
  ]);
});
