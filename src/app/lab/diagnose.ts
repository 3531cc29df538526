import { type Diagnostic, isWarning } from '../../model/diagnostic.js';
import type { Language } from '../../model/text.js';
import { includedPrefix } from '../../report/errors/diagnostic-place.js';
import { diagnosticSentence } from '../../report/errors/diagnostics.js';
import { parseFile } from '../load.js';
import type { Source } from './run-spec.js';
import { fileOf } from './source.js';
import type { TextProblem } from './text-problem.js';

/** The loader's errors and warnings, in the order of the text. Does not need PostgreSQL. */
export async function diagnose({ source }: { readonly source: Source }): Promise<TextProblem[]> {
  const parsed = parseFile(fileOf(source));
  return (parsed.kind === 'scenario' ? parsed.warnings : parsed.diagnostics).map(toProblem);
}

function toProblem(diagnostic: Diagnostic): TextProblem {
  const sentence = (lang: Language) => includedPrefix(diagnostic) + diagnosticSentence(diagnostic, lang);
  return {
    severity: isWarning(diagnostic.code) ? 'warning' : 'error',
    message: { en: sentence('en'), ru: sentence('ru') },
    span: diagnostic.span,
  };
}
