import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { SimulatedTerminal } from '../../../support/terminal.js';

const menu = /↑ ↓[^\n✔]*$/;
const pause = /(?:Space|Пробел)[^\n]*$/;
export const textPrompt = /Esc[^\n]*\)\n[^\n✔]*$/;

/** Plays a challenge through the terminal: continues at each pause, and selects menu entries by label. */
export class Student {
  readonly terminal: SimulatedTerminal;
  #screen = '';

  constructor(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}) {
    this.terminal = new SimulatedTerminal(['run', ...args], { cwd, env });
  }

  /** The text up to the next menu, or up to `end`. */
  async read(end = menu): Promise<string> {
    let text = '';
    for (;;) {
      this.#screen = await this.terminal.shown(new RegExp(`${end.source}|${pause.source}`));
      text += this.#screen.replace(pause, '');
      if (!pause.test(this.#screen)) return text.replaceAll('\r', '');
      this.terminal.press(' ');
    }
  }

  pick(entry: string, end?: RegExp): Promise<string> {
    const all = this.#screen.split('\n');
    const cursor = all.findLastIndex((line) => line.startsWith('❯'));
    const question = all.findLastIndex((line, at) => at < cursor && !line.startsWith(' '));
    const wanted = all.findIndex((line, at) => at > question && line.includes(entry));
    if (wanted < 0) throw new Error(`No "${entry}" in:\n${this.#screen}`);
    return this.#answer((wanted < cursor ? '\u001b[A' : '\u001b[B').repeat(Math.abs(wanted - cursor)), end);
  }

  /** Picks the entry that wins, and declines to save the solution. */
  async win(entry: string): Promise<string> {
    const text = await this.pick(entry);
    this.terminal.press('\r');
    return text;
  }

  /** Ctrl-U clears the line first. */
  type(line: string, end?: RegExp): Promise<string> {
    return this.#answer(`\u0015${line}`, end);
  }

  /** A prompt is redrawn after each keypress, so the next output starts at its check mark. */
  async #answer(keys: string, end?: RegExp): Promise<string> {
    const { terminal } = this;
    const seen = terminal.raw.length;
    terminal.press(`${keys}\r`);
    await vi.waitUntil(() => terminal.raw.includes('✔', seen), { interval: 2, timeout: 20_000 });
    const text = await this.read(end);
    return text.slice(text.indexOf('✔'));
  }
}

export function winsIn(folder: string): string[] {
  const path = join(folder, 'inbox-sim', 'progress.json');
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')).wins ?? []) : [];
}

export const oneLine = (text: string) => text.replace(/\s+/g, ' ');
