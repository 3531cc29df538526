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
  #cursor = 0;

  constructor(
    private readonly context: GameContext,
    private readonly part: ChallengePart,
    text: string,
    /** The 1-based lines that caused the last loss. The first change clears them. */
    private markedLines: readonly number[],
    /** Shown while the student types. */
    private readonly hint: readonly string[],
    private readonly onChange: (text: string) => void,
  ) {
    this.#lines = splitLines(text);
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
    const nameOf = (line: string, at: number) => {
      const isMarked = this.markedLines.includes(at + 1);
      const plainMargin = isMarked ? '▶ ' : '';
      const margin = screen.isPlain ? plainMargin : lineMargin(at + 1, isMarked);
      return margin + line;
    };
    return screen.choose<LineChoice>(
      whichLine,
      [
        ...this.#lines.map((line, at) => ({ value: at, name: nameOf(line, at), short: line, isCode: true })),
        { value: 'append', name: append },
        { value: 'done', name: done },
        ...(this.part.kind === 'code' ? [{ value: 'explain' as const, name: explain }] : []),
      ],
      screen.isPlain ? 'done' : Math.min(this.#cursor, this.#lines.length - 1),
    );
  }

  async #showLineMenu(at: number): Promise<void> {
    const { screen } = this.context;
    const { actions, whatToDo } = screen.texts.editor;
    this.#cursor = at;
    const action = await screen.choose<() => unknown>(whatToDo(at + 1), [
      { value: () => this.#change(at), name: actions.change },
      { value: () => this.#insert(at), name: actions.above },
      { value: () => this.#insert(at + 1), name: actions.below },
      { value: () => this.#move(at), name: actions.move },
      { value: () => this.#setLines(this.#lines.toSpliced(at, 1), at), name: actions.delete },
      { value: () => {}, name: screen.texts.menu.back },
    ]);
    await action();
  }

  async #change(at: number): Promise<void> {
    const { screen } = this.context;
    this.#showPosition(this.#lines, at);
    const typed = await screen.edit(
      screen.texts.editor.line(at + 1),
      normalizeTypography(this.#lines[at] ?? '').trim(),
    );
    if (typed.trim() !== '') this.#setLines(this.#lines.with(at, normalizeTypography(typed)), at);
  }

  async #insert(from: number): Promise<void> {
    const { screen } = this.context;
    this.#showPosition(this.#lines.toSpliced(from, 0, '…'), from);
    for (let at = from; ; at++) {
      const typed = await screen.edit(screen.texts.editor.newLine(at + 1), '');
      if (typed.trim() === '') return;
      this.#setLines(this.#lines.toSpliced(at, 0, normalizeTypography(typed)), at);
    }
  }

  async #move(from: number): Promise<void> {
    const { screen } = this.context;
    const { whereTo, above, toEnd } = screen.texts.editor;
    const others = this.#lines.toSpliced(from, 1);
    const destinations = [...others.map((line) => above(line.trim() || '—')), toEnd].map((name, value) => ({
      name,
      value,
    }));
    const to = await screen.choose(whereTo, destinations, from);
    this.#setLines(others.toSpliced(to, 0, this.#lines[from] ?? ''), to);
  }

  #showPosition(lines: readonly string[], at: number): void {
    const { screen, loaded } = this.context;
    const { format } = screen;
    screen.show([
      ...partLines(this.part, lines.join('\n'), loaded.scenario, format, [at + 1]),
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
    this.markedLines = [];
    this.onChange(this.#lines.join('\n'));
  }
}
