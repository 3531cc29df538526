import { limits } from '../../../common/base/limits.ts';
import { withCorrection } from '../../../common/model/correction.ts';
import { type Diagnostic, isWarning, type Span } from '../../../common/model/diagnostic.ts';
import type { Language } from '../../../common/model/text.ts';
import type { DiagnosticLayout } from '../../../common/text/diagnostic-layout.ts';
import { wrapHanging } from '../../../common/text/layout.ts';
import { blankUnsafe, escapeControlChars } from '../../../common/text/visible.ts';
import { type DiagnosticWording, en } from '../../messages/diagnostics.en.ts';
import { ru } from '../../messages/diagnostics.ru.ts';
import { locateDiagnostic } from './diagnostic-location.ts';
import { LineIndex } from './line-index.ts';

export const diagnosticWordings: Readonly<Record<Language, DiagnosticWording>> = { en, ru };

const defaultLayout: DiagnosticLayout = { columns: limits.frameColumns, wraps: false };

/**
 * Renders each diagnostic as `file:line:column error code: message` with a code frame, then one hint about `explain`.
 * `file` is the name as the user typed it, and `text` is the file's content.
 */
export function renderDiagnostics(
  file: string,
  text: string,
  diagnostics: readonly Diagnostic[],
  language: Language,
  layout: DiagnosticLayout = defaultLayout,
): string {
  const primary = primaryDiagnostic(diagnostics);
  if (!primary) return '';
  const blocks = diagnosticBlocks(file, text, diagnostics, language, layout);
  return `${blocks.join('\n\n')}\n\n${diagnosticWordings[language].explain(primary.code)}\n`;
}

/** The diagnostic to suggest for `explain`: the first error, or else the first warning. */
export function primaryDiagnostic(diagnostics: readonly Diagnostic[]): Diagnostic | undefined {
  return diagnostics.find(({ code }) => !isWarning(code)) ?? diagnostics[0];
}

/** One block of text per diagnostic, up to a limit. An extra block counts the omitted ones. */
export function diagnosticBlocks(
  file: string,
  text: string,
  diagnostics: readonly Diagnostic[],
  language: Language,
  layout: DiagnosticLayout = defaultLayout,
): string[] {
  const wording = diagnosticWordings[language];
  const lineIndex = new LineIndex(text);
  const blocks = diagnostics.slice(0, limits.shownDiagnostics).map((diagnostic) => {
    const { code } = diagnostic;
    const { file: path, lines, span } = locateDiagnostic(diagnostic, file, lineIndex);
    const { line, column } = lines.at(span.start);
    const kind = isWarning(code) ? wording.warning : wording.error;
    const sentence = `${escapeControlChars(path)}:${line}:${column} ${kind} ${code}: ${diagnosticSentence(diagnostic, language)}`;
    return [
      ...(layout.wraps ? wrapHanging(sentence, 0, layout.columns) : [sentence]),
      // The message of a `todo` item already quotes its whole line.
      ...(code === 'todo' ? [] : spanFrame(lines, span, layout.columns)),
    ].join('\n');
  });
  const omitted = diagnostics.length - blocks.length;
  return omitted > 0 ? [...blocks, wording.further(omitted)] : blocks;
}

/** The source line in which a span starts, with carets under the span. */
export function spanFrame(lineIndex: LineIndex, span: Span, columns: number): string[] {
  const { line, column } = lineIndex.at(span.start);
  const source = lineIndex.line(line);
  const restOfLine = source.length - (column - 1);
  const length = Math.max(1, Math.min(span.end - span.start, restOfLine));
  const gutter = ` ${line} | `;
  // Tabs and invisible characters become spaces, to keep the caret aligned.
  const frame = cropLine(blankUnsafe(source), column, length, Math.max(20, columns - gutter.length));
  const margin = gutter.replace(/\d/g, ' ');
  return [gutter + frame.text, `${margin}${' '.repeat(frame.column - 1)}${'^'.repeat(frame.length)}`];
}

/** The message of a diagnostic, on one line. */
export function diagnosticSentence(diagnostic: Diagnostic, language: Language): string {
  const { code, args, advice, branches, otherLines, correction } = diagnostic;
  const wording = diagnosticWordings[language];
  // The args always match the code, but TypeScript cannot prove it after the lookup.
  const describe = wording.sentences[code] as (args: unknown, hasAdvice: boolean) => string;
  const sentence = [
    branches && wording.inBranches(branches),
    describe(truncateArgs(args), advice !== undefined),
    advice && `; ${advice[language]}`,
    otherLines && wording.alsoInLines(otherLines),
  ].join('');
  const shortened = sentence.length > limits.sentenceChars ? `${sentence.slice(0, limits.sentenceChars)}...` : sentence;
  return escapeControlChars(correction ? withCorrection(shortened, correction, language) : shortened);
}

/** Truncates the offending text that a message quotes. It can be as long as the whole file. */
function truncateArgs(args: unknown): unknown {
  const { found } = args as { readonly found?: string | { readonly text: string } };
  if (typeof found !== 'object' || found === null || found.text.length <= limits.foundChars) return args;
  return { ...(args as object), found: { ...found, text: `${found.text.slice(0, limits.foundChars - 1)}…` } };
}

interface Frame {
  readonly text: string;
  /** The 1-based caret column. */
  readonly column: number;
  readonly length: number;
}

const ellipsis = '…';

/** Crops a line to `width` columns around `column`, and marks each cut with an ellipsis. */
function cropLine(line: string, column: number, length: number, width: number): Frame {
  const text = line.trimEnd();
  if (text.length <= width && column <= width) return { text, column, length: Math.min(length, width - column + 1) };
  // Keep some context to the left of the caret.
  const contextWidth = Math.min(20, Math.trunc(width / 4));
  const start = column > width - contextWidth ? column - 1 - contextWidth : 0;
  const leftEllipsis = start > 0 ? ellipsis : '';
  const rightEllipsis = text.length - start > width ? ellipsis : '';
  const visibleText = text.slice(start + leftEllipsis.length, start + width - rightEllipsis.length);
  const caret = column - start;
  return {
    text: leftEllipsis + visibleText + rightEllipsis,
    column: caret,
    length: Math.max(1, Math.min(length, width - caret + 1)),
  };
}
