import type { FaultKind } from '../../common/model/fault.js';
import type { Language } from '../../common/model/text.js';

/** What the page calls each fault, in the order of its buttons. */
export const faultNames: Record<Language, Record<FaultKind, string>> = {
  en: {
    'lost-reply': 'The reply is lost',
    'lost-request': 'The request is lost',
    'crash-after': 'Crash before the reply',
    'crash-before': 'Crash before sending',
    'late-reply': 'The reply is late',
    delay: 'The request is late',
    error: 'Server error',
  },
  ru: {
    'lost-reply': 'Потеря ответа',
    'lost-request': 'Потеря запроса',
    'crash-after': 'Падение до ответа',
    'crash-before': 'Падение до отправки',
    'late-reply': 'Задержка ответа',
    delay: 'Задержка запроса',
    error: 'Ошибка сервера',
  },
};
