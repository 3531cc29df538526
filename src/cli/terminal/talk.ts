import { input, select } from '@inquirer/prompts';
import { words } from '../../app/words.js';
import { exitCodes } from '../exit.js';
import { Lines } from './lines.js';
import { PromptCancelled } from './prompt-cancelled.js';

export interface Choice<T> {
  readonly value: T;
  readonly name: string;
  /** Replaces a long name once it is chosen. */
  readonly short?: string;
  /** Why it cannot be chosen. */
  readonly disabled?: string | false;
}

/** How somebody at a terminal is asked. Each question may end in {@link PromptCancelled}. */
export interface Talk {
  /** `preferred` is the value that is offered first. */
  choose<T>(message: string, choices: readonly Choice<T>[], preferred?: T | null): Promise<T>;
  /** A line of text; `proposal` is taken where nothing is typed, `problemOf` says what is wrong with one. */
  enter(message: string, proposal?: string, problemOf?: (text: string) => string | null): Promise<string>;
}

/** `plain` asks line by line, for screen readers and slow lines: nothing that has been printed changes any more. */
export function talk(plain: boolean): Talk {
  return plain || process.env.TERM === 'dumb' ? new PlainTalk() : menus;
}

const menuLines = 12;

const menus: Talk = {
  choose: <T>(message: string, all: readonly Choice<T>[], preferred?: T | null) => {
    const { keys, notNow } = words().talk;
    const choices = all.map(({ disabled, ...choice }) => ({ ...choice, disabled: disabled ? `(${disabled})` : false }));
    const theme = { style: { keysHelpTip: () => keys }, i18n: { disabledError: notNow } };
    const first = preferred == null ? {} : { default: preferred as NoInfer<T> };
    const config = { message, choices, theme, pageSize: menuLines, loop: false, ...first };
    return prompted((context) => select<T>(config, context));
  },
  enter: (message, proposal, problemOf = () => null) => {
    const validate = (text: string) => problemOf(text) ?? true;
    return prompted((context) => input({ message, validate, ...(proposal ? { default: proposal } : {}) }, context));
  },
};

async function prompted<T>(ask: (context: { readonly signal: AbortSignal }) => Promise<T>): Promise<T> {
  // Ctrl-D closes the question without an answer: nothing is left to wait for, and the process would just end.
  const closed = new AbortController();
  const close = () => closed.abort();
  process.once('beforeExit', close);
  try {
    return await ask({ signal: closed.signal });
  } catch (error) {
    if (error instanceof Error && error.name === 'ExitPromptError') throw new PromptCancelled(exitCodes.interrupted);
    if (error instanceof Error && error.name === 'AbortPromptError') throw new PromptCancelled(exitCodes.asAnnounced);
    throw error;
  } finally {
    process.off('beforeExit', close);
  }
}

class PlainTalk implements Talk {
  #lines: Lines | null = null;

  async choose<T>(message: string, choices: readonly Choice<T>[], preferred?: T | null): Promise<T> {
    const possible = choices.filter(({ disabled }) => !disabled);
    const listed = possible.map(({ name }, index) => `${index + 1} ${name}`);
    const isNumber = (text: string) => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= possible.length;
    const { number, notNow } = words().talk;
    const first = Math.max(
      0,
      possible.findIndex(({ value }) => value === preferred),
    );
    const answer = await this.enter(
      [message, ...listed, number(possible.length)].join('\n'),
      String(first + 1),
      (text) => (isNumber(text) ? null : notNow),
    );
    const chosen = possible[Number(answer) - 1];
    if (!chosen) throw new PromptCancelled(exitCodes.asAnnounced);
    return chosen.value;
  }

  async enter(
    message: string,
    proposal = '',
    problemOf: (text: string) => string | null = () => null,
  ): Promise<string> {
    this.#lines ??= new Lines(process.stdin);
    for (;;) {
      process.stdout.write(`${message}${proposal === '' ? '' : ` [${proposal}]`}: `);
      const line = await this.#lines.next();
      if (line === null) throw new PromptCancelled(exitCodes.asAnnounced);
      const text = line.trim() || proposal;
      const problem = problemOf(text);
      if (problem === null) return text;
      process.stdout.write(`${problem}\n`);
    }
  }
}
