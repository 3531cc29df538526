import { describe, expect, it } from 'vitest';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { oneLine, Student, winsIn } from '../../../../support/student.ts';

const id = 'make-boris-pay-twice';

describe.each(['en', 'ru'] as const)('a break challenge on a terminal, in %s', (lang) => {
  const { menu, moves, solution } = challengeWordings[lang];
  const crashBefore = moves.faults['crash-before']('billing');
  const crashAfter = moves.faults['crash-after']('billing');

  it('can be won after a failed attempt and a hint, and the win is saved', () =>
    inFolder(async (folder) => {
      const student = new Student([id, '--lang', lang], folder);
      expect(await student.read()).toContain('1  INSERT INTO payments VALUES (:event_id, :customer, :amount)');
      expect(await student.pick("('order-1', 'Anna', '500')")).not.toContain(moves.faults.error('billing'));
      expect(oneLine(await student.pick(crashAfter))).toContain(
        moves.goalNotReached(moves.repeatedRow('payments', 'order-1, Anna, 500')),
      );
      expect(await student.pick(menu.hint(1, 2))).toContain(menu.hint(2, 2));
      await student.pick(moves.undo);
      const [chosen] = /✔.*\n/.exec(await student.pick('offset 2')) ?? [];
      const end = await student.win(crashBefore);
      expect(end).toMatch(/❯ (?:Next lesson: An inbox saves Boris|Следующий урок: Inbox спасает Бориса)/);
      expect(await student.terminal.ended).toBe(0);
      expect(winsIn(folder)).toEqual([id]);
      const win = `${chosen}${/✔.*?\n✓.*?\n/s.exec(end)?.[0]}`;
      await expect(win).toMatchFileSnapshot(`./break-win.${lang}.txt`);
    }));

  it('describes the solution after a warning, and does not save a later win', () =>
    inFolder(async (folder) => {
      const student = new Student([id, '--lang', lang], folder);
      expect(await student.read()).not.toContain(menu.solution);
      await student.pick(menu.hint(1, 2));
      await student.pick(menu.hint(2, 2));
      expect(oneLine(await student.pick(menu.solution))).toContain(solution.warning);
      expect(oneLine(await student.pick(solution.yes))).toContain(
        moves.move(`${moves.operations.offset('billing', '2')} (order-2)`, crashBefore),
      );
      await student.pick('offset 2');
      const end = oneLine(await student.win(crashBefore));
      expect(end).toContain(moves.won(1, 1));
      expect(end).toContain(solution.notStored);
      expect([await student.terminal.ended, winsIn(folder)]).toEqual([0, []]);
    }));
});

it.each([
  ['q', 3],
  ['\u0003', 130],
])('the key %j ends a challenge with %i', (key, code) =>
  inFolder(async (folder) => {
    const student = new Student([id], folder);
    await student.read();
    student.terminal.press(key);
    expect(await student.terminal.ended).toBe(code);
  }),
);

describe('without a terminal', () => {
  it('accepts piped input, and --no-progress stores nothing', () =>
    inFolder(async (folder) => {
      const options = { input: '1\n1\n1\n6\n1\n', env: { XDG_STATE_HOME: folder } };
      const { code, out } = await cli(['run', id, '--no-progress'], options);
      expect(out).toContain('Not yet. The final tables are the same as without a fault.');
      expect(out).toContain('Goal reached in 1 move');
      expect([code, winsIn(folder)]).toEqual([0, []]);
    }));

  it.each([
    [id, '1\n1\n', 'No other fault can be added. Undo your move:'],
    ['twice-without-a-crash', '5\n1\n', 'Undo your move, or add another:'],
  ])('%s offers another move only if there is one', async (challenge, input, question) => {
    const { out } = await cli(['run', challenge], { input });
    expect(out.match(/.*Undo your move.*/g)).toEqual([question]);
  });

  it('shows the two moves used next to the minimum', async () => {
    const { out } = await cli(['run', 'twice-without-a-crash'], { input: '5\n1\n10\n2\n' });
    expect(out).toContain('Goal reached in 2 moves; the fewest possible is 1.');
  });

  it('without input, prints the goal, the code and the instructions, also for a file path', async () => {
    const { code, out } = await cli(['run', `scenarios/challenges/${id}.yaml`]);
    expect(out).toMatch(/Boris pays twice[\s\S]*2 {2}commit offset[\s\S]*To play/);
    expect(code).toBe(0);
  });

  it.each(['--branch 1', '--tables all', '--format markdown'])('%s gives an ordinary report', async (flags) => {
    const { code, out } = await cli(['run', id, ...flags.split(' ')]);
    expect(out).toContain("INSERT INTO payments VALUES ('order-2', 'Boris', '300')");
    expect(out).not.toMatch(/To play|own-handler|applied/);
    expect(code).toBe(0);
  });

  it('show lists the code as lines', async () => {
    const { out } = await cli(['show', id]);
    expect(out).toContain(
      '      1  INSERT INTO payments VALUES (:event_id, :customer, :amount)\n      2  commit offset\n',
    );
    expect(out).not.toMatch(/own-handler|options \(/);
  });
});
