import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import type { Language } from '../../common/model/text.ts';
import { diagnoseScenario } from '../../simulator/diagnosis/scenario.ts';
import { explainFile, parseFile } from '../../simulator/load/load.ts';
import { includedPrefix } from '../../simulator/report/errors/diagnostic-location.ts';
import { diagnosticSentence } from '../../simulator/report/errors/diagnostics.ts';
import { editMessages } from './edit-texts.ts';
import type { Source } from './run-spec.ts';
import { toScenarioFile } from './source.ts';
import { withoutStaleExpectations } from './stale-expectations.ts';
import type { TextProblem } from './text-problem.ts';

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
