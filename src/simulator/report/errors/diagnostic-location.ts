import type { Diagnostic, Span } from '../../../common/model/diagnostic.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { LineIndex } from './line-index.ts';

export interface DiagnosticLocation {
  readonly file: string;
  readonly lines: LineIndex;
  readonly span: Span;
}

/** Locates a diagnostic in the scenario `file` or in a file that it includes. */
export function locateDiagnostic({ span, included }: Diagnostic, file: string, lines: LineIndex): DiagnosticLocation {
  if (!included) return { file, lines, span };
  const folder = file.slice(0, Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
  return {
    file: included.file.startsWith('/') ? included.file : folder + included.file.replace(/^\.\//, ''),
    lines: new LineIndex(included.text),
    span: included.span,
  };
}

/** Starts a message that is attached to the `include` line: `./common.yaml:3:10: `. Empty for other diagnostics. */
export function includedPrefix({ included }: Diagnostic): string {
  if (!included) return '';
  const { line, column } = new LineIndex(included.text).at(included.span.start);
  return `${escapeControlChars(included.file)}:${line}:${column}: `;
}
