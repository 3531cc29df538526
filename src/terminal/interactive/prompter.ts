import { input, select } from '@inquirer/prompts';
import { assertDefined } from '../../common/base/assert.ts';
import { wrapValue } from '../../common/text/layout.ts';
import { createPalette } from '../../common/text/paint.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { exitCodes } from '../exit-codes.ts';
import { cliMessages } from '../messages/cli-messages.ts';
import { detectDisplay } from '../terminal.ts';
import { LineInput } from './line-input.ts';
import { PromptCancelled, PromptDismissed } from './prompt-cancelled.ts';
import { wrapPromptText, wrapSuffix } from './prompt-layout.ts';
import { rowMenu } from './row-menu.ts';
import { isQuitInput, joinLines, lineBreak, type PromptKind, printAboveMenu, runPrompt } from './run-prompt.ts';

export interface Choice<T> {
  readonly value: T;
  readonly name: string;
  /** Replaces a long name once it is chosen. */
  readonly short?: string;
  /** Lowercase letters that select this choice at once. */
  readonly keys?: readonly string[];
  /** One word, for {@link Prompter.chooseInRow}. */
  readonly label?: string;
  /** Help text shown while the choice is highlighted. */
  readonly description?: string;
  /** The reason why the choice is disabled. */
  readonly disabled?: string | false;
}

/**
 * Asks the user for input on a terminal. All methods may throw {@link PromptCancelled}, and throw
 * {@link PromptDismissed} on Esc or `q`. In text input, `q` counts only as a whole line.
 */
export interface Prompter {
  /** `mark` replaces the green check mark shown before the selected choice. */
  choose<T>(message: string, choices: readonly Choice<T>[], defaultValue?: T | null, mark?: string): Promise<T>;
  /** Like `choose`, with a compact menu below a temporary panel. Absent if the prompts never redraw the screen. */
  chooseInRow?<T>(message: string, choices: readonly Choice<T>[], panel: readonly string[]): Promise<T>;
  /** Reads a line, and joins pasted ones. Asks again as long as `findProblem` returns an error message. */
  input(message: string, defaultText?: string, findProblem?: (text: string) => string | null): Promise<string>;
  /** Reads code, prefilled with `text` if the terminal supports editing. Pasted lines keep their line breaks. */
  editCode(message: string, text?: string): Promise<string>;
}

export interface TextPrompter extends Prompter {
  /** Reads a long line, prefilled with `text` if the terminal supports editing. */
  edit(message: string, text: string): Promise<string>;
  /** Prints text while a menu waits for its answer. Returns false, and prints nothing, if none does. */
  interject(text: string): boolean;
}

/** With `plain`, prompts never redraw the screen, which suits screen readers and slow connections. */
export function createPrompter(plain: boolean): TextPrompter {
  return plain || process.env.TERM === 'dumb' ? new LinePrompter() : menuPrompter;
}

/** Takes its answers from a pipe, and prints them, so that the output reads like a session. */
export function pipedPrompter(lines: LineInput): TextPrompter {
  return new LinePrompter(lines);
}

export const menuLines = 12;

const menuPrompter: TextPrompter = {
  choose: <T>(message: string, allChoices: readonly Choice<T>[], defaultValue?: T | null, mark?: string) => {
    const { keys, unavailable } = cliMessages().prompts;
    const columns = promptColumns();
    const choices = allChoices.map((choice) => toMenuChoice(choice, columns));
    const prefix = mark ? { prefix: { done: mark } } : {};
    const style = { keysHelpTip: () => keys, answer: (text: string) => styleEcho(message, text) };
    const theme = { style, i18n: { disabledError: unavailable }, ...prefix };
    const preselected = defaultValue == null ? {} : { default: defaultValue as NoInfer<T> };
    const config = {
      message: wrapPromptText(message, columns),
      choices,
      theme,
      pageSize: menuLines,
      loop: false,
      ...preselected,
    };
    return runPrompt(
      'menu',
      (context) => select<T>(config, context),
      (key) => findByKey(allChoices, key),
    );
  },
  chooseInRow: async (message, choices, panel) => {
    const index = await runPrompt('menu', (context) => rowMenu({ message, choices, panel }, context));
    return assertDefined(choices[index], 'choice').value;
  },
  interject: printAboveMenu,
  input: (message, defaultText, findProblem) => readText(message, defaultText, findProblem, { isPrefilled: false }),
  edit: (message, text) => readText(message, text, undefined, { isPrefilled: true }),
  editCode: (message, text) => readText(message, text, undefined, { isPrefilled: text !== undefined, kind: 'lines' }),
};

function findByKey<T>(choices: readonly Choice<T>[], text: string): Choice<T> | undefined {
  return choices.find(({ keys }) => keys?.includes(text.toLowerCase()));
}

function promptColumns(): number {
  return process.stdout.columns || 80;
}

function toMenuChoice<T>({ value, name, short = name, description, disabled }: Choice<T>, columns: number) {
  return {
    value,
    name: wrapPromptText(name, columns),
    short,
    ...(description && { description: wrapValue(description, columns).join('\n') }),
    disabled: disabled ? wrapSuffix(name, `(${disabled})`, columns) : false,
  };
}

function styleEcho(question: string, answer: string): string {
  const { code } = createPalette(detectDisplay(process.stdout, process.env, false).color);
  return code(wrapSuffix(question, answer, promptColumns()));
}

async function readText(
  message: string,
  defaultText: string | undefined,
  findProblem: ((text: string) => string | null) | undefined,
  { isPrefilled, kind = 'line' }: { readonly isPrefilled: boolean; readonly kind?: PromptKind },
): Promise<string> {
  const validate = (text: string) => isQuitInput(text) || (findProblem?.(text) ?? true);
  const { heading, quiet, code } = createPalette(detectDisplay(process.stdout, process.env, false).color);
  const hint = quiet(`(${cliMessages().prompts.leaveText})`) + (isPrefilled ? '\n' : '');
  // The answer stays on the screen after the message, and would read as part of it without a colon.
  const label = (text: string) => (/[:?]$/.test(text) ? text : `${text}:`);
  const style = {
    message: (text: string, status: string) => (status === 'done' ? heading(label(text)) : `${heading(text)} ${hint}`),
  };
  const transformer = (text: string, { isFinal }: { isFinal: boolean }) => {
    if (!isFinal) return text.replaceAll(lineBreak, '↵');
    const lines = splitAnswer(text);
    return lines.length > 1 ? ['', ...lines.map(code)].join('\n  ') : styleEcho(label(message), lines.join(''));
  };
  const config = { message, validate, transformer, theme: { style }, ...(defaultText ? { default: defaultText } : {}) };
  const prefill = isPrefilled ? 'editable' : 'tab';
  const text = await runPrompt(kind, (context) => input({ ...config, prefill }, context));
  if (isQuitInput(text)) throw new PromptDismissed();
  return splitAnswer(text).join('\n');
}

function splitAnswer(text: string): string[] {
  const lines = text.split(lineBreak);
  return lines.slice(0, lines.findLastIndex(Boolean) + 1);
}

class LinePrompter implements TextPrompter {
  private readonly pipedInput: LineInput | null;
  #lines: LineInput | null;
  /** The last line of the menu that waits for its answer. */
  #menuPrompt: string | null = null;

  constructor(pipedInput: LineInput | null = null) {
    this.pipedInput = pipedInput;
    this.#lines = pipedInput;
  }

  async choose<T>(message: string, choices: readonly Choice<T>[], defaultValue?: T | null): Promise<T> {
    const enabledChoices = choices.filter(({ disabled }) => !disabled);
    const choiceLines = enabledChoices.map(
      ({ name, description }, index) => `${index + 1} ${name}${description ? `\n   ${description}` : ''}`,
    );
    const isChoiceNumber = (text: string) =>
      /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= enabledChoices.length;
    const { number: numberPrompt, leaveMenu, unavailable } = cliMessages().prompts;
    const defaultIndex = Math.max(
      0,
      enabledChoices.findIndex(({ value }) => value === defaultValue),
    );
    const answer = await this.#read(
      'menu',
      [message, ...choiceLines, `q ${leaveMenu}`, numberPrompt(enabledChoices.length)].join('\n'),
      String(defaultIndex + 1),
      (text) => (isChoiceNumber(text) || findByKey(enabledChoices, text) ? null : unavailable),
    );
    const chosen = findByKey(enabledChoices, answer) ?? enabledChoices[Number(answer) - 1];
    if (!chosen) throw new PromptCancelled(exitCodes.success);
    return chosen.value;
  }

  input(message: string, defaultText = '', findProblem: (text: string) => string | null = () => null): Promise<string> {
    return this.#read('line', `${message} (${cliMessages().prompts.leaveLine})`, defaultText, findProblem);
  }

  edit(message: string, text: string): Promise<string> {
    return this.input(message, text);
  }

  editCode(message: string, text = ''): Promise<string> {
    return this.#read('lines', `${message} (${cliMessages().prompts.leaveLine})`, text, () => null);
  }

  interject(text: string): boolean {
    if (this.#menuPrompt !== null) process.stdout.write(`\n\n${text}${this.#menuPrompt}`);
    return this.#menuPrompt !== null;
  }

  async #read(
    kind: PromptKind,
    message: string,
    defaultText: string,
    findProblem: (text: string) => string | null,
  ): Promise<string> {
    this.#lines ??= new LineInput(process.stdin);
    for (;;) {
      const prompt = `${message}${defaultText === '' ? '' : ` [${defaultText}]`}: `;
      process.stdout.write(prompt);
      if (kind === 'menu') this.#menuPrompt = prompt.slice(prompt.lastIndexOf('\n') + 1);
      // Several menu choices may be entered at once, but the lines of pasted code must not act as choices.
      const line = await this.#lines.nextPaste((first) => kind !== 'menu' || !/^\s*\d*\s*$/.test(first));
      this.#menuPrompt = null;
      if (this.pipedInput) process.stdout.write(`${escapeControlChars(line ?? '')}\n`);
      if (line === null) throw new PromptCancelled(exitCodes.success);
      if (isQuitInput(line)) throw new PromptDismissed();
      const text = (kind === 'lines' ? line : joinLines(line)).trim() || defaultText;
      const problem = findProblem(text);
      if (problem === null) return text;
      process.stdout.write(`${problem}\n`);
    }
  }
}
