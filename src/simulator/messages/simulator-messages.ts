import { currentLanguage } from '../../common/messages/language.ts';
import { en } from './commands.en.ts';
import { ru } from './commands.ru.ts';

export function simulatorMessages(): typeof en {
  return { en, ru }[currentLanguage()];
}
