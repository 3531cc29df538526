import type { Key } from 'node:readline';
import { limits } from '../../../../common/base/limits.ts';
import { packItems } from '../../../../common/text/layout.ts';
import type { ChallengePart } from '../../../../simulator/scenario/challenge.ts';
import { type Frame, FullScreen } from '../../../../terminal/interactive/full-screen.ts';
import { takeHeldPaste } from '../../../../terminal/interactive/key-reader.ts';
import { normalizeTypography } from '../../../challenge/edited-challenge.ts';
import { partTitle, splitLines } from '../../../report/challenge/parts.ts';
import type { GameContext } from '../game.ts';
import { renderCode, splitIntoPages } from './editor-view.ts';
import { reindent } from './indentation.ts';
import { TextBuffer } from './text-buffer.ts';

export interface EditTask {
  readonly part: ChallengePart;
  readonly text: string;
  /** The 1-based lines that caused the last loss or error. They may change while the editor is open. */
  listMarkedLines(): readonly number[];
  /** Blocks of text to show while the student types, the most important one first. */
  listNotes(): (readonly string[])[];
  onChange(text: string): void;
}

const minNoteRows = 4;
/** Room for new lines, so that the notes rarely move. */
const spareCodeRows = 5;

const deleteWord = (buffer: TextBuffer) => buffer.deleteOver(() => buffer.moveByWord(-1));
const toLineStart = (buffer: TextBuffer) => buffer.moveTo(buffer.state.row, 0);
const toLineEnd = (buffer: TextBuffer) => buffer.moveTo(buffer.state.row, Infinity);

/** `^` stands for Ctrl or Alt, because terminals differ in which of them they pass on. */
const commands: Readonly<Record<string, (buffer: TextBuffer) => void>> = {
  left: (buffer) => buffer.moveByCharacter(-1),
  right: (buffer) => buffer.moveByCharacter(1),
  up: (buffer) => buffer.moveByRow(-1),
  down: (buffer) => buffer.moveByRow(1),
  pageup: (buffer) => buffer.moveTo(0, 0),
  pagedown: (buffer) => buffer.moveTo(Infinity, Infinity),
  home: toLineStart,
  end: toLineEnd,
  return: (buffer) => buffer.insert('\n'),
  enter: (buffer) => buffer.insert('\n'),
  backspace: (buffer) => buffer.deleteOver(() => buffer.moveByCharacter(-1)),
  delete: (buffer) => buffer.deleteOver(() => buffer.moveByCharacter(1)),
  '^left': (buffer) => buffer.moveByWord(-1),
  '^right': (buffer) => buffer.moveByWord(1),
  '^up': (buffer) => buffer.moveLine(-1),
  '^down': (buffer) => buffer.moveLine(1),
  '^backspace': deleteWord,
  '^w': deleteWord,
  '^a': toLineStart,
  '^e': toLineEnd,
  '^k': (buffer) => buffer.cutLine(),
  '^x': (buffer) => buffer.cutLine(),
  '^u': (buffer) => buffer.pasteLines(),
  '^v': (buffer) => buffer.pasteLines(),
  '^z': (buffer) => buffer.undo(),
};

/** A full-screen text editor for one part of a challenge, with notes below the text. */
export class CodeEditor {
  private readonly context: GameContext;
  private readonly task: EditTask;
  readonly #buffer: TextBuffer;
  readonly #fullScreen = new FullScreen((columns, rows) => this.#render(columns, rows));
  #codeHeight = 0;
  #scrolledRows = 0;
  #tabCount = 0;

  constructor(context: GameContext, task: EditTask) {
    this.context = context;
    this.task = task;
    const row = (task.listMarkedLines()[0] ?? 1) - 1;
    this.#buffer = new TextBuffer(splitLines(task.text), row, task.part.kind === 'code' ? reindent : (lines) => lines);
  }

  /** @throws PromptCancelled */
  run(): Promise<void> {
    const heldText = takeHeldPaste().trimEnd();
    if (heldText !== '') this.#type(`${heldText}\n`);
    return this.#fullScreen.run({
      takesText: true,
      onKey: (text, key) => this.#press(text, key),
      onPaste: (text) => this.#type(text),
    });
  }

  redraw(): void {
    this.#fullScreen.draw();
  }

  #press(text: string | undefined, { name = '', ctrl, meta }: Key): void {
    const command = commands[ctrl || meta ? `^${name}` : name];
    if (command) this.#apply(command);
    else if (name === 'tab') this.#tabCount++;
    else if (text && /^\P{Cc}+$/u.test(text)) this.#type(text);
  }

  #type(text: string): void {
    this.#apply((buffer) => buffer.insert(normalizeTypography(text)));
  }

  #apply(command: (buffer: TextBuffer) => void): void {
    const { lines } = this.#buffer.state;
    command(this.#buffer);
    if (this.#buffer.state.lines !== lines) this.task.onChange(this.#buffer.text);
  }

  #render(columns: number, height: number): Frame {
    const { format, texts } = this.context.screen;
    const { paint } = format;
    const title = format.prose(partTitle(this.task.part, this.context.loaded.scenario, format), 0).map(paint.heading);
    const keys = packItems(texts.editor.keys, ' ·', 0, columns - 1).map(paint.prompt);
    const { rows, cursor } = renderCode(this.#buffer.state, this.task.listMarkedLines(), columns, format);
    const room = height - title.length - keys.length - 1;
    this.#codeHeight = Math.max(this.#codeHeight || rows.length + spareCodeRows, rows.length);
    const codeHeight = Math.max(1, Math.min(this.#codeHeight, room - minNoteRows));
    const noteHeight = Math.max(1, room - codeHeight);
    const top = Math.max(
      0,
      cursor.row - codeHeight + 1,
      Math.min(this.#scrolledRows, cursor.row, rows.length - codeHeight),
    );
    this.#scrolledRows = top;
    const tooLongLines = format
      .prose(texts.editor.tooLong(limits.editorLines, limits.partCharacters), 0)
      .map(paint.warning);
    const pages = splitIntoPages(this.#buffer.isRefused ? [tooLongLines] : this.task.listNotes(), noteHeight);
    const page = this.#tabCount % pages.length;
    const pageLabel = pages.length > 1 ? ` ${texts.editor.notesPage(page + 1, pages.length)} ` : '';
    const divider = paint.quiet(`──${pageLabel}`.padEnd(columns - 1, '─'));
    return {
      rows: [...title, ...fill(rows.slice(top), codeHeight), divider, ...fill(pages[page] ?? [], noteHeight), ...keys],
      cursor: { row: title.length + cursor.row - top, column: cursor.column },
    };
  }
}

function fill(rows: readonly string[], length: number): string[] {
  return Array.from({ length }, (_, index) => rows[index] ?? '');
}
