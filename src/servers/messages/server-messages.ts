import { currentLanguage } from '../../common/messages/language.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { ServerUnavailable } from '../postgres/server/unavailable.ts';
import { en } from './general.en.ts';
import { ru } from './general.ru.ts';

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
