import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { cli, inFolder } from '../../../../support/cli.ts';
import { smallWorld } from '../../../../support/play.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

const steps = `  - publisher: {produce: e1}
    say: STALE the event will be handled
  # STALE comment
  - run: p
    ask: STALE question
    fault: {commit: lost-reply}
  - say: STALE remark
    label: remark
  - check: {tables: {history.inbox: [[e1]]}}`;

function stepThrough(cwd: string) {
  const terminal = new SimulatedTerminal(['run', 'small.yaml', '--step', '--plain'], { cwd });
  const choose = async (entry: string) => {
    const screen = await terminal.shown(/A number from.*: /);
    terminal.press(`${new RegExp(`^(\\d) ${entry}`, 'm').exec(screen)?.[1]}\r`);
    return screen;
  };
  return { terminal, choose };
}

test('--step shows armed faults, reports one that never fires, and saves only what is still true', async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'small.yaml'), smallWorld(steps, 'invariants: [no-lost-event]'));
    const { terminal, choose } = stepThrough(cwd);
    expect(await choose('continue')).not.toContain('scheduled');
    expect(await choose('continue')).toContain('Next: run p\n  Fault scheduled: lost-reply at commit\n');
    await choose('continue');
    await choose('inject');
    await choose('error');
    expect(await choose('continue')).toContain('Fault scheduled: error 53200 at tryInbox\n');
    expect(await choose('to the end of the scenario')).not.toContain('at tryInbox');
    expect(await choose('save')).toContain('The fault lost-reply never triggered: step 2 did not send commit.');
    await terminal.shown(/File name/);
    terminal.press('mine.yaml\r');
    expect(await choose('quit')).toContain('Saved as mine.yaml');
    expect(await terminal.ended).toBe(0);
    const saved = readFileSync(join(cwd, 'mine.yaml'), 'utf8');
    expect(saved).not.toMatch(/STALE|lost-reply|check/);
    expect(parse(saved)).toMatchObject({
      title: { en: 'small, manual run (error at tryInbox)', ru: 'small, ручной прогон (error на tryInbox)' },
      teaches: {
        en: 'Based on small. Variants: inbox (p). Faults: error at tryInbox (step 2). No invariant is violated.',
      },
    });
    expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
  });
});

test('--step saves a script whose skipped steps depend on each other', async () => {
  await inFolder(async (cwd) => {
    writeFileSync(
      join(cwd, 'small.yaml'),
      `id: small
databases: { d: { schema: CREATE TABLE t (id int) } }
actors: { A: { database: d } }
steps:
  - A: INSERT INTO t VALUES (1)
  - { A: SELECT id FROM t, as: row }
  - A: DELETE FROM t WHERE id = \${row.id}`,
    );
    const { terminal, choose } = stepThrough(cwd);
    for (const entry of ['inject', 'crash-after', 'save']) await choose(entry);
    await terminal.shown(/File name/);
    terminal.press('mine.yaml\r');
    expect(await choose('quit')).toContain('Saved as mine.yaml');
    expect(await terminal.ended).toBe(3);
    expect(parse(readFileSync(join(cwd, 'mine.yaml'), 'utf8')).steps).toHaveLength(1);
    expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
  });
});

test('--step offers to restart a crashed actor, which then runs its code from the first line', async () => {
  await inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(['run', 'two-billings-race', '--branch', 'fix', '--step', '--plain'], {
      cwd,
    });
    const prompts: string[] = [];
    const choose = async (entry: string) => {
      const screen = await terminal.shown(/A number from.*: /);
      prompts.push(...(/^.*Next: .*$/m.exec(screen) ?? []));
      terminal.press(`${new RegExp(`^(\\d+) ${entry}`, 'm').exec(screen)?.[1]}\r`);
      return screen;
    };
    for (let count = 0; count < 5; count++) await choose('continue');
    for (const entry of ['inject', 'crash-after', 'to the end of the scenario', 'restart billing-1'])
      await choose(entry);
    for (let count = 0; count < 4; count++) await choose('continue');
    await choose('to the end of the scenario');
    await choose('quit');
    expect(prompts.slice(6)).toEqual([
      'Next: billing-1 · line 2: INSERT INTO inbox VALUES (:event_id)',
      'billing-1 has crashed. Next: restart billing-1',
      'Next: billing-1 · fetch',
      'Next: billing-1 · line 1: BEGIN',
      'Next: billing-1 · line 2: INSERT INTO inbox VALUES (:event_id)',
      expect.stringContaining('Next: billing-1 · line 5: INSERT INTO payments'),
      'Next: billing-2 · line 1: BEGIN',
    ]);
    expect(await terminal.ended).toBe(0);
  });
});
