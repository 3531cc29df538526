// The text field of a challenge. It uses CodeMirror, because a textarea cannot indent a wrapped line.

import {
  history,
  historyKeymap,
  insertNewlineKeepIndent,
  moveLineDown,
  moveLineUp,
  standardKeymap,
} from '@codemirror/commands';
import { Compartment, type Range, StateEffect, StateField, type Text, Transaction } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { Culprit } from '../../../course/messages/challenge-culprit.ts';
import { highlight } from '../../../course/report/challenge/highlight.ts';
import { type HintPlace, locateHint } from '../../../simulator/programs/inline/diagnosis/hint.ts';
import { hangingIndent } from '../write/hanging-indent.ts';
import { plainReplacement } from '../write/plain-replacement.ts';
import { changedPart } from '../write/text-edits.ts';

interface Listeners {
  /** Called for the user's changes only. */
  onChange(text: string): void;
  /** `line` is 1-based. */
  onLine(line: number): void;
}

interface Marks {
  readonly label: string;
  readonly isInvalid: boolean;
  readonly currentLine: number | null;
  readonly wrongLines: readonly number[];
  /** Where a line is missing. */
  readonly gap: Pick<Culprit, 'line' | 'edit'> | null;
}

/** The page's style sheet does not apply inside the shadow root, but its CSS variables do. */
const theme = EditorView.theme({
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: 'inherit', overflow: 'visible' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'none', color: 'var(--soft)', border: 'none', fontSize: '12px', zIndex: 0 },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '24px', cursor: 'pointer' },
  '[data-current]': { background: 'var(--changed-bg)' },
  '[data-wrong]': { background: 'var(--lost-bg)', boxShadow: 'inset 3px 0 var(--lost)' },
  '[data-add-before]': { boxShadow: 'inset 0 3px var(--lost)' },
  '[data-add-after]': { boxShadow: 'inset 0 -3px var(--lost)' },
  '[data-underlined]': {
    textDecoration: 'underline wavy var(--lost)',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
  '[data-syntax=keyword]': { color: 'var(--changed)' },
  '[data-syntax=parameter]': { color: 'var(--unknown)' },
  '[data-syntax=literal]': { color: 'var(--done)' },
  '[data-syntax=comment]': { color: 'var(--soft)' },
});

const marks = new Compartment();
const setUnderlines = StateEffect.define<DecorationSet>();

/** An underline moves with its word until the next diagnosis. */
const underlines = StateField.define({
  create: () => Decoration.none,
  update: (current, { effects, changes }): DecorationSet =>
    effects.find((effect) => effect.is(setUnderlines))?.value ?? current.map(changes),
  provide: (field) => EditorView.outerDecorations.from(field),
});

export class CodeField {
  readonly view: EditorView;

  constructor(host: HTMLElement, text: string, { onChange, onLine }: Listeners) {
    // Only in a shadow root does CodeMirror avoid a <style> element, which the Content-Security-Policy forbids.
    const root = host.attachShadow({ mode: 'open' });
    const extensions = [
      [theme, hangingIndent, plainReplacement, underlines, history(), marks.of([])],
      lineNumbers({
        domEventHandlers: {
          pointerdown(view, { to }) {
            view.dispatch({ selection: { anchor: to } });
            return true;
          },
        },
      }),
      keymap.of([
        { key: 'Enter', run: insertNewlineKeepIndent },
        { key: 'Alt-ArrowUp', run: moveLineUp },
        { key: 'Alt-ArrowDown', run: moveLineDown },
        ...standardKeymap,
        ...historyKeymap,
      ]),
      // The main button lies over the bottom of the task.
      EditorView.scrollMargins.of(() => ({ bottom: 62 })),
      EditorView.decorations.compute(['doc'], ({ doc }) => colorSyntax(doc)),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((transaction) => transaction.docChanged && !transaction.annotation(Transaction.remote)))
          onChange(state.doc.toString());
        onLine(state.doc.lineAt(state.selection.main.head).number);
      }),
    ];
    this.view = new EditorView({ doc: text, extensions, root, parent: root });
  }

  replace(text: string): void {
    const changes = changedPart(this.view.state.doc.toString(), text);
    if (changes) this.view.dispatch({ changes, annotations: Transaction.remote.of(true) });
  }

  moveLine(direction: -1 | 1): void {
    (direction < 0 ? moveLineUp : moveLineDown)(this.view);
  }

  mark({ label, isInvalid, currentLine, wrongLines, gap }: Marks): void {
    const lines = EditorView.decorations.compute(['doc'], ({ doc }) => {
      const markLine = (line: number | null, name: string) =>
        line && line <= doc.lines
          ? [Decoration.line({ attributes: { [name]: String(line) } }).range(doc.line(line).from)]
          : [];
      return Decoration.set(
        [
          ...markLine(currentLine, 'data-current'),
          ...wrongLines.flatMap((line) => markLine(line, 'data-wrong')),
          ...(gap ? markLine(gap.line, `data-${gap.edit}`) : []),
        ],
        true,
      );
    });
    const attributes = EditorView.contentAttributes.of({ 'aria-label': label, 'aria-invalid': String(isInvalid) });
    this.view.dispatch({ effects: marks.reconfigure([lines, attributes]) });
  }

  underline(hints: readonly HintPlace[]): void {
    const { doc } = this.view.state;
    const underline = Decoration.mark({ attributes: { 'data-underlined': '' } });
    const ranges = hints
      .filter(({ line }) => line <= doc.lines)
      .flatMap((hint) => {
        const { from, text } = doc.line(hint.line);
        const { start, end } = locateHint(hint, text);
        return start < end ? underline.range(from + start, from + end) : [];
      });
    this.view.dispatch({ effects: setUnderlines.of(Decoration.set(ranges, true)) });
  }
}

function colorSyntax(doc: Text): DecorationSet {
  const ranges: Range<Decoration>[] = [];
  for (const [index, spans] of highlight(doc.toString()).entries()) {
    let { from } = doc.line(index + 1);
    for (const { kind, text } of spans) {
      if (kind !== 'plain')
        ranges.push(Decoration.mark({ attributes: { 'data-syntax': kind } }).range(from, from + text.length));
      from += text.length;
    }
  }
  return Decoration.set(ranges);
}
