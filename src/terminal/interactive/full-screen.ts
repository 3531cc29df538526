import { exitCodes } from '../exit-codes.ts';
import { type KeyHandlers, KeyReader, setKeyMode } from './key-reader.ts';
import { PromptCancelled } from './prompt-cancelled.ts';

export interface Frame {
  readonly rows: readonly string[];
  /** 0-based. */
  readonly cursor: { readonly row: number; readonly column: number };
}

/** Also turns line wrapping off, so that a row that is too long cannot move the others. */
const enterAlternateScreen = '\u001b[?1049h\u001b[?7l';
const leaveAlternateScreen = '\u001b[?7h\u001b[?1049l';
const eraseRow = '\u001b[2K';
const moveCursor = (row: number, column: number) => `\u001b[${row + 1};${column + 1}H`;

/** Draws on the terminal's alternate screen, which leaves the earlier output as it was. */
export class FullScreen {
  private readonly render: (columns: number, rows: number) => Frame;
  /** Null while it is closed. */
  #shownRows: readonly string[] | null = null;

  constructor(render: (columns: number, rows: number) => Frame) {
    this.render = render;
  }

  /** Redraws after each key, until Esc, Ctrl-S or Ctrl-D. @throws PromptCancelled on Ctrl-C, and at the end of the input. */
  async run({ takesText, onKey, onPaste }: KeyHandlers): Promise<void> {
    const { stdin, stdout } = process;
    const leave = () => stdout.write(leaveAlternateScreen);
    const drawAll = () => {
      this.#shownRows = [];
      this.draw();
    };
    let close: (error?: PromptCancelled) => void = () => {};
    const closed = new Promise<void>((resolve, reject) => {
      close = (error) => (error ? reject(error) : resolve());
    });
    const onEnd = () => close(new PromptCancelled(exitCodes.success));
    const reader = new KeyReader({
      takesText,
      onKey: (text, key) => {
        if (key.ctrl && key.name === 'c') close(new PromptCancelled(exitCodes.interrupted));
        else if (key.name === 'escape' || (key.ctrl && (key.name === 'd' || key.name === 's'))) close();
        else onKey(text, key);
        this.draw();
      },
      onPaste: (text) => {
        onPaste(text);
        this.draw();
      },
    });
    try {
      setKeyMode(true);
      process.once('exit', leave);
      stdout.on('resize', drawAll).write(enterAlternateScreen);
      stdin.on('end', onEnd).resume();
      drawAll();
      await closed;
    } finally {
      this.#shownRows = null;
      reader.stop();
      stdin.off('end', onEnd).pause();
      stdout.off('resize', drawAll);
      process.off('exit', leave);
      leave();
      setKeyMode(false);
    }
  }

  /** Writes only the rows that changed. */
  draw(): void {
    const { stdout } = process;
    const shownRows = this.#shownRows;
    if (shownRows === null) return;
    const { rows, cursor } = this.render(stdout.columns || 80, stdout.rows || 24);
    const changes = rows.map((row, index) => (row === shownRows[index] ? '' : moveCursor(index, 0) + eraseRow + row));
    stdout.write(changes.join('') + moveCursor(cursor.row, cursor.column));
    this.#shownRows = rows;
  }
}
