import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { Emulator } from './emulator.ts';
import { SimulatedTerminal } from './terminal.ts';

const menu = /↑ ↓[^\n✔]*$/;
const pause = /Enter (?:next|дальше)[^\n]*$/;
export const textPrompt = /Esc[^\n]*\)\n[^\n✔]*$/;
export const keys = { down: '\u001b[B', toEnd: '\u001b[6~', cut: '\u0018', paste: '\u0015', undo: '\u001a' };

/** Plays a challenge through the terminal: continues at each pause, and selects menu entries by label. */
export class Student {
  readonly terminal: SimulatedTerminal;
  readonly emulator: Emulator;
  #screen = '';

  constructor(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}) {
    this.terminal = new SimulatedTerminal(['run', ...args], { cwd, env });
    this.emulator = new Emulator(this.terminal);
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

  /** Also looks under "More". */
  async pick(entry: string, end?: RegExp): Promise<string> {
    const all = this.#screen.split('\n');
    const cursor = all.findLastIndex((line) => line.startsWith('❯'));
    const question = all.findLastIndex((line, at) => at < cursor && !line.startsWith(' '));
    const wanted = all.findIndex((line, at) => at > question && line.includes(entry));
    const more = all.slice(question).find((line) => /^. (?:More|Ещё):/.test(line));
    if (wanted < 0 && more) return this.pick(more).then(() => this.pick(entry, end));
    if (wanted < 0) throw new Error(`No "${entry}" in:\n${this.#screen}`);
    return this.#answer((wanted < cursor ? '\u001b[A' : '\u001b[B').repeat(Math.abs(wanted - cursor)), end);
  }

  /** Picks the entry that wins, and quits. */
  async win(entry: string): Promise<string> {
    const text = await this.pick(entry);
    this.terminal.press('q');
    return text;
  }

  openEditor(entry: string): Promise<string> {
    return this.pick(entry, /Ctrl-Z/);
  }

  /** Presses the keys, and returns what follows the editor. */
  async closeEditor(typed = ''): Promise<string> {
    this.terminal.press(`${typed}\u001b`);
    await this.read();
    const screen = await this.emulator.look();
    return screen.slice(screen.lastIndexOf('✔'));
  }

  expectScreen(expected: RegExp | string): Promise<void> {
    return expect.poll(() => this.emulator.look(), { interval: 5, timeout: 20_000 }).toMatch(expected);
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
