import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

const noInbox = ['duplicate-900', '--variant', 'no-inbox'];
/** The second row, and the sentence right below it. */
const duplicate =
  /\n. {2}✗ event-ticket-\d+ +ticket-42 .*\n. {2}✗ Invariant one-row-per-event fails here: event-ticket-\d+ has 2 rows/;

describe('an invariant violation is shown on the row of the step that causes it', () => {
  test.each([
    ['run', ['run', ...noInbox]],
    ['compare', ['compare', 'duplicate-900', 'inbox', 'no-inbox']],
  ])('in %s', async (_, args) => {
    const { out } = await cli(args);
    expect(out.slice(out.indexOf('\n6  history'), out.indexOf('What you saw'))).toMatch(duplicate);
    expect(out.slice(0, out.indexOf('\n6  history'))).not.toContain('one-row-per-event');
  });

  test('in --step, in red, before the end', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['run', ...noInbox, '--step'], { cwd });
      for (let step = 1; step <= 6; step++) {
        expect(await terminal.shown(/Next: .*\n.*\n❯ continue[\s\S]*↑ ↓/)).not.toContain('one-row-per-event');
        terminal.choose(1);
      }
      expect(await terminal.shown(/End of the scenario[\s\S]*↑ ↓/)).toMatch(duplicate);
      expect(terminal.raw).toContain('\u001b[31m✗ event-ticket-900');
    });
  });

  test('in play, once, after the hint that leads there', async () => {
    const lines = ['produce', 'run history, fault: commit lost-reply', 'restart history', 'run history', 'advance 1s'];
    const { out } = await cli(['play', '--variant', 'no-inbox'], { input: `${lines.join('\n')}\n` });
    expect(out.replace(/\s+/g, ' ')).toContain('To get it again, type "restart history", then "run history". 3 ');
    expect(out.slice(out.indexOf('\n4  history'))).toMatch(duplicate);
    expect(out.match(/Invariant one-row-per-event/g)).toHaveLength(1);
  });
});

test.each([[[]], [['--predict']]])('data loss is revealed only after the quiz question about it: %j', async (flags) => {
  const { out } = await cli(['run', 'offset-before-commit', ...flags], { input: '1\n' });
  const places = ['contiguous-checkpoint fails here', 'Question:', 'no-lost-event'].map((text) => out.indexOf(text));
  expect(places).toEqual(places.toSorted((one, other) => one - other));
  expect(places[0]).toBeGreaterThan(0);
  expect(out).toContain('✗ Invariant no-lost-event failed at step 2: event-ticket-900 is lost.');
});

test.each(['en', 'ru'])('a lesson ends with one command that explains its first new terms, in %s', async (lang) => {
  const lesson = await cli(['run', 'duplicate-900', '--lang', lang]);
  const file = await cli([
    'run',
    fileURLToPath(new URL('../../../../../scenarios/duplicate-900.yaml', import.meta.url)),
    '--lang',
    lang,
  ]);
  const story = (text: string) => text.slice(0, text.search(/Try next|Что попробовать/));
  expect(story(lesson.out)).toBe(story(file.out));
  const command = /inbox-sim (explain .*)\n$/.exec(lesson.out)?.[1]?.split(' ') ?? [];
  const terms =
    lang === 'en'
      ? ['offset', 'partition', 'inbox', 'committed-offset']
      : ['offset', 'партиция', 'inbox', 'закоммиченный-offset'];
  expect(command).toEqual(['explain', ...terms, '--lang', lang]);
  expect((await cli(command)).code).toBe(0);
});
