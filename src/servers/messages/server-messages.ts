import { currentLanguage } from '../../common/messages/language.js';
import { escapeControlChars } from '../../common/text/visible.js';
import type { ServerUnavailable } from '../postgres/server/unavailable.js';
import { en } from './general.en.js';
import { ru } from './general.ru.js';

export function serverMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}

/** Formats a connection error. The URL is omitted, because it may contain a password. */
export function serverErrorText({ reason, place, detail }: ServerUnavailable): string {
  const { problems, url } = serverMessages().server;
  const server = place === '' ? url : escapeControlChars(place);
  const suffix = detail === null ? '' : ` (${escapeControlChars(detail)})`;
  return `${server}: ${problems[reason]}${suffix}`;
}
