import xterm from '@xterm/headless';
import type { Terminal } from './terminal.ts';

/** What an 80 x 24 terminal shows of a program's output. */
export class Emulator {
  private readonly terminal: Terminal;
  readonly #xterm = new xterm.Terminal({
    cols: 80,
    rows: 24,
    scrollback: 100_000,
    convertEol: true,
    allowProposedApi: true,
  });
  #fedLength = 0;
  /** The rows of the normal screen at the last {@link markRead}, and the number of rows above them. */
  #read = { top: 0, rows: [] as string[] };

  constructor(terminal: Terminal) {
    this.terminal = terminal;
  }

  /** Takes in the new output, and returns the visible text. */
  async look(): Promise<string> {
    const text = this.terminal.raw.slice(this.#fedLength);
    this.#fedLength += text.length;
    await new Promise<void>((resolve) => this.#xterm.write(text, resolve));
    const { baseY, length } = this.#xterm.buffer.active;
    return this.#rows('active', baseY, length).join('\n').trimEnd();
  }

  get cursor(): { row: number; column: number } {
    const { cursorX, cursorY } = this.#xterm.buffer.active;
    return { row: cursorY, column: cursorX };
  }

  /** Returns the rows that were printed and scrolled away since the last call. */
  markRead(): string[] {
    const { baseY, length } = this.#xterm.buffer.normal;
    const { top, rows } = this.#read;
    this.#read = { top: baseY, rows: this.#rows('normal', baseY, length) };
    return this.#rows('normal', top, baseY).filter((row, index) => row !== '' && row !== rows[index]);
  }

  #rows(buffer: 'active' | 'normal', start: number, end: number): string[] {
    const rowAt = (index: number) => this.#xterm.buffer[buffer].getLine(index)?.translateToString().trimEnd() ?? '';
    return Array.from({ length: end - start }, (_, index) => rowAt(start + index));
  }
}
