import { spawn } from '@lydell/node-pty';
import { bin, median } from './process.mjs';

/** The hint below every menu. */
const prompt = /↑ ↓/;

/** The time from a key to the next menu of `run --step`, and from the start to the first menu. */
export function keys({ repeat }) {
  return repeat(async () => {
    const env = { ...process.env, TERM: 'xterm', INBOX_SIM_LANG: 'en' };
    const terminal = spawn(process.execPath, [bin, 'run', 'duplicate-900', '--step'], { cols: 80, rows: 24, env });
    const screen = new Screen(terminal);
    const start = await screen.next();
    const times = [];
    for (let key = 0; key < 6; key++) {
      terminal.write('\r');
      times.push(await screen.next());
    }
    terminal.kill();
    return { key: [median(times), start] };
  });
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

  /** Waits for the next menu. Returns the milliseconds since the previous one. */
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
