import type { FaultKind } from '../../common/model/fault.ts';
import type { Language } from '../../common/model/text.ts';

/** Fault labels for the page, in button order. */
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

/** Labels of the buttons under an operation on a challenge page. */
export const faultButtons: Record<Language, Record<FaultKind, string>> = {
  en: {
    'crash-before': 'Crash just before it',
    'crash-after': 'Crash right after it',
    'lost-request': 'The request is lost',
    'lost-reply': 'The reply is lost',
    error: 'The server returns an error',
    delay: 'The request is late',
    'late-reply': 'The reply is late',
  },
  ru: {
    'crash-before': 'Падение прямо перед ней',
    'crash-after': 'Падение сразу после неё',
    'lost-request': 'Запрос потерялся',
    'lost-reply': 'Ответ потерялся',
    error: 'Сервер вернул ошибку',
    delay: 'Запрос задержался',
    'late-reply': 'Ответ задержался',
  },
};

/** Fault menu items for a challenge in the terminal. `name` is the process that sends the operation. */
export const faultMoves: Record<Language, Record<FaultKind, (name: string) => string>> = {
  en: {
    'crash-before': (name) => `${name} crashes just before it`,
    'crash-after': (name) => `it is executed, and ${name} crashes just after it`,
    'lost-request': () => 'the request is lost in the network, so it is not executed',
    'lost-reply': () => 'it is executed, but the reply is lost in the network',
    error: () => 'the server returns an error',
    delay: () => 'the request arrives late',
    'late-reply': () => 'it is executed, but the reply arrives late',
  },
  ru: {
    'crash-before': (name) => `${name} упадёт прямо перед этим`,
    'crash-after': (name) => `запрос выполнится, и сразу после этого ${name} упадёт`,
    'lost-request': () => 'запрос потеряется в сети и не выполнится',
    'lost-reply': () => 'запрос выполнится, но ответ потеряется в сети',
    error: () => 'сервер вернёт ошибку',
    delay: () => 'запрос дойдёт с опозданием',
    'late-reply': () => 'запрос выполнится, но ответ опоздает',
  },
};
