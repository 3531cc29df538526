import { currentLanguage } from '../../common/messages/language.js';
import { en } from './cli.en.js';
import { ru } from './cli.ru.js';

export function cliMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}
