// Runs an Inquirer prompt. On its own, it would end at the first pasted line break, and drop the other lines.

import { PassThrough } from 'node:stream';
import { exitCodes } from '../exit-codes.ts';
import { cliMessages } from '../messages/cli-messages.ts';
import { holdPaste, type Keypress, KeyReader, setKeyMode, takeHeldPaste } from './key-reader.ts';
import { PromptCancelled, PromptDismissed } from './prompt-cancelled.ts';

/** Stands for a pasted line break in a prompt's one line. Unicode reserves this code point for internal use. */
export const lineBreak = '\ufdd0';

export type PromptKind = 'menu' | 'line' | 'lines';
type Ask<T> = (context: { readonly signal: AbortSignal; readonly input: NodeJS.ReadableStream }) => Promise<T>;

/** `й` is the same key in the Russian layout. A terminal in line mode passes Esc on as a character. */
export function isQuitInput(text: string): boolean {
  return ['q', 'й', '\u001b'].includes(text.trim().toLowerCase());
}

/** Erases the menu that is on the screen, for the text that goes above it. */
let interruptMenu: ((notice: string) => void) | null = null;

/** Returns false, and prints nothing, if no menu is open. */
export function printAboveMenu(text: string): boolean {
  if (!interruptMenu) return false;
  interruptMenu(text);
  return true;
}

/** A menu that was erased for a notice. Repeating its keys restores its cursor. */
class Interruption {
  readonly notice: string;
  readonly keys: readonly Keypress[];

  constructor(notice: string, keys: readonly Keypress[]) {
    this.notice = notice;
    this.keys = keys;
  }
}

/** Finds the choice that a key selects at once. */
type FindShortcut<T> = (key: string) => { readonly value: T } | undefined;

/** @throws PromptCancelled */
export async function runPrompt<T>(kind: PromptKind, ask: Ask<T>, findShortcut?: FindShortcut<T>): Promise<T> {
  let interruption: Interruption | null = null;
  let hasPasted = false;
  for (;;) {
    const result: PromptResult<T> = await runUntilErased(kind, ask, interruption, findShortcut);
    if (result && 'answer' in result) return result.answer;
    interruption = result;
    if (interruption) process.stdout.write(interruption.notice);
    else if (!hasPasted) process.stdout.write(`${cliMessages().prompts.pasteHeld}\n`);
    hasPasted ||= !interruption;
  }
}

/** Null if the user pastes text into a menu. */
type PromptResult<T> = { readonly answer: T } | Interruption | null;

async function runUntilErased<T>(
  kind: PromptKind,
  ask: Ask<T>,
  earlier: Interruption | null,
  findShortcut: FindShortcut<T> | undefined,
): Promise<PromptResult<T>> {
  const { stdin } = process;
  // On a TTY, Inquirer ignores the keys that were pressed before it asked. Between lines of code, they are the next line.
  const input = Object.assign(new PassThrough(), { isTTY: kind !== 'lines', setRawMode: setKeyMode });
  input.on('pause', () => stdin.pause());
  // Without a TTY, the prompt never settles after Ctrl-D, so the event loop would drain and the process would exit silently.
  const abortController = new AbortController();
  const close = () => abortController.abort();
  process.once('beforeExit', close);
  const context = { input, signal: abortController.signal, clearPromptOnDone: false };
  const erase = (reason: PromptDismissed | Interruption | 'paste' | 'shortcut') => {
    context.clearPromptOnDone = true;
    abortController.abort(reason);
  };
  let isShown = !input.isTTY;
  const paste = (text: string) => {
    if (kind === 'menu' || !isShown) holdPaste(text);
    else if (text !== '')
      input.emit('keypress', kind === 'line' ? joinLines(text) : text.replaceAll('\n', lineBreak), {});
    if (kind === 'menu') erase('paste');
  };
  const keys = [...(earlier?.keys ?? [])];
  let shortcut: { readonly value: T } | undefined;
  const reader = new KeyReader({
    takesText: kind !== 'menu',
    onPaste: paste,
    onKey: (text, key) => {
      shortcut ??= isShown ? findShortcut?.(text ?? '') : undefined;
      if (shortcut) return erase('shortcut');
      if (isShown || earlier) keys.push({ text, key });
      if (isShown || !earlier) input.emit('keypress', text, key);
      if (key.name === 'escape' || (kind === 'menu' && isQuitInput(text ?? ''))) erase(new PromptDismissed());
    },
  });
  // Immediates run in order, so the prompt appears between this one and the next.
  setImmediate(() => {
    if (kind === 'line') reader.holdPending();
    isShown = true;
  });
  try {
    const answer = ask(context);
    if (kind !== 'menu') setImmediate(() => paste(takeHeldPaste()));
    else interruptMenu = (notice) => erase(new Interruption(notice, keys));
    if (earlier)
      setImmediate(() => {
        for (const { text, key } of keys) input.emit('keypress', text, key);
      });
    stdin.resume();
    return { answer: await answer };
  } catch (error) {
    const { reason } = abortController.signal;
    if (shortcut && reason === 'shortcut') return { answer: shortcut.value };
    if (reason === 'paste') return null;
    if (reason instanceof Interruption) return reason;
    if (reason instanceof PromptDismissed) throw reason;
    // Only the message tells Ctrl-D from Ctrl-C.
    if (error instanceof Error && error.name === 'ExitPromptError')
      throw new PromptCancelled(error.message.includes('EOF') ? exitCodes.success : exitCodes.interrupted);
    if (error instanceof Error && error.name === 'AbortPromptError') throw new PromptCancelled(exitCodes.success);
    throw error;
  } finally {
    process.off('beforeExit', close);
    interruptMenu = null;
    reader.stop();
  }
}

export function joinLines(text: string): string {
  return text.split('\n').filter(Boolean).join(' ');
}
