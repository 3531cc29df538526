// Messages for derived pictures. They are kept out of `src/simulator/messages` so that the page can bundle them without the
// report messages.

import type { InvariantVerdict, Outcome } from '../../../common/model/names.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import type { ClientView, ServerView } from '../../trace/event.ts';
import type { DocumentVerdict } from '../document.ts';

export const inBothLanguages = (text: (lang: Language) => string): LocalText => ({ en: text('en'), ru: text('ru') });
export const verbatim = (text: string): LocalText => ({ en: text, ru: text });

export const clientMessages: Readonly<Record<ClientView, LocalText>> = {
  ok: { en: 'it succeeded', ru: 'запрос выполнен' },
  error: { en: 'error', ru: 'ошибка' },
  'no-reply': { en: 'no reply, result unknown', ru: 'ответа нет, результат неизвестен' },
  crashed: { en: 'crashed, knows nothing', ru: 'упал и ничего не знает' },
  'not-sent': { en: 'not sent', ru: 'запрос не отправлен' },
  waiting: { en: 'waiting for the reply', ru: 'ждёт ответа' },
};

export const serverMessages: Readonly<Record<ServerView, LocalText>> = {
  done: { en: 'done', ru: 'выполнено' },
  nothing: { en: 'no request', ru: 'запрос не пришёл' },
  refused: { en: 'rejected', ru: 'запрос отклонён' },
  pending: { en: 'no request yet', ru: 'запрос ещё в пути' },
  blocked: { en: 'the request is blocked', ru: 'запрос заблокирован' },
};

export const outcomeMessages: Readonly<Record<Outcome, LocalText>> = {
  applied: { en: 'applied', ru: 'обработано' },
  'already-applied': { en: 'already applied', ru: 'уже обработано' },
  unknown: { en: 'unknown', ru: 'неизвестно' },
  rejected: { en: 'rejected', ru: 'отклонено' },
};

export const invariantMessages: Readonly<Record<InvariantVerdict, LocalText>> = {
  holds: { en: 'holds', ru: 'соблюдён' },
  violated: { en: 'is violated', ru: 'нарушен' },
  'not-exercised': { en: 'was not exercised', ru: 'не проверялся' },
};

export const verdictMessages: Readonly<Record<DocumentVerdict, LocalText>> = {
  'as-announced': { en: 'The run went as expected.', ru: 'Всё прошло, как описано в сценарии.' },
  'not-as-announced': { en: 'The run did not go as expected.', ru: 'Результат отличается от описанного в сценарии.' },
  inconclusive: { en: 'The run is inconclusive.', ru: 'По этому прогону нельзя сделать вывод.' },
};

export const legacyMessages = {
  notice: {
    en: 'An earlier release wrote this trace, so it has no lesson texts, read positions or uncommitted rows.',
    ru: 'Этот трейс записан старой версией: в нём нет текстов урока, позиций чтения и незакоммиченных строк.',
  },
  changesLabel: { en: 'changes', ru: 'изменения' },
  changes: {
    en: 'The step made these changes. The trace does not say which operation made each one.',
    ru: 'Изменения за весь шаг. В трейсе не указано, какая операция внесла каждое из них.',
  },
  operation: (actor: string, name: string, client: LocalText, server: LocalText): LocalText => ({
    en: `${actor}: ${name}. Client: ${client.en}. Server: ${server.en}.`,
    ru: `${actor}: ${name}. Клиент: ${client.ru}. Сервер: ${server.ru}.`,
  }),
  outcome: (process: string, record: string, outcome: Outcome): LocalText => ({
    en: `The outcome of ${record} in ${process}: ${outcomeMessages[outcome].en}.`,
    ru: `Результат обработки ${record} в ${process}: ${outcomeMessages[outcome].ru}.`,
  }),
};
