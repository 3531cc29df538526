import { tmpdir } from 'node:os';
import { spawn } from '@lydell/node-pty';
import { expect, onTestFinished, test } from 'vitest';
import { Legend } from '../../../../src/cli/serve/legend.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { widthOf } from '../../../../src/common/text/layout.ts';
import { createPalette } from '../../../../src/common/text/paint.ts';
import { serveWordings } from '../../../../src/serve/report/port-narrator.ts';
import { addressIn, clientOf, linesOf } from '../../../support/kafka/served.ts';
import { OnTerminal } from '../../../support/pty.ts';
import { SimulatedTerminal, Terminal, terminalEnvironment } from '../../../support/terminal.ts';

const cwd = tmpdir();

/** What is on the screen and in the scrollback, after the legend has been erased and drawn again. */
function screenOf(raw: string): string[] {
  const rows: string[] = [];
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences are what is interpreted.
  for (const [, up, row] of raw.replaceAll(/\u001b\[[\d;]*m/g, '').matchAll(/\r\u001b\[(\d+)A\u001b\[J|(.*)\n/g)) {
    if (up) rows.length -= Number(up);
    else rows.push(row ?? '');
  }
  return linesOf(rows.join('\n'));
}

test('keys arm, release, disarm and expire in both keyboard layouts, and q leaves only the log lines', async () => {
  const terminal = new SimulatedTerminal(['serve', '--topic', 't'], { cwd });
  const address = addressIn(await terminal.shown(/nothing is armed or held\n/));
  const press = (keys: string, pattern: RegExp) => {
    terminal.press(keys);
    return terminal.shown(pattern);
  };
  await press('4', /» armed/);
  const held = clientOf(address).produce('t', 'a');
  await terminal.shown(/held: 1\n/);
  await press('ы', /» armed/);
  expect(screenOf(terminal.raw).slice(-6)).toEqual([
    '── press a key to inject a fault into the next request ────────────────────────',
    'produce        1 lost-request  2 lost-reply  3 error  4 delay  5 late-reply',
    'commit-offset  a lost-request  s lost-reply  d error  f delay  g late-reply',
    'fetch          z lost-request  x lost-reply  c error  v delay  b late-reply',
    'e expire a member  r release held  u disarm  q quit',
    'held: 1 · armed: commit-offset: lost-reply',
  ]);
  await press('R', /stored the record/);
  expect(await held).toBe(null);
  await press('г?e', /no member to expire/);
  for (const name of ['app', 'app#2']) {
    await clientOf(address).join('g');
    await terminal.shown(new RegExp(`${name} joins`));
  }
  await press('e', /1 app#1 \(group g\) {2}2 app#2 \(group g\)\nEsc cancel/);
  await press('3e2', /app#2 is out/);
  await press('e', /app#1 is out/);
  terminal.press('cй');
  expect(await terminal.ended).toBe(0);
  expect(screenOf(terminal.raw)).toEqual([
    'KAFKA_BROKERS=127.0.0.1:PORT',
    'KAFKA_USERNAME=inbox_sim',
    'KAFKA_PASSWORD=inbox_sim',
    'A simulated Kafka broker is listening at this address. SASL and TLS are',
    'optional. For a certificate file to trust, add --tls.',
    '+ topic t is created, with 1 partition',
    '» armed: produce: delay',
    '… produce by app (t [0]): the request is delayed in the network until',
    '           you release it',
    '▶ the client has no reply yet; the broker has not seen the request yet',
    '» armed: commit-offset: lost-reply',
    '» released: 1 message',
    '+ record 0 of t partition 0 from app: no key, value a',
    '… produce by app (t [0]): the request is released',
    '▶ the client finally gets the reply; the broker stored the record',
    '» disarmed: 1 fault',
    '✗ not expired: there is no member to expire',
    '· app joins group g',
    '· app#2 joins group g',
    '» expiring: app#2 in group g, as if its session had timed out',
    '- app#2 is out of group g: no heartbeat within session.timeout.ms',
    '» expiring: app#1 in group g, as if its session had timed out',
    '- app#1 is out of group g: no heartbeat within session.timeout.ms',
    '» armed: fetch: error KAFKA_STORAGE_ERROR',
    'This fault never fired: fetch: error KAFKA_STORAGE_ERROR',
  ]);
});

test.each(LANGUAGES)('the legend fits any terminal, and takes six rows of 80 columns, in %s', (lang) => {
  const legend = new Legend(serveWordings[lang].legend, createPalette(0));
  const armed = Array(30).fill({ operation: 'join', group: '\u001b[2J漢字'.repeat(20), fault: { kind: 'lost-reply' } });
  const members = Array(12).fill({ name: '漢'.repeat(100), group: 'g', memberId: 'm', clientId: 'c' });
  expect(legend.rows({ armed, held: 3, members: null }, 80, 24)).toHaveLength(6);
  for (const [columns, height] of [
    [80, 24],
    [40, 12],
    [10, 3],
  ] as const) {
    for (const choices of [null, members]) {
      const rows = legend.rows({ armed, held: 3, members: choices }, columns, height);
      expect(rows.length).toBeLessThan(height);
      expect(rows.filter(({ painted }) => widthOf(painted) >= columns || painted.includes('\u001b'))).toEqual([]);
    }
  }
});

// The Windows console adds its own escape sequences.
test('--plain takes typed lines and draws nothing', { tags: 'posix' }, async () => {
  const terminal = new OnTerminal(['serve', '--plain', '--lang', 'ru'], { cwd, env: { NO_COLOR: '1' } });
  onTestFinished(() => terminal.kill());
  await terminal.shown(/Ctrl-C/);
  terminal.press('join: delay\r');
  await terminal.shown(/» сбой включён: join: delay\n/);
  terminal.press('\u0003');
  expect(await terminal.ended).toBe(130);
  expect(terminal.raw).not.toContain('\u001b');
});

/** An interactive bash on a pseudo-terminal, for job control. */
class Shell extends Terminal {
  readonly #pty = spawn('bash', ['--norc', '--noediting', '-i'], {
    cwd,
    env: { ...terminalEnvironment({ cwd }), PS1: 'ready> ', HISTFILE: '' },
  });

  constructor() {
    super();
    this.#pty.onData((text) => this.see(text));
    onTestFinished(() => this.#pty.kill());
  }

  press(keys: string): void {
    this.#pty.write(keys);
  }
}

test('in a shell it runs in the background, takes keys in the foreground, and restores the terminal', {
  tags: ['slow', 'posix'],
}, async () => {
  const shell = new Shell();
  const type = (keys: string, pattern: RegExp) => {
    shell.press(keys);
    return shell.shown(pattern);
  };
  const app = clientOf(addressIn(await type('inbox-sim serve --topic t &\r', /topic t is created/)));
  await type('jobs\r', /Running/);
  expect(await app.produce('t', 'a')).toBe(null);
  await type('fg\r', /nothing is armed/);
  await type('\u001a', /Stopped.*ready> /s);
  await type('fg\r', /nothing is armed/);
  await type('1', /armed: produce: lost-request/);
  await type('\u0003', /never fired.*ready> /s);
  expect(await type('echo code $?; stty -a\r', /-?icanon.* -?echo /s)).toMatch(/code 130.* icanon.* echo /s);
});
