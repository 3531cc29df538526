import type { Key } from 'node:readline';
import type { Language, LocalText } from '../../common/model/text.ts';
import { createPalette } from '../../common/text/paint.ts';
import { exitCodes } from '../exit-codes.ts';
import { cliMessages } from '../messages/cli-messages.ts';
import type { Output } from '../output.ts';
import { detectDisplay, isInCi } from '../terminal.ts';
import { holdPaste, KeyReader, setKeyMode } from './key-reader.ts';
import { PromptCancelled } from './prompt-cancelled.ts';

type PagerAction = 'next' | 'back' | 'all' | 'quit';

/** The Cyrillic letters are the same keys in the Russian layout. */
const keys: Readonly<Record<PagerAction, readonly string[]>> = {
  next: ['space', 'return', 'enter', 'down', 'right', 'pagedown', 'j', 'n', 'о', 'т'],
  back: ['b', 'up', 'left', 'pageup', 'backspace', 'k', 'и', 'л'],
  all: ['a', 'end', 'ф'],
  quit: ['q', 'escape', 'й'],
};

export const clearLine = '\r\u001b[K';
const clearScreen = '\u001b[H\u001b[J';
const minRows = 5;

interface PagerFlags {
  readonly pager: boolean;
  readonly format: string;
  readonly plain?: boolean;
  readonly out?: string;
}

const keyHints: LocalText = {
  en: 'Enter next · b back · a all · q quit',
  ru: 'Enter дальше · b назад · a всё · q выйти',
};

/** The line of key hints; null if the flags turn paging off or the terminal is not interactive. */
export function pagerPrompt({ pager, format, plain, out }: PagerFlags, lang: Language): string | null {
  const { stdin, stdout, env } = process;
  if (!pager || plain || format !== 'text' || out !== undefined) return null;
  const isTerminal = stdin.isTTY && stdout.isTTY && stdout.rows > 0;
  if (!isTerminal || isInCi(env) || env.TERM === 'dumb') return null;
  const { color, columns } = detectDisplay(stdout, env, false);
  // A prompt that wraps could not be erased.
  return createPalette(color).prompt(keyHints[lang].slice(0, columns - 1));
}

/** Pages through a complete text, paragraph by paragraph. @throws PromptCancelled on Ctrl-C. */
export async function page(text: string, output: Output, prompt: string | null): Promise<void> {
  const pager = new Pager(output.write, prompt);
  const beforeBlankLine = /(?<=\n)(?=\n)/;
  const paragraphs = text.split(beforeBlankLine);
  for (const paragraph of paragraphs) pager.add(paragraph);
  await pager.finish();
}

/** Prints blocks of text until the screen is full, then one block per keypress. The text stays in the scrollback. */
export class Pager {
  readonly write: (text: string) => void;
  /** The line of key hints; null turns paging off. */
  readonly prompt: string | null;
  /** Rows that stay free below the text. */
  readonly freeRows: number;
  readonly #lines: string[] = [];
  /** The exclusive end index of each block in `#lines`. */
  readonly #blockEnds: number[] = [];
  #shownLineCount = 0;
  #waitsForKey = false;

  constructor(write: (text: string) => void, prompt: string | null, freeRows = 1) {
    this.write = write;
    this.prompt = prompt;
    this.freeRows = freeRows;
  }

  /** Text after a question waits for a keypress even if the screen has room, because it reveals the answer. */
  add(block: string, isQuestion = false): void {
    if (block === '') return;
    if (this.prompt === null) {
      this.write(block);
      return;
    }
    for (const line of block.slice(0, -1).split('\n')) this.#lines.push(line);
    this.#blockEnds.push(this.#lines.length);
    if (!this.#waitsForKey && this.#lines.length <= this.#height) this.#showUpTo(this.#lines.length);
    this.#waitsForKey ||= isQuestion;
  }

  /** Pages through the rest. Returns whether the user reached the end. @throws PromptCancelled on Ctrl-C. */
  async finish(): Promise<boolean> {
    if (this.#isAtEnd) return true;
    if (this.#shownLineCount === 0) this.#move('next');
    const { stdin } = process;
    setKeyMode(true);
    return new Promise((resolve, reject) => {
      // Keys that were pressed before the text appeared must not scroll it away. Two turns include one read.
      let isPromptShown = false;
      const showPrompt = () => {
        isPromptShown = true;
        this.write(this.prompt ?? '');
      };
      let turn = setImmediate(() => {
        turn = setImmediate(showPrompt);
      });
      const stop = () => {
        clearImmediate(turn);
        reader.stop();
        setKeyMode(false);
        stdin.off('end', stop).pause();
        resolve(this.#isAtEnd);
      };
      const onKey = (text: string | undefined, key: Key) => {
        const action = actionForKey(text, key);
        if (!isPromptShown && action !== 'quit') return;
        this.write(clearLine);
        if (key.ctrl && key.name === 'c') reject(new PromptCancelled(exitCodes.interrupted));
        if (action) this.#move(action);
        if (action === 'quit' || this.#isAtEnd) stop();
        else this.write(this.prompt ?? '');
      };
      const onPaste = (text: string) => {
        holdPaste(text);
        this.write(`${clearLine}${cliMessages().prompts.pasteHeld}\n${isPromptShown ? this.prompt : ''}`);
      };
      const reader = new KeyReader({ takesText: false, onKey, onPaste });
      stdin.on('end', stop).resume();
    });
  }

  get #height(): number {
    return Math.max(minRows, process.stdout.rows - this.freeRows);
  }

  get #isAtEnd(): boolean {
    return this.#shownLineCount === this.#lines.length;
  }

  /** A block that is taller than the screen takes several moves. */
  #move(action: PagerAction): void {
    const shownLineCount = this.#shownLineCount;
    const height = this.#height;
    if (action === 'all') this.#showUpTo(this.#lines.length);
    if (action === 'next') {
      const nextBlockEnd = this.#blockEnds.find((end) => end > shownLineCount) ?? shownLineCount;
      this.#showUpTo(Math.min(nextBlockEnd, shownLineCount + height));
    }
    if (action !== 'back' || shownLineCount <= height) return;
    const previousBlockEnd = this.#blockEnds.findLast((candidate) => candidate < shownLineCount) ?? 0;
    const end = Math.max(previousBlockEnd, shownLineCount - height);
    this.write(clearScreen);
    this.#shownLineCount = Math.max(0, end - height);
    this.#showUpTo(end);
  }

  #showUpTo(end: number): void {
    this.write(`${this.#lines.slice(this.#shownLineCount, end).join('\n')}\n`);
    this.#shownLineCount = end;
  }
}

function actionForKey(text: string | undefined, { name, ctrl }: Key): PagerAction | undefined {
  if (ctrl) return name === 'c' || name === 'd' ? 'quit' : undefined;
  const pressedKey = name ?? text?.toLowerCase() ?? '';
  return (Object.keys(keys) as PagerAction[]).find((action) => keys[action].includes(pressedKey));
}
