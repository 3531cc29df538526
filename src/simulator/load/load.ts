import { type Diagnostic, isEffectWarning, isWarning } from '../../common/model/diagnostic.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { DiagnosticLayout } from '../../common/text/diagnostic-layout.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { diagnoseBlocks } from '../diagnosis/scenario.ts';
import { simulatorMessages } from '../messages/simulator-messages.ts';
import { diagnosticWordings, renderDiagnostics } from '../report/errors/diagnostics.ts';
import { detectFileKind } from '../scenario/expand/definitions.ts';
import { explainErrors, loadScenario } from '../scenario/load.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { readAttached } from './attached-files.ts';
import { relativeFileReader, type ScenarioFile } from './scenario-files.ts';

/** A valid scenario, with the file and the language that messages about it need. */
export interface LoadedScenario {
  readonly scenario: Scenario;
  readonly file: ScenarioFile;
  readonly lang: Language;
  /** The formatted warnings; empty if there are none. */
  readonly warnings: string;
  /** Those of them that the library returns, and users therefore store. */
  readonly storedWarnings?: string;
}

/** Only `validate` and the editor show it. It would tell a student which bug wins, and change stored results. */
const authorsWarning = 'records-never-race';

const moduleHint: LocalText = {
  en: 'A process without "code" runs your own: pass --entry NAME=FILE or --module FILE.\nIn the library, use the option "entries" or "programs".',
  ru: 'Процессу без "code" нужен ваш код: передайте --entry ИМЯ=ФАЙЛ или --module ФАЙЛ.\nВ библиотеке для этого есть опции "entries" и "programs".',
};

/** Parses and checks a scenario and its SQL files. Returns problems as diagnostics instead of throwing. */
export function parseFile(
  { path, text, attached }: Pick<ScenarioFile, 'path' | 'text' | 'attached'>,
  onPath?: (path: string) => void,
  isOnUsersServer = false,
): ReturnType<typeof loadScenario> {
  return loadScenario(text, attached ? readAttached(attached) : relativeFileReader(path, onPath), isOnUsersServer);
}

/** Like `parseFile`, but prepares the errors for the scenario's author, which takes longer. */
export function checkFile(...args: Parameters<typeof parseFile>): ReturnType<typeof parseFile> {
  const parsed = parseFile(...args);
  return parsed.kind === 'scenario' ? parsed : { ...parsed, diagnostics: explainFile(args[0]) };
}

/** The diagnostics of an invalid scenario, with corrected lines and without follow-up errors. */
export function explainFile({ path, text, attached }: Parameters<typeof parseFile>[0]): readonly Diagnostic[] {
  return explainErrors(text, attached ? readAttached(attached) : relativeFileReader(path), diagnoseBlocks);
}

export interface WarningOptions {
  readonly ignoredWarnings?: readonly Diagnostic['code'][];
  /** The value of `--postgres`. */
  readonly postgres?: string | undefined;
}

/**
 * @param layout the width and wrapping of the diagnostics.
 * @throws UsageError with all diagnostics, if the scenario has errors.
 */
export function loadFile(
  file: ScenarioFile,
  lang: Language,
  layout?: DiagnosticLayout,
  { ignoredWarnings = [], postgres }: WarningOptions = {},
): LoadedScenario {
  const isOnUsersServer = postgres?.includes('://') ?? false;
  const parsed = checkFile(file, undefined, isOnUsersServer);
  const render = (diagnostics: readonly Diagnostic[]) =>
    renderDiagnostics(file.name, normalizeSource(file.text), diagnostics, lang, layout);
  if (parsed.kind === 'scenario') {
    const shownWarnings = parsed.warnings.filter(
      ({ code }) => !ignoredWarnings.includes(code) && code !== authorsWarning,
    );
    const renderWarnings = (warnings: readonly Diagnostic[]) => (warnings.length > 0 ? `${render(warnings)}\n` : '');
    const storedWarnings = renderWarnings(shownWarnings.filter(({ code }) => !isEffectWarning(code)));
    return { scenario: parsed.scenario, file, lang, warnings: renderWarnings(shownWarnings), storedWarnings };
  }
  const kind = file.attached ? 'scenario' : detectFileKind(file.text);
  if (kind === 'service') throw new UsageError(simulatorMessages().isServiceFile(file.name));
  if (kind === 'compose') throw composeFileError(file);
  if (kind === 'course') throw new UsageError(simulatorMessages().isCourseFile(file.name));
  const { invalidScenario, errors } = diagnosticWordings[lang];
  const errorCount = parsed.diagnostics.filter(({ code }) => !isWarning(code)).length;
  const paragraphs = [invalidScenario(file.name, errors(errorCount)), render(parsed.diagnostics).trimEnd()];
  throw new UsageError([...paragraphs, ...(lacksCode(parsed.diagnostics) ? [moduleHint[lang]] : [])].join('\n\n'));
}

export function composeFileError({ name, path }: Pick<ScenarioFile, 'name' | 'path'>): UsageError {
  return new UsageError(simulatorMessages().isComposeFile(name, quoteArgument(path)));
}

export function lacksCode(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some((found) => found.code === 'missing-key' && found.args.keys.join() === 'code');
}
