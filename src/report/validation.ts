import { type Diagnostic, isWarning } from '../model/diagnostic.js';
import type { Language } from '../model/text.js';
import {
  type DiagnosticPlace,
  diagnosticBlocks,
  diagnosticSentence,
  diagnosticWordings,
  worstOf,
} from './diagnostics.js';
import { Places } from './places.js';

/** The result of `validate` for one file. */
export interface CheckedFile {
  /** The name as the user gave it. */
  readonly file: string;
  /** The file's content, which the spans of the diagnostics refer to. */
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
  /** The error message if the file is unreadable or is not text. */
  readonly problem: string | null;
}

/** A diagnostic in JSON. Positions are 1-based, columns count UTF-16 code units, and the end is exclusive. */
interface DiagnosticDocument {
  readonly code: string;
  readonly severity: 'error' | 'warning';
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly message: string;
}

/** A validated file in JSON. */
interface CheckedDocument {
  readonly file: string;
  readonly valid: boolean;
  readonly problem: string | null;
  readonly diagnostics: readonly DiagnosticDocument[];
}

/** Warnings do not make a file invalid. */
export function isRight({ problem, diagnostics }: CheckedFile): boolean {
  return problem === null && diagnostics.every(({ code }) => isWarning(code));
}

export function warningCount(files: readonly CheckedFile[]): number {
  return files.reduce((sum, { diagnostics }) => sum + diagnostics.filter(({ code }) => isWarning(code)).length, 0);
}

/** The output of `validate`: each file's diagnostics, one hint about `explain`, and the totals. */
export function renderValidation(files: readonly CheckedFile[], language: Language, place: DiagnosticPlace): string {
  const wording = diagnosticWordings[language];
  const blocks = files.flatMap(({ file, text, diagnostics, problem }) =>
    problem === null ? diagnosticBlocks(file, text, diagnostics, language, place) : [problem],
  );
  const worst = worstOf(files.flatMap(({ diagnostics }) => diagnostics));
  const wrong = files.filter((file) => !isRight(file)).length;
  const totals = wording.totals(files.length, wrong, warningCount(files));
  return `${[...blocks, ...(worst ? [wording.explain(worst.code)] : []), totals].join('\n\n')}\n`;
}

export function renderValidationJson(files: readonly CheckedFile[], language: Language): string {
  return `${JSON.stringify(
    files.map((file) => checkedDocument(file, language)),
    null,
    2,
  )}\n`;
}

function checkedDocument(checked: CheckedFile, language: Language): CheckedDocument {
  const { file, text, diagnostics, problem } = checked;
  const places = new Places(text);
  return {
    file,
    valid: isRight(checked),
    problem,
    diagnostics: diagnostics.map((diagnostic) => {
      const { code, span } = diagnostic;
      const [start, end] = [places.at(span.start), places.at(span.end)];
      return {
        code,
        severity: isWarning(code) ? 'warning' : 'error',
        line: start.line,
        column: start.column,
        endLine: end.line,
        endColumn: end.column,
        message: diagnosticSentence(diagnostic, language),
      };
    }),
  };
}
