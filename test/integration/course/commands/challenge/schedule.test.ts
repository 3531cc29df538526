import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatScheduleSolution } from '../../../../../src/course/challenge/solution-format.ts';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { bundledScenario } from '../../../../support/bundled.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { bothCommit, bothUpdate, oneAfterTheOther, turns } from '../../../../support/schedule.ts';
import { Student, winsIn } from '../../../../support/student.ts';

const id = 'be-the-scheduler';

it.each(['en', 'ru'] as const)('shows a lock wait, undoes a turn and saves the win, in %s', (lang) =>
  inFolder(async (folder) => {
    const student = new Student([id, '--lang', lang], folder);
    await student.read();
    for (const process of turns(`${bothUpdate}, billing-1`)) await student.pick(process);
    await expect(await student.pick(challengeWordings[lang].moves.undo)).toMatchFileSnapshot(
      `./schedule-wait.${lang}.txt`,
    );
    await student.pick('billing-2:');
    await student.pick('billing-1:');
    expect(await student.win('billing-2:')).toContain(bundledScenario('challenges/two-billings').title[lang]);
    expect([await student.terminal.ended, winsIn(folder)]).toEqual([0, [id]]);
  }),
);

it('continues from a saved file, with piped answers', () =>
  inFolder(async (cwd) => {
    const play = (answers: string) => cli(['run', id], { cwd, input: `${answers.replaceAll(' ', '\n')}\n` });
    await play('1 1 2 2 5 3 1 half.yaml q');
    const { code, out } = await play('4 3 2 half.yaml 1 1 1 2 2 2');
    expect([code, out]).toEqual([0, expect.stringContaining('✓ Goal reached')]);
  }));

it('grades a class, and saves a winning run as a scenario', () =>
  inFolder(async (cwd) => {
    for (const [name, schedule] of Object.entries({ a: bothCommit, b: oneAfterTheOther, c: '', d: 'billing-1 x7' }))
      writeFileSync(join(cwd, `${name}.yaml`), formatScheduleSolution(id, turns(schedule)));
    const { out } = await cli(['run', id, '--solution', '.', '--format', 'json'], { cwd });
    expect(JSON.parse(out).solutions).toEqual([
      { solution: 'a.yaml', result: 'won', message: 'Goal reached without a single fault.', moves: 10 },
      {
        solution: 'b.yaml',
        result: 'lost',
        message: 'Not yet. No more lines can run, and this order missed the goal.',
        moves: 10,
      },
      {
        solution: 'c.yaml',
        result: 'lost',
        message: 'Not yet. The schedule ends before the goal is reached.',
        moves: 0,
      },
      {
        solution: 'd.yaml',
        result: 'error',
        message: 'The solution cannot run.',
        errors: [{ line: 9, message: 'turn 7 is impossible: billing-1 has already finished.' }],
      },
    ]);
    await cli(['run', id, '--solution', 'a.yaml', '--save', 'race.yaml'], { cwd });
    const saved = await cli(['run', 'race.yaml'], { cwd });
    expect([saved.code, saved.err, saved.out]).toEqual([0, '', expect.stringContaining('Boris paid more than once')]);
  }));
