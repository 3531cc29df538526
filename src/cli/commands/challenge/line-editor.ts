import { normalizeTypography } from '../../../app/challenge/edited-challenge.js';
import { describeVocabulary } from '../../../app/challenge/fields.js';
import { meaningLines, reminderLines } from '../../../output/report/challenge/keywords.js';
import { lineMargin, partLines, splitLines } from '../../../output/report/challenge/parts.js';
import type { ChallengePart } from '../../../simulator/scenario/challenge.js';
import { unlessDismissed } from '../../terminal/prompt-cancelled.js';
import type { GameContext } from './game.js';
import { reindent } from './indentation.js';

type LineChoice = number | 'append' | 'done' | 'explain';

/** A menu-driven editor for one part of a challenge. The first menu lists the lines of the text. */
export class LineEditor {
  #lines: readonly string[];
  #cursor: number;

  constructor(
    private readonly context: GameContext,
    private readonly part: ChallengePart,
    text: string,
    /** The 1-based lines that caused the last loss or error. They may change while the editor is open. */
    private readonly listMarkedLines: () => readonly number[],
    /** Shown while the student types. */
    private readonly hint: readonly string[],
    private readonly onChange: (text: string) => void,
  ) {
    this.#lines = splitLines(text);
    this.#cursor = (listMarkedLines()[0] ?? 1) - 1;
  }

  /** @throws PromptCancelled */
  async run(): Promise<void> {
    for (;;) {
      const choice = await unlessDismissed(this.#chooseLine());
      if (choice === null || choice === 'done') return;
      if (choice === 'explain') this.context.screen.show(this.#helpLines(meaningLines));
      else await unlessDismissed(choice === 'append' ? this.#insert(this.#lines.length) : this.#showLineMenu(choice));
    }
  }

  #chooseLine(): Promise<LineChoice> {
    const { screen } = this.context;
    const { whichLine, append, done, explain } = screen.texts.editor;
    // A plain menu numbers its entries itself.
    const nameOf = (line: string, index: number) => {
      const isMarked = this.listMarkedLines().includes(index + 1);
      const plainMargin = isMarked ? '▶ ' : '';
      const margin = screen.isPlain ? plainMargin : lineMargin(index + 1, isMarked);
      return margin + line;
    };
    return screen.choose<LineChoice>(
      whichLine,
      [
        ...this.#lines.map((line, index) => ({ value: index, name: nameOf(line, index), short: line, isCode: true })),
        { value: 'append', name: append },
        { value: 'done', name: done },
        ...(this.part.kind === 'code' ? [{ value: 'explain' as const, name: explain }] : []),
      ],
      screen.isPlain ? 'done' : Math.min(this.#cursor, this.#lines.length - 1),
    );
  }

  async #showLineMenu(index: number): Promise<void> {
    const { screen } = this.context;
    const { actions, whatToDo } = screen.texts.editor;
    this.#cursor = index;
    const action = await screen.choose<() => unknown>(whatToDo(index + 1), [
      { value: () => this.#change(index), name: actions.change },
      { value: () => this.#insert(index), name: actions.above },
      { value: () => this.#insert(index + 1), name: actions.below },
      { value: () => this.#move(index), name: actions.move },
      { value: () => this.#setLines(this.#lines.toSpliced(index, 1), index), name: actions.delete },
      { value: () => {}, name: screen.texts.menu.back },
    ]);
    await action();
  }

  async #change(index: number): Promise<void> {
    const { screen } = this.context;
    this.#showPosition(this.#lines, index);
    const typed = await screen.editCode(
      screen.texts.editor.line(index + 1),
      normalizeTypography(this.#lines[index] ?? '').trim(),
    );
    if (typed.trim() !== '') this.#splice(index, 1, typed);
  }

  async #insert(from: number): Promise<void> {
    const { screen } = this.context;
    this.#showPosition(this.#lines.toSpliced(from, 0, '…'), from);
    for (let index = from; ; index = this.#cursor + 1) {
      const typed = await screen.editCode(screen.texts.editor.newLine(index + 1), '');
      if (typed.trim() === '') return;
      this.#splice(index, 0, typed);
    }
  }

  /** `typed` has several lines if it was pasted. The cursor moves to the last one. */
  #splice(index: number, replacedCount: number, typed: string): void {
    const lines = normalizeTypography(typed).split('\n');
    this.#setLines(this.#lines.toSpliced(index, replacedCount, ...lines), index + lines.length - 1);
  }

  async #move(from: number): Promise<void> {
    const { screen } = this.context;
    const { whereTo, above, toEnd } = screen.texts.editor;
    const otherLines = this.#lines.toSpliced(from, 1);
    const labels = [...otherLines.map((line) => above(line.trim() || '—')), toEnd];
    const destinations = labels.map((name, index) => ({ name, value: index }));
    const to = await screen.choose(whereTo, destinations, from);
    this.#setLines(otherLines.toSpliced(to, 0, this.#lines[from] ?? ''), to);
  }

  #showPosition(lines: readonly string[], index: number): void {
    const { screen, loaded } = this.context;
    const { format } = screen;
    screen.show([
      ...partLines(this.part, lines.join('\n'), loaded.scenario, format, [index + 1]),
      ...this.#helpLines(reminderLines).map(format.paint.quiet),
      ...this.hint,
    ]);
  }

  #helpLines(formatLines: typeof reminderLines): string[] {
    const { part, context } = this;
    const { scenario } = context.loaded;
    return part.kind === 'code' ? formatLines(describeVocabulary(part.of, scenario), context.screen.format) : [];
  }

  #setLines(lines: readonly string[], cursor: number): void {
    this.#lines = this.part.kind === 'code' ? reindent(lines) : lines;
    this.#cursor = cursor;
    this.onChange(this.#lines.join('\n'));
  }
}
