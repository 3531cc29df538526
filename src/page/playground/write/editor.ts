import { closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { yamlLanguage } from '@codemirror/lang-yaml';
import { codeFolding, foldEffect, unfoldAll } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { Compartment, EditorState, type Extension, type Text, Transaction } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { limits } from '../../../common/base/limits.ts';
import type { Language } from '../../../common/model/text.ts';
import { normalizeSource } from '../../../common/yaml/normalize-source.ts';
import type { TextProblem } from '../../../course/playground/text-problem.ts';
import { hangingIndent } from './hanging-indent.ts';
import { indentation } from './indentation.ts';
import { labels, type Notice } from './labels.ts';
import { plainReplacement } from './plain-replacement.ts';
import { restoreHistory, saveHistory } from './saved-history.ts';
import { markStep, shownStep } from './shown-step.ts';
import { type CompletionProvider, suggestions } from './suggestions.ts';
import { tabKey } from './tab-key.ts';
import { changedPart } from './text-edits.ts';
import { theme } from './theme.ts';
import { findTranslations } from './translations.ts';
import { visibleCursor } from './visible-cursor.ts';

export interface EditorOptions {
  readonly complete: CompletionProvider;
  /** Called for the user's changes only. */
  onChange(text: string): void;
  onNotice(notice: Notice): void;
  onFile(file: File): void;
}

const language = new Compartment();
/** A line in this upper share of the viewport has enough lines visible after it. */
const comfortableViewShare = 0.7;

/** The CodeMirror scenario editor. Its text never contains a BOM or CR, so the loader's offsets apply directly. */
export class Editor {
  readonly view: EditorView;
  #lang: Language | null = null;
  readonly #save = () => saveHistory(this.view.state);

  constructor(host: HTMLElement, text: string, options: EditorOptions) {
    // In a shadow root, CodeMirror uses a constructed style sheet. The Content-Security-Policy forbids a <style>
    // element.
    const root = host.attachShadow({ mode: 'open' });
    const extensions = extensionsFor(options);
    const state = restoreHistory(extensions) ?? EditorState.create({ doc: normalizeSource(text), extensions });
    this.view = new EditorView({ state, root, parent: root });
    this.replace(text, 'page');
    document.addEventListener('visibilitychange', this.#save);
    addEventListener('pagehide', this.#save);
  }

  get text(): string {
    return this.view.state.doc.toString();
  }

  /** The current line of the highlighted step, after the user's edits. */
  get markedLine(): number | null {
    const offset = this.view.state.field(shownStep);
    return offset === null ? null : this.lineAt(offset);
  }

  lineAt(offset: number): number {
    return this.view.state.doc.lineAt(this.#clamp(offset)).number;
  }

  /** Replaces the text as a single undoable change. */
  replace(text: string, author: 'reader' | 'page'): void {
    const changes = changedPart(this.text, normalizeSource(text));
    if (!changes) return;
    const annotations = [isolateHistory.of('full'), Transaction.remote.of(author === 'page')];
    this.view.dispatch({ changes, annotations });
    if (author === 'page') this.#foldTranslations();
  }

  setLanguage(lang: Language): void {
    const { editor, keys, phrases } = labels[lang];
    const attributes = EditorView.contentAttributes.of({ 'aria-label': `${editor}. ${keys}`, tabindex: '0' });
    this.view.dispatch({ effects: language.reconfigure([attributes, EditorState.phrases.of(phrases)]) });
    this.#lang = lang;
    this.#foldTranslations();
  }

  underline(problems: readonly TextProblem[], lang: Language): void {
    const diagnostics = problems.flatMap(({ span, severity, message }) =>
      span ? [{ from: this.#clamp(span.start), to: this.#clamp(span.end), severity, message: message[lang] }] : [],
    );
    this.view.dispatch(setDiagnostics(this.view.state, diagnostics));
  }

  markStep(line: number | null): void {
    const { doc } = this.view.state;
    this.view.dispatch({ effects: markStep.of(line === null || line > doc.lines ? null : doc.line(line).from) });
  }

  /** Scrolls to a line, unless the lines after it are already visible. */
  reveal(line: number): void {
    const { view } = this;
    const { from } = view.state.doc.line(Math.min(line, view.state.doc.lines));
    const top = view.lineBlockAt(from).top - view.scrollDOM.scrollTop;
    if (top >= 0 && top < view.scrollDOM.clientHeight * comfortableViewShare) return;
    view.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: 30 }) });
  }

  goTo(offset: number): void {
    const anchor = this.#clamp(offset);
    this.view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
    this.view.focus();
  }

  destroy(): void {
    this.#save();
    document.removeEventListener('visibilitychange', this.#save);
    removeEventListener('pagehide', this.#save);
    this.view.destroy();
  }

  /** Folds long texts in the other language. Clicking a fold or moving the cursor into it expands it. */
  #foldTranslations(): void {
    if (!this.#lang) return;
    unfoldAll(this.view);
    this.view.dispatch({ effects: findTranslations(this.text, this.#lang).map((range) => foldEffect.of(range)) });
  }

  #clamp(offset: number): number {
    return Math.min(offset, this.view.state.doc.length);
  }
}

function extensionsFor({ complete, onChange, onNotice, onFile }: EditorOptions): Extension {
  return [
    [yamlLanguage, theme, hangingIndent, shownStep, visibleCursor, language.of([])],
    [lineNumbers(), codeFolding(), history(), closeBrackets(), highlightSpecialChars({ addSpecialChars: /\u00a0/ })],
    suggestions(complete, () => onNotice('noSuggestions')),
    indentation,
    tabKey(),
    keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
    EditorState.transactionFilter.of((transaction) => {
      if (!transaction.docChanged) return transaction;
      if (isTooLarge(transaction.newDoc)) {
        onNotice('tooLarge');
        return [];
      }
      const hasBom = transaction.newDoc.sliceString(0, 1) === '\ufeff';
      return hasBom ? [transaction, { changes: { from: 0, to: 1 }, sequential: true }] : transaction;
    }),
    EditorView.updateListener.of(({ transactions, state }) => {
      if (transactions.some((transaction) => transaction.docChanged && !transaction.annotation(Transaction.remote)))
        onChange(state.doc.toString());
    }),
    plainReplacement,
    EditorView.domEventHandlers({
      drop({ dataTransfer }) {
        const file = dataTransfer?.files[0];
        if (file) onFile(file);
        return Boolean(file);
      },
    }),
  ];
}

function isTooLarge(doc: Text): boolean {
  // A UTF-16 code unit takes one to three bytes.
  if (doc.length * 3 <= limits.scenarioBytes) return false;
  return doc.length > limits.scenarioBytes || new TextEncoder().encode(doc.toString()).length > limits.scenarioBytes;
}
