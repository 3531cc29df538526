import type { ColorSupportLevel } from 'chalk';
import ciInfo from 'ci-info';
import { limits } from '../common/base/limits.ts';
import { UsageError } from '../common/model/errors.ts';
import { LANGUAGES, type Language } from '../common/model/text.ts';
import type { DiagnosticLayout } from '../common/text/diagnostic-layout.ts';
import { progressFileName, readState, statePath } from './files/state-folder.ts';

/** The width and color support of an output. For pipes and files they are the same on every machine. */
export interface Display {
  readonly columns: number;
  readonly color: ColorSupportLevel;
}

type Environment = Readonly<Record<string, string | undefined>>;

interface LanguageStore {
  readLanguage(): Language | undefined;
}

const defaultColumns = 80;

/** Pass `toFile` if the output goes to a file instead of `stream`. */
export function detectDisplay(stream: NodeJS.WriteStream, environment: Environment, toFile: boolean): Display {
  const isTerminal = stream.isTTY === true && !toFile;
  return {
    columns: isTerminal && stream.columns > 0 ? Math.min(stream.columns, limits.widestColumns) : defaultColumns,
    color: toFile ? 0 : colorLevel(stream, environment),
  };
}

/** Diagnostics wrap only on a terminal, so that a script gets each message on one line. */
export function detectDiagnosticLayout(stream: NodeJS.WriteStream, environment: Environment): DiagnosticLayout {
  return { columns: detectDisplay(stream, environment, false).columns, wraps: stream.isTTY === true };
}

/** FORCE_COLOR overrides NO_COLOR, and both override the terminal's capabilities. */
function colorLevel(stream: NodeJS.WriteStream, environment: Environment): ColorSupportLevel {
  const forceColor = environment.FORCE_COLOR;
  if (forceColor !== undefined) {
    if (forceColor === '0' || forceColor === 'false') return 0;
    if (forceColor === '2') return 2;
    return forceColor === '3' ? 3 : 1;
  }
  if (environment.NO_COLOR || !stream.isTTY || environment.TERM === 'dumb') return 0;
  const depth = stream.getColorDepth(environment as NodeJS.ProcessEnv);
  if (depth >= 24) return 3;
  if (depth >= 8) return 2;
  return depth >= 4 ? 1 : 0;
}

/** The library turns its detection off only for `CI=false`, in lowercase. */
export function isInCi({ CI = '' }: Environment): boolean {
  return ciInfo.isCI && !['0', 'false'].includes(CI.toLowerCase());
}

/** In order of priority: the user's choice, the locale (terminals only), English. */
export function resolveLanguage(
  flag: string | undefined,
  stream: NodeJS.WriteStream,
  environment: Environment,
  progress?: LanguageStore,
): Language {
  const chosen = findChosenLanguage(flag, stream, environment, progress);
  if (chosen) return chosen;
  const { LC_ALL, LC_MESSAGES, LANG } = environment;
  // Container images set LC_ALL=C.UTF-8 for its encoding; it names no language.
  const locale = [LC_ALL, LC_MESSAGES, LANG].find((locale) => locale && !/^C\.utf-?8$/i.test(locale));
  return stream.isTTY && locale?.startsWith('ru') ? 'ru' : 'en';
}

/** In order of priority: the flag, INBOX_SIM_LANG, the menu's choice (terminals only). Null if there is none. */
export function findChosenLanguage(
  flag: string | undefined,
  stream: NodeJS.WriteStream,
  environment: Environment,
  progress?: LanguageStore,
): Language | null {
  const requested = flag ?? environment.INBOX_SIM_LANG;
  if (requested) {
    const supportedLanguage = LANGUAGES.find((language) => language === requested);
    if (supportedLanguage) return supportedLanguage;
    throw new UsageError(`INBOX_SIM_LANG is "${requested}"; it can be ${LANGUAGES.join(' or ')}`);
  }
  if (!stream.isTTY) return null;
  if (progress) return progress.readLanguage() ?? null;
  const { data } = readState(statePath(environment, progressFileName), () => true);
  return LANGUAGES.find((language) => language === data.lang) ?? null;
}
