import { unlessDismissed } from '../../../../terminal/interactive/prompt-cancelled.ts';
import { normalizeTypography } from '../../../challenge/edited-challenge.ts';
import { describeVocabulary } from '../../../challenge/fields.ts';
import { meaningLines, reminderLines } from '../../../report/challenge/keywords.ts';
import { partLines, splitLines } from '../../../report/challenge/parts.ts';
import type { GameContext } from '../game.ts';
import type { EditTask } from './code-editor.ts';
import { reindent } from './indentation.ts';

type LineChoice = number | 'append' | 'done' | 'explain';

/** Edits one part of a challenge through numbered menus, for screen readers and piped answers. */
export class LineEditor {
  private readonly context: GameContext;
  private readonly task: EditTask;
  #lines: readonly string[];

  constructor(context: GameContext, task: EditTask) {
    this.context = context;
    this.task = task;
    this.#lines = splitLines(task.text);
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
    const nameOf = (line: string, index: number) =>
      this.task.listMarkedLines().includes(index + 1) ? `▶ ${line}` : line;
    return screen.choose<LineChoice>(
      whichLine,
      [
        ...this.#lines.map((line, index) => ({ value: index, name: nameOf(line, index), short: line, isCode: true })),
        { value: 'append', name: append },
        { value: 'done', name: done },
        ...(this.task.part.kind === 'code' ? [{ value: 'explain' as const, name: explain }] : []),
      ],
      'done',
    );
  }

  async #showLineMenu(index: number): Promise<void> {
    const { screen } = this.context;
    const { actions, whatToDo } = screen.texts.editor;
    const action = await screen.choose<() => unknown>(whatToDo(index + 1), [
      { value: () => this.#change(index), name: actions.change },
      { value: () => this.#insert(index), name: actions.above },
      { value: () => this.#insert(index + 1), name: actions.below },
      { value: () => this.#move(index), name: actions.move },
      { value: () => this.#setLines(this.#lines.toSpliced(index, 1)), name: actions.delete },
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
    let index = from;
    for (;;) {
      const typed = await screen.editCode(screen.texts.editor.newLine(index + 1), '');
      if (typed.trim() === '') return;
      index += this.#splice(index, 0, typed);
    }
  }

  /** `typed` has several lines if it was pasted. Returns their number. */
  #splice(index: number, replacedCount: number, typed: string): number {
    const lines = normalizeTypography(typed).split('\n');
    this.#setLines(this.#lines.toSpliced(index, replacedCount, ...lines));
    return lines.length;
  }

  async #move(from: number): Promise<void> {
    const { screen } = this.context;
    const { whereTo, above, toEnd } = screen.texts.editor;
    const otherLines = this.#lines.toSpliced(from, 1);
    const labels = [...otherLines.map((line) => above(line.trim() || '—')), toEnd];
    const destinations = labels.map((name, index) => ({ name, value: index }));
    const to = await screen.choose(whereTo, destinations, from);
    this.#setLines(otherLines.toSpliced(to, 0, this.#lines[from] ?? ''));
  }

  #showPosition(lines: readonly string[], index: number): void {
    const { screen, loaded } = this.context;
    const { format } = screen;
    screen.show([
      ...partLines(this.task.part, lines.join('\n'), loaded.scenario, format, [index + 1]),
      ...this.#helpLines(reminderLines).map(format.paint.quiet),
      ...this.task.listNotes().flat(),
    ]);
  }

  #helpLines(formatLines: typeof reminderLines): string[] {
    const { context } = this;
    const { part } = this.task;
    const { scenario } = context.loaded;
    return part.kind === 'code' ? formatLines(describeVocabulary(part.of, scenario), context.screen.format) : [];
  }

  #setLines(lines: readonly string[]): void {
    this.#lines = this.task.part.kind === 'code' ? reindent(lines) : lines;
    this.task.onChange(this.#lines.join('\n'));
  }
}
