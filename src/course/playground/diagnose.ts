import { type Diagnostic, isWarning } from '../../common/model/diagnostic.js';
import type { Language } from '../../common/model/text.js';
import { diagnoseScenario } from '../../simulator/diagnosis/scenario.js';
import { explainFile, parseFile } from '../../simulator/load/load.js';
import { includedPrefix } from '../../simulator/report/errors/diagnostic-location.js';
import { diagnosticSentence } from '../../simulator/report/errors/diagnostics.js';
import { editMessages } from './edit-texts.js';
import type { Source } from './run-spec.js';
import { toScenarioFile } from './source.js';
import { withoutStaleExpectations } from './stale-expectations.js';
import type { TextProblem } from './text-problem.js';

/** The loader's errors and warnings, in the order of the text. Does not need PostgreSQL. */
export async function diagnose({ source }: { readonly source: Source }): Promise<TextProblem[]> {
  const file = toScenarioFile(source);
  const parsed = parseFile(file);
  const canRun = parsed.kind === 'scenario' || withoutStaleExpectations(file, parsed.diagnostics) !== null;
  // Each stale expectation is dropped, so each keeps its own message.
  const diagnostics = canRun ? diagnoseScenario(file.text, parsed) : explainFile(file);
  return diagnostics.map((diagnostic) => toProblem(diagnostic, canRun));
}

function toProblem(diagnostic: Diagnostic, canRun: boolean): TextProblem {
  const isError = !isWarning(diagnostic.code);
  const sentence = (lang: Language) =>
    (isError && canRun ? `${editMessages[lang].expectationDropped} ` : '') +
    includedPrefix(diagnostic) +
    diagnosticSentence(diagnostic, lang);
  return {
    severity: isError && !canRun ? 'error' : 'warning',
    message: { en: sentence('en'), ru: sentence('ru') },
    span: diagnostic.span,
  };
}
