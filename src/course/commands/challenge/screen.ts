import { truncateToWidth } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { block, type Formatter } from '../../../simulator/report/formatter.ts';
import { Pager } from '../../../terminal/interactive/pager.ts';
import { PromptDismissed } from '../../../terminal/interactive/prompt-cancelled.ts';
import { type Choice, menuLines, type TextPrompter } from '../../../terminal/interactive/prompter.ts';
import type { Output } from '../../../terminal/output.ts';
import type { ChallengeWording } from '../../messages/challenge.en.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';
import { highlight } from '../../report/challenge/highlight.ts';
import { paintSpans } from '../../report/challenge/parts.ts';

/** A menu action. It returns true to end the game. */
export type Action = () => Promise<boolean | undefined> | boolean | undefined;

/** An empty line, the question, and the two lines of key hints. */
const rowsAroundMenu = 4;
const menuMargin = 3;
/** A sentence and the lines that it quotes. */
const noticeRows = 7;

/** Buffers text until the next prompt, and pauses if that prompt would scroll unread text off the screen. */
export class Screen {
  readonly format: Formatter;
  private readonly output: Output;
  private readonly prompter: TextPrompter;
  /** Whether menus are numbered lists, and nothing is redrawn. */
  readonly isPlain: boolean;
  /** The pager's line of key hints; null turns pauses off. */
  private readonly pagerPrompt: string | null;
  readonly texts: ChallengeWording;
  #blocks: string[] = [];
  /** The text of {@link notify} that waits for the next menu. */
  #notice = '';
  #expectsNotice = false;
  #menuNote: readonly string[] = [];

  constructor(format: Formatter, output: Output, prompter: TextPrompter, isPlain: boolean, pagerPrompt: string | null) {
    this.format = format;
    this.output = output;
    this.prompter = prompter;
    this.isPlain = isPlain;
    this.pagerPrompt = pagerPrompt;
    this.texts = challengeWordings[format.language];
  }

  show(lines: readonly string[]): void {
    if (lines.length > 0) this.#blocks.push(block(lines));
  }

  say(text: string, paint = (line: string) => line): void {
    this.show(this.format.item(text, 0).map(paint));
  }

  /** Prints the lines right above the next menu. A key that they name would do nothing during a pause. */
  showAtMenu(lines: readonly string[]): void {
    this.#menuNote = lines;
  }

  /** Makes the menus leave room for the text of {@link notify}. */
  expectNotice(): void {
    this.#expectsNotice = true;
  }

  /** Prints the result of background work above the open menu, or else above the next one. */
  notify(lines: readonly string[]): void {
    const text = `${lines.join('\n')}\n\n`;
    this.#expectsNotice = false;
    if (!this.prompter.interject(text)) this.#notice = text;
  }

  withdrawNotice(): void {
    this.#notice = '';
    this.#expectsNotice = false;
  }

  /**
   * Prints the buffered text, leaving `freeRows` rows below it.
   * @throws PromptCancelled
   */
  async flush(freeRows = 1): Promise<void> {
    const blocks = this.#blocks.splice(0);
    const height = blocks.join('').split('\n').length - 1;
    const { rows } = process.stdout;
    // The first line is empty, and may scroll away.
    const fitsOnScreen = height === 0 || height - 1 + freeRows <= rows;
    const rowsBelowText = Math.max(1, rows - height);
    const pager = new Pager(this.output.write, fitsOnScreen ? null : this.pagerPrompt, rowsBelowText);
    const lastBlock = blocks.pop() ?? '';
    const gap = height > 0 && freeRows > 1 ? '\n' : '';
    // Each block below the first screen waits for a key. The last one shares its key with the prompt, if both fit.
    const sharesKey = height >= rows && lastBlock.split('\n').length + freeRows <= rows;
    for (const text of [...blocks, ...(sharesKey ? [lastBlock + gap] : [lastBlock, gap])]) pager.add(text);
    if (!(await pager.finish())) throw new PromptDismissed();
  }

  async choose<T>(
    question: string,
    choices: readonly (Choice<T> & { isCode?: boolean })[],
    preselected?: T,
  ): Promise<T> {
    const reservedRows = this.#expectsNotice ? noticeRows : this.#notice.split('\n').length - 1;
    await this.flush(Math.min(choices.length, menuLines) + rowsAroundMenu + reservedRows + this.#menuNote.length);
    for (const line of this.#menuNote) this.output.write(`${line}\n`);
    this.#menuNote = [];
    if (this.#notice !== '') this.output.write(this.#notice);
    this.#notice = '';
    const displayedChoices = choices.map(({ value, name, short = name, keys = [], isCode }) => {
      const text = truncateToWidth(escapeControlChars(name), this.format.columns - menuMargin);
      return {
        value,
        keys,
        name: isCode ? paintSpans(highlight(text).flat(), this.format) : text,
        short: escapeControlChars(short.trim()),
      };
    });
    return this.prompter.choose(question, displayedChoices, preselected);
  }

  async confirm(question: string, no: string, yes: string): Promise<boolean> {
    return this.choose(question, [
      { value: false, name: no },
      { value: true, name: yes },
    ]);
  }

  async editCode(question: string, text: string): Promise<string> {
    await this.flush(rowsAroundMenu);
    return this.prompter.editCode(question, text);
  }

  async edit(question: string, text: string): Promise<string> {
    await this.flush(rowsAroundMenu);
    return this.prompter.edit(question, text);
  }
}
