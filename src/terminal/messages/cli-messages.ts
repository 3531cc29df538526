import { currentLanguage } from '../../common/messages/language.ts';
import { en } from './cli.en.ts';
import { ru } from './cli.ru.ts';

export function cliMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}
