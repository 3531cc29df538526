import { expect, it } from 'vitest';
import { adaptExample } from '../../../../../src/common/text/shell.ts';
import { cli } from '../../../../support/cli.ts';

const answering = (line: string) => `while read record; do echo ${line}; done`;

it('passes a correct program', async () => {
  expect(await cli(['check', 'node test/support/programs/history.mjs', 'duplicate-900'])).toMatchInlineSnapshot(`
    {
      "code": 0,
      "err": "",
      "out": "✓ duplicate-900 · The same event arrives twice

    Passed 1 of 1 lesson (2 schedules run).
    Not tested: several records at a time, and your own consumer loop.
    ",
      "signal": null,
    }
  `);
});

it.each(['en', 'ru'])('explains each failed lesson, and each bug once, in %s', { tags: 'posix' }, async (lang) => {
  const { code, out } = await cli([
    'check',
    answering('applied'),
    'duplicate-900',
    'storage-unavailable',
    '--lang',
    lang,
  ]);
  expect(code).toBe(1);
  await expect(out).toMatchFileSnapshot(`check.${lang}.txt`);
});

it('gives a command that replays an extra schedule', { tags: 'posix' }, async () => {
  const program = answering('unknown: todo');
  const checked = await cli(['check', program, 'select-then-insert-race', '--reporter', 'json']);
  const [, args = ''] = /\$ inbox-sim (run \S+ --replay \S+) --program/.exec(checked.out) ?? [];
  const { code, out } = await cli([...args.split(' '), '--program', program]);
  expect([checked.code, code]).toEqual([1, 1]);
  expect(out).toContain('group history is stuck at');
});

it('reports a startup failure only once', { tags: 'posix' }, async () => {
  const args = ['check', 'echo syntax error >&2; exit 2'];
  expect(await cli(args)).toMatchInlineSnapshot(`
    {
      "code": 1,
      "err": "",
      "out": "✗ duplicate-900 · The same event arrives twice

    Suggested fix

      The program must start with the given command, and run until its input ends.
      Fix the error shown at the end of its output. If a record fails, answer
      "unknown: TEXT" and keep reading.

      Seen in duplicate-900:
        The program exited with code 2 and left a record unanswered.
        Last lines of output:
          syntax error
        $ inbox-sim run duplicate-900 --program 'echo syntax error >&2; exit 2'

    Passed 0 of 18 lessons and 0 of 8 trials (1 schedule run).
    The program did not answer its first record, so 25 did not run.
    ",
      "signal": null,
    }
  `);
  expect((await cli([...args, '--reporter', 'junit'])).out).toContain(
    'tests="26" failures="1" errors="0" skipped="25"',
  );
});

it.each([
  [['go', 'run', './history', 'duplicate-900'], adaptExample("inbox-sim check 'go run ./history' duplicate-900")],
  [['duplicate-900'], 'the first argument must be the command that starts your handler'],
  [['./history', 'duplicate-90'], 'did you mean duplicate-900?'],
  [['./history', 'sequence-gap'], 'sequence-gap does not test the history consumer'],
  [['./history', 'mine.yaml'], 'mine.yaml cannot be read'],
  [['./history', 'scenarios/sequence-gap.yaml'], 'has no process that your handler can replace'],
  [['mine.yaml'], 'the first argument must be the command that starts your handler'],
])('rejects check with the arguments %j', async (args, advice) => {
  expect(await cli(['check', ...args])).toMatchObject({ code: 2, out: '', err: expect.stringContaining(advice) });
});
