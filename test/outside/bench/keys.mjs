import { fileURLToPath } from 'node:url';
import { spawn } from '@lydell/node-pty';
import { median } from './process.mjs';

const bin = fileURLToPath(new URL('../../../bin/inbox-sim.js', import.meta.url));
/** Stands below every menu. */
const prompt = /↑ ↓/;

/** What a key takes until the next menu is there, in starts of the program until its first one, with `run --step`. */
export async function answerToKey(pairs) {
  const ratios = [];
  for (let pair = 0; pair < pairs; pair++) {
    const env = { ...process.env, TERM: 'xterm', INBOX_SIM_LANG: 'en' };
    const terminal = spawn(process.execPath, [bin, 'run', 'duplicate-900', '--step'], { cols: 80, rows: 24, env });
    const shown = new Screen(terminal);
    const start = await shown.next();
    const keys = [];
    for (let key = 0; key < 6; key++) {
      terminal.write('\r');
      keys.push(await shown.next());
    }
    terminal.kill();
    ratios.push(median(keys) / start);
  }
  return median(ratios);
}

class Screen {
  #text = '';
  #wake = () => {};
  #since = performance.now();

  constructor(terminal) {
    terminal.onData((text) => {
      this.#text += text;
      this.#wake();
    });
  }

  /** Milliseconds until the next menu stands there, since the last one did. */
  async next() {
    while (!prompt.test(this.#text)) {
      await new Promise((resolve) => {
        this.#wake = resolve;
      });
    }
    this.#text = '';
    const milliseconds = performance.now() - this.#since;
    this.#since = performance.now();
    return milliseconds;
  }
}
