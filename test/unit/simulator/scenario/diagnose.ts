import type { Language } from '../../../../src/common/model/text.ts';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { explainErrors } from '../../../../src/simulator/scenario/load.ts';

/** The errors and warnings as an author sees them, each in the form `LINE CODE: TEXT`. */
export function listDiagnostics(text: string, language: Language = 'en'): string[] {
  const diagnostics = explainErrors(
    text,
    () => ({ problem: 'not-available' }),
    (_, found) => found,
  );
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length;
  return diagnostics.map(
    (found) => `${lineAt(found.span.start)} ${found.code}: ${diagnosticSentence(found, language)}`,
  );
}
