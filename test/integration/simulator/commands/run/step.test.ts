import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { OnTerminal } from '../../../../support/pty.ts';
import { SimulatedTerminal, type Terminal } from '../../../../support/terminal.ts';

/** The positions of the menu entries. */
const actions = { on: 0, step: 1, end: 2, fault: 3, other: 4, look: 5 } as const;
const afterAll = { look: 0, back: 1, save: 2 } as const;

/** Steps through duplicate-900 until `last` is about to run, and returns the text of that stop. */
async function advanceTo(terminal: Terminal, last: string): Promise<string> {
  const steps = ['publisher: produce', 'crash publisher', 'restart publisher', 'publisher: produce', 'run history'];
  const stops = [...steps, 'history · begin', 'history · tryInbox', 'history · saveHistory', 'history · commit'];
  for (const next of stops.slice(0, stops.indexOf(last))) {
    await terminal.shown(new RegExp(`Next: ${next}[\\s\\S]*↑ ↓`));
    terminal.choose(actions.on);
  }
  return terminal.shown(new RegExp(`Next: ${last}[\\s\\S]*↑ ↓`));
}

/** Stops when history is about to commit its first transaction. */
async function beforeTheCommit(terminal: Terminal): Promise<void> {
  await advanceTo(terminal, 'history · commit');
}

/** The same, and then injects the fault that is `down` lines below the first. */
async function failTheCommit(terminal: Terminal, down: number): Promise<void> {
  await beforeTheCommit(terminal);
  terminal.choose(actions.fault);
  await terminal.shown(/What happens to commit\?[\s\S]*↑ ↓/);
  terminal.choose(down);
  await terminal.shown(/Next: history · commit\n +Fault scheduled: [a-z-]+ at commit[\s\S]*↑ ↓/);
}

describe('run --step', () => {
  test('drops a reply, reaches the same result as commit-lost-in-network, and saves the steps', async () => {
    const twin = (await cli(['run', 'commit-lost-in-network'])).out;
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await failTheCommit(terminal, 3);
      terminal.choose(actions.step);
      const step = await terminal.shown(/Next: run history[\s\S]*↑ ↓/);
      const lost = /✗ commit \(line 6\): [\s\S]*?can be redelivered\n/;
      expect(step).toMatch(lost);
      expect(lost.exec(step)?.[0]).toBe(lost.exec(twin)?.[0]);
      expect(step.replace(/\s+/g, ' ')).toContain(
        'history does not retry now: its position in memory is past the record',
      );
      terminal.choose(actions.end);
      await terminal.shown(/✓ one-row-per-event and 6 other invariants hold[\s\S]*End of the scenario[\s\S]*↑ ↓/);
      terminal.choose(afterAll.save);
      await terminal.shown(/File name/);
      terminal.press('\r');
      await terminal.shown(/Saved as duplicate-900-by-hand\.yaml[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
      expect(readFileSync(join(cwd, 'duplicate-900-by-hand.yaml'), 'utf8')).toContain('fault: { commit: lost-reply }');
      const again = await cli(['run', 'duplicate-900-by-hand.yaml'], { cwd });
      expect([again.code, again.out]).toEqual([
        0,
        expect.stringContaining('✓ one-row-per-event and 6 other invariants hold'),
      ]);
      expect((await cli(['test', 'duplicate-900-by-hand.yaml'], { cwd })).code).toBe(0);
    });
  });

  test('shows the code, the log and the uncommitted rows on one screen', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      const pending = /not committed, visible only to history:\n {3}inbox\n {5}event_id\n {3}\+ event-ticket-900\n/;
      const screen = await advanceTo(terminal, 'history · saveHistory');
      const panel = screen.slice(screen.lastIndexOf('Code of'));
      expect(panel).toMatchSnapshot();
      expect(panel.split('\n').length).toBeLessThanOrEqual(24);
      terminal.choose(actions.look);
      await terminal.shown(/query[\s\S]*↑ ↓/);
      terminal.choose(0);
      expect(await terminal.shown(/Next: history · saveHistory[\s\S]*↑ ↓/)).toMatch(pending);
      terminal.choose(actions.step);
      const frames = await terminal.shown(/Next: run history[\s\S]*↑ ↓/);
      const committed = frames.slice(frames.lastIndexOf('✔'));
      expect(committed).toContain('inbox: +(event-ticket-900)\n');
      expect(committed).not.toMatch(/uncommitted|not committed/);
    });
  });

  test("does not label a group's initial offset as new", async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'commit-lost-in-network', '--step', '--tables', 'none'], { cwd });
      await terminal.shown(/Next: publisher[\s\S]*↑ ↓/);
      terminal.choose(actions.on);
      expect((await terminal.shown(/Next: run history[\s\S]*↑ ↓/)).replace(/\s+/g, ' ')).toContain(
        '1 record (was 0), group history at offset 0 Question:',
      );
    });
  });

  test('describes each change, and exits a submenu and then the run on Esc and q', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step', '--tables', 'none'], { cwd });
      await beforeTheCommit(terminal);
      terminal.choose(actions.step);
      expect((await terminal.shown(/Next: run history[\s\S]*Esc or q to exit/)).replace(/\s+/g, ' ')).toContain(
        'tables: inbox 1 row (was 0), history_events 1 row (was 0) Kafka: tickets.status.v1 2 records, group history at offset 1 (was none)',
      );
      terminal.choose(actions.look);
      await terminal.shown(/What do you want to see\?[\s\S]*↑ ↓/);
      terminal.press('\u001b');
      for (const keys of ['\u001b', 'q\r', 'quote\r']) {
        await terminal.shown(/Next: run history[\s\S]*↑ ↓/);
        terminal.choose(actions.look);
        await terminal.shown(/What do you want to see\?[\s\S]*↑ ↓/);
        terminal.choose(3);
        await terminal.shown(/SQL .*\(Esc, or q and Enter, to exit\)/);
        terminal.press(keys);
      }
      await terminal.shown(/syntax error at or near "quote"[\s\S]*↑ ↓/);
      terminal.press('й');
      expect(await terminal.ended).toBe(3);
    });
  });

  test('goes back to before a crash, and undoes the later changes', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await failTheCommit(terminal, 0);
      terminal.choose(actions.end);
      await terminal.shown(/✗ commit \(line 6\): the process crashes[\s\S]*End of the scenario[\s\S]*↑ ↓/);
      terminal.choose(afterAll.back);
      await terminal.shown(/Go back to which point\?[\s\S]*6 · history\n[\s\S]*5 · history · commit[\s\S]*↑ ↓/);
      terminal.choose(1);
      await terminal.shown(/The state at that point:[\s\S]*Next: history · commit[\s\S]*↑ ↓/);
      terminal.choose(actions.end);
      const end = await terminal.shown(/ended as expected[\s\S]*End of the scenario[\s\S]*↑ ↓/);
      expect(end).toMatch(/saveHistory · commit · /);
      terminal.press('\u0003');
      expect(await terminal.ended).toBe(130);
    });
  });

  test('shows the memory, the SQL, and the result of a query in the middle of a transaction', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await beforeTheCommit(terminal);
      const look = async (view: number) => {
        terminal.choose(actions.look);
        await terminal.shown(/What do you want to see\?[\s\S]*↑ ↓/);
        terminal.choose(view);
      };
      await look(1);
      await terminal.shown(/history: \{[\s\S]*Next: history · commit[\s\S]*↑ ↓/);
      await look(2);
      await terminal.shown(
        /history: INSERT INTO inbox[\s\S]*'event-ticket-900'[\s\S]*Next: history · commit[\s\S]*↑ ↓/,
      );
      await look(3);
      await terminal.shown(/SQL \(its changes/);
      terminal.press('SELECT count(*) FROM inbox\r');
      const found = await terminal.shown(/Next: history · commit[\s\S]*↑ ↓/);
      // The history service has not committed its inbox row yet.
      expect(found).toMatch(/→ count\n +0\n/);
      terminal.press('\u0003');
      expect(await terminal.ended).toBe(130);
    });
  });

  test('lets another participant go first, in the middle of a turn', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'relay-crash-after-ack', '--step'], { cwd });
      for (let step = 0; step < 4; step++) {
        await terminal.shown(/Next: ticket-service[\s\S]*↑ ↓/);
        terminal.choose(actions.on);
      }
      await terminal.shown(/Next: run relay[\s\S]*↑ ↓/);
      terminal.choose(actions.on);
      await terminal.shown(/Next: relay · produce[\s\S]*↑ ↓/);
      terminal.choose(actions.other);
      await terminal.shown(/What happens first\?[\s\S]*run history[\s\S]*↑ ↓/);
      terminal.choose(0);
      await terminal.shown(/Next: run history[\s\S]*↑ ↓/);
      terminal.choose(actions.step);
      await terminal.shown(/nothing to read[\s\S]*Next: run relay[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      // A run that the user leaves early is inconclusive.
      expect(await terminal.ended).toBe(3);
    });
  });

  test('restarts a crashed process', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await failTheCommit(terminal, 1);
      terminal.choose(actions.step);
      await terminal.shown(/history has crashed\. Next: restart history[\s\S]*↑ ↓/);
      terminal.choose(actions.other);
      await terminal.shown(/❯ restart history[\s\S]*- run history \(it crashed\)[\s\S]*↑ ↓/);
      terminal.choose(0);
      await terminal.shown(/Next: restart history[\s\S]*↑ ↓/);
      terminal.choose(actions.end);
      await terminal.shown(/tryInbox false[\s\S]*✓ one-row-per-event and 6 other[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
  });

  test('saves without the steps that a crash prevented', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await failTheCommit(terminal, 0);
      terminal.choose(actions.end);
      await terminal.shown(/End of the scenario[\s\S]*↑ ↓/);
      for (const [name, answer] of [
        ['no-such-folder/a.yaml', /no-such-folder/],
        ['mine.yaml', /Saved as mine\.yaml/],
        ['package.json', /package\.json already exists/],
      ] as const) {
        if (name === 'package.json') writeFileSync(join(cwd, name), '{}');
        terminal.choose(afterAll.save);
        await terminal.shown(/File name/);
        terminal.press(`${name}\r`);
        await terminal.shown(new RegExp(`${answer.source}[\\s\\S]*End of the scenario[\\s\\S]*↑ ↓`));
      }
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
      expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
    });
  });

  test.each([
    ['a fault', actions.fault, /What happens to produce\?[\s\S]*↑ ↓/],
    ['another participant', actions.other, /What happens first\?[\s\S]*↑ ↓/],
    ['a view', actions.look, /What do you want to see\?[\s\S]*↑ ↓/],
  ])('Ctrl-C ends it at the prompt for %s', async (_, deed, question) => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await terminal.shown(/Next: publisher: produce[\s\S]*↑ ↓/);
      terminal.choose(deed);
      await terminal.shown(question);
      terminal.press('\u0003');
      expect(await terminal.ended).toBe(130);
    });
  });

  test('Ctrl-C ends it at every other prompt too, and restores the cursor, on narrow and wide terminals', async () => {
    await inFolder(async (cwd) => {
      const at = async (columns: number, ask: (terminal: Terminal) => Promise<unknown>) => {
        const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step'], { cwd, columns });
        await terminal.shown(/Next: publisher: produce[\s\S]*↑ ↓/);
        terminal.choose(actions.end);
        await terminal.shown(/End of the scenario[\s\S]*↑ ↓/);
        await ask(terminal);
        terminal.press('\u0003');
        expect(await terminal.ended).toBe(130);
        // The cursor is hidden while a menu is open.
        expect(terminal.raw.lastIndexOf('\u001b[?25h')).toBeGreaterThan(terminal.raw.lastIndexOf('\u001b[?25l'));
      };
      await at(40, async (terminal) => {
        terminal.choose(afterAll.back);
        await terminal.shown(/Go back to which point\?[\s\S]*↑ ↓/);
      });
      await at(200, async (terminal) => {
        terminal.choose(afterAll.look);
        await terminal.shown(/What do you want to see\?[\s\S]*↑ ↓/);
        terminal.choose(3);
        await terminal.shown(/SQL \(its changes/);
      });
    });
  });

  test('continues when the terminal is resized', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const terminal = new OnTerminal(['run', 'duplicate-900', '--step'], { cwd });
      await terminal.shown(/Next: publisher: produce[\s\S]*↑ ↓/);
      terminal.resize(50, 12);
      terminal.choose(actions.on);
      await terminal.shown(/Next: crash publisher[\s\S]*↑ ↓/);
      terminal.resize(150, 50);
      terminal.choose(actions.end);
      await terminal.shown(/End of the scenario[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
  });

  test("quotes an actor's next line with --plain", async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'relay-sends-again', '--step', '--plain'], { cwd });
      expect(await terminal.shown(/A number from 1 to/)).toContain(
        'Next: relay · line 1: SELECT * FROM outbox WHERE NOT sent\n',
      );
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(3);
    });
  });

  test('asks line by line with --plain, and needs a terminal', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step', '--plain'], { cwd });
      await terminal.shown(
        /Next: publisher: produce event-ticket-900\n1 continue\n2 to the end of this step[\s\S]*A number from 1 to/,
      );
      terminal.press('99\r');
      await terminal.shown(/That option is not available now\.[\s\S]*A number from 1 to/);
      terminal.press('3\r');
      await terminal.shown(/End of the scenario\n1 inspect \.\.\./);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
    const elsewhere = await cli(['run', 'duplicate-900', '--step']);
    expect(elsewhere).toMatchObject({ code: 2, out: '', err: 'inbox-sim: --step needs a terminal\n' });
  });
});
