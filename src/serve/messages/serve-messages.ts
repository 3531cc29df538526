import { currentLanguage } from '../../common/messages/language.js';
import { en } from './commands.en.js';
import { ru } from './commands.ru.js';

export function serveMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}
