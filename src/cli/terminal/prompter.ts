import { input, select } from '@inquirer/prompts';
import { words } from '../../app/words.js';
import { exitCodes } from '../exit-codes.js';
import { LineInput } from './line-input.js';
import { PromptCancelled } from './prompt-cancelled.js';

export interface Choice<T> {
  readonly value: T;
  readonly name: string;
  /** Replaces a long name once it is chosen. */
  readonly short?: string;
  /** The reason why the choice is disabled. */
  readonly disabled?: string | false;
}

/** Asks the user for input on a terminal. Both methods may throw {@link PromptCancelled}. */
export interface Prompter {
  choose<T>(message: string, choices: readonly Choice<T>[], defaultValue?: T | null): Promise<T>;
  /** Reads a line. Asks again as long as `findProblem` returns an error message. */
  input(message: string, defaultText?: string, findProblem?: (text: string) => string | null): Promise<string>;
}

/** With `plain`, prompts never redraw the screen, which suits screen readers and slow connections. */
export function createPrompter(plain: boolean): Prompter {
  return plain || process.env.TERM === 'dumb' ? new LinePrompter() : menuPrompter;
}

const menuLines = 12;

const menuPrompter: Prompter = {
  choose: <T>(message: string, all: readonly Choice<T>[], defaultValue?: T | null) => {
    const { keys, unavailable } = words().prompts;
    const choices = all.map(({ disabled, ...choice }) => ({ ...choice, disabled: disabled ? `(${disabled})` : false }));
    const theme = { style: { keysHelpTip: () => keys }, i18n: { disabledError: unavailable } };
    const preselected = defaultValue == null ? {} : { default: defaultValue as NoInfer<T> };
    const config = { message, choices, theme, pageSize: menuLines, loop: false, ...preselected };
    return runPrompt((context) => select<T>(config, context));
  },
  input: (message, defaultText, findProblem = () => null) => {
    const validate = (text: string) => findProblem(text) ?? true;
    return runPrompt((context) =>
      input({ message, validate, ...(defaultText ? { default: defaultText } : {}) }, context),
    );
  },
};

async function runPrompt<T>(ask: (context: { readonly signal: AbortSignal }) => Promise<T>): Promise<T> {
  // After Ctrl-D the prompt never settles, so the event loop would drain and the process would exit silently.
  const closed = new AbortController();
  const close = () => closed.abort();
  process.once('beforeExit', close);
  try {
    return await ask({ signal: closed.signal });
  } catch (error) {
    if (error instanceof Error && error.name === 'ExitPromptError') throw new PromptCancelled(exitCodes.interrupted);
    if (error instanceof Error && error.name === 'AbortPromptError') throw new PromptCancelled(exitCodes.success);
    throw error;
  } finally {
    process.off('beforeExit', close);
  }
}

class LinePrompter implements Prompter {
  #lines: LineInput | null = null;

  async choose<T>(message: string, choices: readonly Choice<T>[], defaultValue?: T | null): Promise<T> {
    const enabled = choices.filter(({ disabled }) => !disabled);
    const listed = enabled.map(({ name }, index) => `${index + 1} ${name}`);
    const isNumber = (text: string) => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= enabled.length;
    const { number, unavailable } = words().prompts;
    const defaultIndex = Math.max(
      0,
      enabled.findIndex(({ value }) => value === defaultValue),
    );
    const answer = await this.input(
      [message, ...listed, number(enabled.length)].join('\n'),
      String(defaultIndex + 1),
      (text) => (isNumber(text) ? null : unavailable),
    );
    const chosen = enabled[Number(answer) - 1];
    if (!chosen) throw new PromptCancelled(exitCodes.success);
    return chosen.value;
  }

  async input(
    message: string,
    defaultText = '',
    findProblem: (text: string) => string | null = () => null,
  ): Promise<string> {
    this.#lines ??= new LineInput(process.stdin);
    for (;;) {
      process.stdout.write(`${message}${defaultText === '' ? '' : ` [${defaultText}]`}: `);
      const line = await this.#lines.next();
      if (line === null) throw new PromptCancelled(exitCodes.success);
      const text = line.trim() || defaultText;
      const problem = findProblem(text);
      if (problem === null) return text;
      process.stdout.write(`${problem}\n`);
    }
  }
}
