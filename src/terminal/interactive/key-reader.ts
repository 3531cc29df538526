// Tells pasted text from keypresses. A terminal in bracketed paste mode marks the text; otherwise, only its speed does.

import { createInterface, emitKeypressEvents, type Key } from 'node:readline';
import { PassThrough } from 'node:stream';

/** Arrow keys start with Esc too. Node's default wait for the rest, half a second, feels like a hang. */
const escapeMilliseconds = 100;
/** A paste may arrive in pieces. Without marks, it ends at a pause of this length. */
export const pasteGapMilliseconds = 40;
/** How long a marked paste may pause before we stop waiting for its end mark. */
const markedGapMilliseconds = 2000;
/** Held or quickly pressed keys also arrive together, but have fewer different characters. */
const minPasteCharacters = 3;
const pasteStart = '\u001b[200~';
const pasteEnd = '\u001b[201~';
const textCharacter = /^[\P{Cc}\t\r\n]$/u;

export interface Keypress {
  readonly text: string | undefined;
  readonly key: Key;
}

export interface KeyHandlers {
  /** Whether even short input counts as text. An unmarked line break at its end is then the Enter key. */
  readonly takesText: boolean;
  onKey(text: string | undefined, key: Key): void;
  /** Line breaks are LF. */
  onPaste(text: string): void;
}

const heldTexts = new WeakMap<object, string>();

/** Keeps text that was pasted where only keys work, for the next text prompt. */
export function holdPaste(text: string): void {
  const held = heldTexts.get(process.stdin) ?? '';
  // A user who sees no text appear tries again.
  if (held !== text) heldTexts.set(process.stdin, held + text);
}

export function takeHeldPaste(): string {
  const text = heldTexts.get(process.stdin) ?? '';
  heldTexts.delete(process.stdin);
  return text;
}

/** Switches raw mode and bracketed paste mode together. */
export function setKeyMode(isOn: boolean): void {
  process.stdin.setRawMode(isOn);
  process.off('exit', unmarkPastes);
  if (isOn) {
    process.stdout.write('\u001b[?2004h');
    process.once('exit', unmarkPastes);
  } else unmarkPastes();
}

function unmarkPastes(): void {
  process.stdout.write('\u001b[?2004l');
}

/** Reads stdin until {@link stop}. The caller sets the terminal's mode, and resumes the stream. */
export class KeyReader {
  private readonly handlers: KeyHandlers;
  readonly #stdin = process.stdin;
  #pending: Keypress[] = [];
  #isMarked = false;
  #isStopped = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(handlers: KeyHandlers) {
    this.handlers = handlers;
    const options = createInterface({ input: new PassThrough(), escapeCodeTimeout: escapeMilliseconds });
    emitKeypressEvents(this.#stdin, options);
    this.#stdin.on('keypress', this.#onKeypress);
  }

  stop(): void {
    this.#isStopped = true;
    this.#stdin.off('keypress', this.#onKeypress);
    this.holdPending();
  }

  /** Drops the keys that were not handled yet, but keeps a paste. */
  holdPending(): void {
    clearTimeout(this.#timer);
    if (this.#isPaste) holdPaste(this.#text);
    this.#pending = [];
  }

  readonly #onKeypress = (text: string | undefined, key: Key): void => {
    const { sequence = '' } = key;
    const keypress = { text, key };
    if (sequence === pasteStart || sequence === pasteEnd) {
      this.#flush();
      this.#isMarked = sequence === pasteStart;
    } else if (textCharacter.test(sequence)) {
      this.#pending.push(keypress);
      // All keys of one read arrive before any microtask runs.
      queueMicrotask(() => this.#pending.at(-1) === keypress && this.#awaitRest(keypress));
    } else if (!this.#isMarked || (key.ctrl && key.name === 'c')) {
      this.#flush();
      this.#press(keypress);
    }
  };

  get #text(): string {
    const characters = this.#pending.map(({ key }) => key.sequence);
    return characters.join('').replace(/\r\n?/g, '\n');
  }

  get #isPaste(): boolean {
    return this.#isMarked || new Set(this.#text.replace(/\s/g, '')).size >= minPasteCharacters;
  }

  #awaitRest(last: Keypress): void {
    clearTimeout(this.#timer);
    const mayContinue = this.#isPaste || (this.handlers.takesText && this.#text.includes('\n'));
    const flushIfQuiet = () => this.#pending.at(-1) === last && this.#flush();
    const gap = this.#isMarked ? markedGapMilliseconds : pasteGapMilliseconds;
    // On a busy machine the timer fires first, although more input is waiting.
    if (mayContinue) this.#timer = setTimeout(() => setImmediate(flushIfQuiet), gap);
    else this.#flush();
  }

  #flush(): void {
    clearTimeout(this.#timer);
    const { takesText, onPaste } = this.handlers;
    const text = this.#text;
    const isText = this.#isPaste || (takesText && text.length > 1);
    const endsWithEnter = takesText && !this.#isMarked && text.endsWith('\n');
    const keypresses = this.#pending.splice(0);
    this.#isMarked = false;
    if (!isText) for (const keypress of keypresses) this.#press(keypress);
    else if (endsWithEnter) {
      onPaste(text.slice(0, -1));
      this.#press({ text: '\r', key: { name: 'return', sequence: '\r' } });
    } else if (text !== '') onPaste(text);
  }

  #press({ text, key }: Keypress): void {
    if (!this.#isStopped) this.handlers.onKey(text, key);
  }
}
