import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { withSlowRows } from '../../../../support/slow.ts';
import { keys, oneLine, Student, winsIn } from '../../../../support/student.ts';

const id = 'move-the-commit';
const next = /❯ (?:Next lesson: The reply to|Следующий урок: Ответ на) COMMIT/;

withSlowRows(describe, { except: ['ru'] }).each(['en', 'ru'] as const)(
  'a fix challenge on a terminal, in %s',
  (lang) => {
    const { menu, editor, attack, hint } = challengeWordings[lang];

    it('is won after a failed attempt, a hint, a code error and quitting', { timeout: 120_000 }, () =>
      inFolder(async (folder) => {
        let student = new Student([id, '--lang', lang], folder);
        expect(await student.read()).not.toMatch(/schema:|code:/);
        const loss = await student.pick(attack.start);
        expect(loss).toContain(attack.lost(1));
        expect(oneLine(loss)).toMatch(
          /✗ .*(?:never paid|неоплаченным).* ▶ 3 COMMIT .*INSERT INTO inbox VALUES \('order-.'\).* ✗ .* event_id /,
        );
        expect(loss).not.toContain('every-order-is-paid-once');
        expect(oneLine(await student.pick(attack.violations))).toMatch(
          /✗ every-order-is-paid-once .*billing\.payments/,
        );
        expect(await student.pick('(1 ')).toContain(hint(1, ''));

        expect(await student.openEditor(editor.change.code('billing'))).toContain('▶ 3  COMMIT');
        await student.closeEditor(`${keys.toEnd}SELECT :nothing`);
        const mistake = await student.pick(attack.start);
        expect(mistake).toContain('▶ 8  SELECT :nothing');
        expect(mistake).toContain(attack.cannotRun);
        await student.pick(menu.quit, new RegExp(editor.codeSaved));
        expect(await student.terminal.ended).toBe(3);

        student = new Student([id, '--lang', lang], folder);
        expect(oneLine(await student.read())).toContain(`8 SELECT :nothing ${editor.codeRestored}`);
        await student.openEditor(editor.change.code('billing'));
        const { down, cut, paste } = keys;
        await student.closeEditor([down, down, cut, down, down, down, paste, down, cut].join(''));
        const win = await student.win(attack.start);
        expect(win).toContain(`✓ ${attack.won}`);
        expect(win).toMatch(next);
        expect([await student.terminal.ended, winsIn(folder)]).toEqual([0, [id]]);
      }),
    );
  },
);

const { menu, editor, attack, solution } = challengeWordings.en;

it('folds the conditions that the path has not taught, and opens them from the menu', () =>
  inFolder(async (folder) => {
    const listed = (screen: string) => screen.match(/(?<=^- )\w+|^Other conditions.*/gm);
    const student = new Student(['save-boris'], folder);
    expect(listed(await student.read())).toEqual([
      'faults',
      `Other conditions that the attack tests (6): see "${menu.overview}"`,
    ]);
    expect(listed(await student.pick(menu.overview))).toEqual([
      'faults',
      'duplicates',
      'pauses',
      'outages',
      'replay',
      'backlog',
      'data',
      'order',
    ]);
  }));

it(
  'after the solution is revealed, no win is stored until the student starts over, even after quitting',
  { tags: 'slow' },
  () =>
    inFolder(async (folder) => {
      let student = new Student([id], folder);
      let screen = await student.read();
      while (!screen.includes(menu.solution)) screen = await student.pick('Give me a hint');
      await student.pick(menu.solution);
      await student.pick(solution.yes);
      await student.pick(menu.takeSolution);
      student.terminal.press('\u0003');
      expect(await student.terminal.ended).toBe(130);

      student = new Student([id], folder);
      await student.read();
      expect(oneLine(await student.win(attack.start))).toContain(solution.notStored);
      expect([await student.terminal.ended, winsIn(folder)]).toEqual([0, []]);

      student = new Student([id], folder);
      await student.read();
      await student.pick(menu.restart);
      expect(await student.pick(editor.discard)).toContain('3  COMMIT');
      student.terminal.press('q');
      await student.terminal.ended;
      expect(await new Student([id], folder).read()).not.toContain('from last time');
    }),
);

it('$EDITOR gets the parts without YAML, and --no-progress keeps nothing', { tags: 'slow' }, () =>
  inFolder(async (folder) => {
    const script = `const fs = require('fs'), text = fs.readFileSync(process.argv[2], 'utf8');
      fs.writeFileSync('seen.sql', text);
      fs.writeFileSync(process.argv[2], text.replace('COMMIT\\nif', 'if').replace('\\nend\\n', '\\nend\\nCOMMIT\\n'));`;
    writeFileSync(join(folder, 'editor.cjs'), script);
    const student = new Student([id, '--no-progress'], folder, { EDITOR: 'node editor.cjs' });
    await student.read();
    expect(await student.pick(editor.openExternally('node editor.cjs'))).toContain('6  COMMIT');
    expect(readFileSync(join(folder, 'seen.sql'), 'utf8')).toMatch(/:event_id, :customer[\s\S]*==\nCREATE TABLE/);
    expect(await student.win(attack.start)).toContain('You win!');
    await student.terminal.ended;
    expect(existsSync(join(folder, 'inbox-sim'))).toBe(false);
  }),
);

describe('with piped lines', () => {
  const play = async (challenge: string, ...lines: string[]) =>
    oneLine((await cli(['run', challenge], { input: `${lines.join('\n')}\n` })).out);

  it('reports code that works only for the first orders', async () => {
    const line =
      "INSERT INTO payments SELECT :event_id, :customer, :amount WHERE :customer <> 'Vera' ON CONFLICT DO NOTHING";
    const table = 'CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer);';
    const out = await play('save-boris', '2', '1', '1', line, '', '3', '1', '1', table, '', '1');
    expect(out).toContain(`${attack.lost(0)} shop sends`);
    expect(out).toContain(attack.otherInput);
  });

  it('says that code does no work', async () => {
    const out = await play('keep-every-order', '2', '2', '5', '3', '5', '', '1');
    expect(out).toContain('✗ The work is not done. shop.orders should have');
  });

  it('code that cannot run is neither a win nor a loss', { tags: 'slow', timeout: 120_000 }, async () => {
    const line = "SELECT set_config(lower('SEARCH_PATH'), 'x', false)";
    const out = await play('two-billings', '2', '1', '2', line, '', '', '1');
    expect(out).toContain(attack.undecided);
  });

  it('reports a repeated failure only once', async () => {
    const out = await play('get-past-the-bad-order', '1');
    expect(out.match(/not_null_violation/g)).toHaveLength(1);
    expect(out).toContain('billing keeps retrying');
  });
});
