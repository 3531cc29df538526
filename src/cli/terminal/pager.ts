import { emitKeypressEvents, type Key } from 'node:readline';
import type { Language } from '../../model/text.js';
import { paintFor } from '../../report/text/paint.js';
import { wordings } from '../../report/wording/wordings.js';
import { exitCodes } from '../exit.js';
import type { Output } from '../output.js';
import { PromptCancelled } from './prompt-cancelled.js';
import { isInCi, surfaceOf } from './terminal.js';

type Move = 'next' | 'back' | 'all' | 'quit';

/** The Cyrillic letters lie on the same keys as the Latin ones. */
const keys: Readonly<Record<Move, readonly string[]>> = {
  next: ['space', 'return', 'enter', 'down', 'right', 'pagedown', 'j', 'n', 'о', 'т'],
  back: ['b', 'up', 'left', 'pageup', 'backspace', 'k', 'и', 'л'],
  all: ['a', 'end', 'ф'],
  quit: ['q', 'escape', 'й'],
};

export const clearLine = '\r\u001b[K';
const clearScreen = '\u001b[H\u001b[J';
const fewestRows = 5;

interface PagerFlags {
  readonly pager: boolean;
  readonly format: string;
  readonly plain?: boolean;
  readonly out?: string;
}

/** The line that names the keys; null where the flags forbid pausing, or no person is there to press a key. */
export function pagerPrompt({ pager, format, plain, out }: PagerFlags, lang: Language): string | null {
  const { stdin, stdout, env } = process;
  if (!pager || plain || format !== 'text' || out !== undefined) return null;
  if (!(stdin.isTTY && stdout.isTTY && stdout.rows > 0) || isInCi(env) || env.TERM === 'dumb') return null;
  const { color, columns } = surfaceOf(stdout, env, false);
  // A prompt that wraps could not be erased.
  return paintFor(color).prompt(wordings[lang].story.pager.keys.slice(0, columns - 1));
}

/** Shows a finished text, and pauses between its paragraphs. @throws Dismissed on Ctrl-C. */
export async function page(text: string, output: Output, prompt: string | null): Promise<void> {
  const pager = new Pager(output.put, prompt);
  for (const block of text.split(/(?<=\n)(?=\n)/)) pager.put(block);
  await pager.finish();
}

/** Shows blocks of text until the screen is full, and then one for each key. What it has shown stays in the scrollback. */
export class Pager {
  readonly #lines: string[] = [];
  /** The numbers of lines after which a block ends. */
  readonly #ends: number[] = [];
  #shown = 0;

  constructor(
    readonly write: (text: string) => void,
    /** The line that names the keys; null never pauses. */
    readonly prompt: string | null,
    /** Rows that stay free below the text. */
    readonly freeRows = 1,
  ) {}

  put(block: string): void {
    if (block === '') return;
    if (this.prompt === null) {
      this.write(block);
      return;
    }
    for (const line of block.slice(0, -1).split('\n')) this.#lines.push(line);
    this.#ends.push(this.#lines.length);
    if (this.#lines.length <= this.#height) this.#showUpTo(this.#lines.length);
  }

  /** Lets the reader page through the rest. Returns whether it was read to its end. @throws Dismissed on Ctrl-C. */
  async finish(): Promise<boolean> {
    if (this.#isAtEnd) return true;
    if (this.#shown === 0) this.#move('next');
    const { stdin } = process;
    emitKeypressEvents(stdin);
    stdin.setRawMode(true);
    this.write(this.prompt ?? '');
    return new Promise((resolve, reject) => {
      const leave = () => {
        stdin.off('keypress', press).off('end', leave).setRawMode(false).pause();
        resolve(this.#isAtEnd);
      };
      const press = (text: string | undefined, key: Key) => {
        const move = moveOf(text, key);
        this.write(clearLine);
        if (key.ctrl && key.name === 'c') reject(new PromptCancelled(exitCodes.interrupted));
        if (move) this.#move(move);
        if (move === 'quit' || this.#isAtEnd) leave();
        else this.write(this.prompt ?? '');
      };
      stdin.on('keypress', press).on('end', leave).resume();
    });
  }

  get #height(): number {
    return Math.max(fewestRows, process.stdout.rows - this.freeRows);
  }

  get #isAtEnd(): boolean {
    return this.#shown === this.#lines.length;
  }

  /** A block that is taller than the screen takes several moves. */
  #move(move: Move): void {
    const [shown, height] = [this.#shown, this.#height];
    if (move === 'all') this.#showUpTo(this.#lines.length);
    if (move === 'next') this.#showUpTo(Math.min(this.#ends.find((end) => end > shown) ?? shown, shown + height));
    if (move !== 'back' || shown <= height) return;
    const end = Math.max(this.#ends.findLast((each) => each < shown) ?? 0, shown - height);
    this.write(clearScreen);
    this.#shown = Math.max(0, end - height);
    this.#showUpTo(end);
  }

  #showUpTo(end: number): void {
    this.write(`${this.#lines.slice(this.#shown, end).join('\n')}\n`);
    this.#shown = end;
  }
}

function moveOf(text: string | undefined, { name, ctrl }: Key): Move | undefined {
  if (ctrl) return name === 'c' || name === 'd' ? 'quit' : undefined;
  return (Object.keys(keys) as Move[]).find((move) => keys[move].includes(name ?? text?.toLowerCase() ?? ''));
}
