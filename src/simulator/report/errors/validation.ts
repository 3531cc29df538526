import { type Diagnostic, isWarning } from '../../../common/model/diagnostic.ts';
import type { Language } from '../../../common/model/text.ts';
import type { DiagnosticLayout } from '../../../common/text/diagnostic-layout.ts';
import { includedPrefix } from './diagnostic-location.ts';
import { diagnosticBlocks, diagnosticSentence, diagnosticWordings, primaryDiagnostic } from './diagnostics.ts';
import { LineIndex } from './line-index.ts';

/** The result of `validate` for one file. */
export interface ValidatedFile {
  /** The name as the user gave it. */
  readonly file: string;
  /** The file's content, which the spans of the diagnostics refer to. */
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
  /** The error message if the file is unreadable or is not text. */
  readonly problem: string | null;
  /** Whether the file is a service file or a course rather than a scenario. */
  readonly isOtherKind?: boolean;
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
interface FileDocument {
  readonly file: string;
  readonly valid: boolean;
  readonly problem: string | null;
  readonly diagnostics: readonly DiagnosticDocument[];
}

/** Whether the file is readable and has no errors. Warnings are allowed. */
export function isValid({ problem, diagnostics }: ValidatedFile): boolean {
  return problem === null && diagnostics.every(({ code }) => isWarning(code));
}

export function warningCount(files: readonly ValidatedFile[]): number {
  return files.reduce((sum, { diagnostics }) => sum + diagnostics.filter(({ code }) => isWarning(code)).length, 0);
}

/** The output of `validate`: each file's diagnostics, one hint about `explain`, and the totals. */
export function renderValidation(
  files: readonly ValidatedFile[],
  language: Language,
  layout: DiagnosticLayout,
): string {
  const wording = diagnosticWordings[language];
  const blocks = files.flatMap(({ file, text, diagnostics, problem }) =>
    problem === null ? diagnosticBlocks(file, text, diagnostics, language, layout) : [problem],
  );
  const primary = primaryDiagnostic(files.flatMap(({ diagnostics }) => diagnostics));
  const invalidCount = files.filter((file) => !isValid(file)).length;
  const hasNonScenarioFiles = files.some(({ isOtherKind }) => isOtherKind);
  const totals = wording.totals(files.length, invalidCount, warningCount(files), hasNonScenarioFiles);
  return `${[...blocks, ...(primary ? [wording.explain(primary.code)] : []), totals].join('\n\n')}\n`;
}

export function renderValidationJson(files: readonly ValidatedFile[], language: Language): string {
  return `${JSON.stringify(
    files.map((file) => fileDocument(file, language)),
    null,
    2,
  )}\n`;
}

export function fileDocument(validated: ValidatedFile, language: Language): FileDocument {
  const { file, text, diagnostics, problem } = validated;
  const lineIndex = new LineIndex(text);
  return {
    file,
    valid: isValid(validated),
    problem,
    diagnostics: diagnostics.map((diagnostic) => {
      const { code, span } = diagnostic;
      const start = lineIndex.at(span.start);
      const end = lineIndex.at(span.end);
      return {
        code,
        severity: isWarning(code) ? 'warning' : 'error',
        line: start.line,
        column: start.column,
        endLine: end.line,
        endColumn: end.column,
        message: includedPrefix(diagnostic) + diagnosticSentence(diagnostic, language),
      };
    }),
  };
}
