import type { Language } from '../../common/model/text.js';
import { escapeControlChars } from '../../common/text/visible.js';
import type { ServerUnavailable } from '../../servers/postgres/server/unavailable.js';
import { type CliWording, en } from './cli.en.js';
import { ru } from './cli.ru.js';

const wordings: Readonly<Record<Language, CliWording>> = { en, ru };

/** A process uses one language at a time: English, until a command sets it. */
let language: Language = 'en';

export function setLanguage(wanted: Language): void {
  language = wanted;
}

export function currentLanguage(): Language {
  return language;
}

/** Error, help and prompt texts in the current language. */
export function cliMessages(): CliWording {
  return wordings[language];
}

/** Formats a connection error. The URL is omitted, because it may contain a password. */
export function serverErrorText({ reason, place, detail }: ServerUnavailable): string {
  const { problems, url } = cliMessages().server;
  const server = place === '' ? url : escapeControlChars(place);
  const suffix = detail === null ? '' : ` (${escapeControlChars(detail)})`;
  return `${server}: ${problems[reason]}${suffix}`;
}

/** Describes a file system error without the paths in its original message. */
export function fileErrorText(error: unknown): string {
  const { code, message } = error as Error & { readonly code?: string };
  const reasons: Readonly<Record<string, string>> = cliMessages().fileErrors;
  return reasons[code ?? ''] ?? code ?? message;
}
