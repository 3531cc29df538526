// What a student reads about the conditions of a fix challenge.

import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';

export const conditionNames: Readonly<Record<Condition, LocalText>> = {
  duplicates: { en: 'duplicates', ru: 'дубли' },
  races: { en: 'races', ru: 'гонки' },
  pauses: { en: 'pauses', ru: 'паузы' },
  outages: { en: 'outages', ru: 'отказы' },
  replay: { en: 'replay', ru: 'повторная доставка' },
  backlog: { en: 'backlog', ru: 'очередь' },
};

export const conditionTexts = {
  heading: { en: 'The code must survive:', ru: 'Код должен выдержать:' },
  faults: {
    en: (names: string, max: number) => `faults: ${names} at any line${max > 1 ? `, up to ${max} in a run` : ''}`,
    ru: (names: string, max: number) => `сбои: ${names} на любой строке${max > 1 ? `, до ${max} за прогон` : ''}`,
  },
  folded: (count: number) => ({
    en: `Other conditions that the attack tests (${count})`,
    ru: `Что ещё проверит атака (${count})`,
  }),
  repeatedRecord: { en: 'the producer sends an event again', ru: 'продюсер отправляет событие ещё раз' },
  repeatedRequest: { en: 'a client repeats its request', ru: 'клиент повторяет запрос' },
  repeatedInput: { en: 'a request or an event is sent again', ru: 'запрос или событие приходят ещё раз' },
  races: (names: string) => ({
    en: `instances of ${names} work at the same time`,
    ru: `инстансы ${names} работают одновременно`,
  }),
  pauses: {
    en: 'up to 25 hours pass at any line, or before a retry',
    ru: 'на любой строке или перед ретраем проходит до 25 часов',
  },
  outages: {
    en: 'any write or call fails for an hour, up to 20 attempts',
    ru: 'целый час не удаётся сохранить или отправить данные, до 20 попыток',
  },
  outagesOf: (targets: string) => ({
    en: `writes to ${targets} fail for an hour, up to 20 attempts`,
    ru: `целый час не удаётся писать в ${targets}, до 20 попыток`,
  }),
  replay: {
    en: 'Kafka delivers all records again, for up to 25 hours',
    ru: 'в течение 25 часов Kafka выдаёт все записи заново',
  },
  backlog: { en: 'up to a thousand events pile up', ru: 'копится до тысячи событий' },
  lost: { en: 'The code fails under one of the conditions:', ru: 'Код не выдерживает одного из условий:' },
  failed: (condition: Condition) => ({
    en: `Failed condition: ${conditionNames[condition].en}.`,
    ru: `Не пройдено условие «${conditionNames[condition].ru}».`,
  }),
  untested: (condition: Condition) => ({
    en: `The condition "${condition}" could not be tested.`,
    ru: `Условие "${condition}" проверить не удалось.`,
  }),
  incomplete: (condition: Condition) => ({
    en: `The condition "${conditionNames[condition].en}" could not be tested with this code.`,
    ru: `Условие «${conditionNames[condition].ru}» с этим кодом проверить не удалось.`,
  }),
  survivedPause: { en: 'a pause of up to 25 hours', ru: 'паузу до 25 часов' },
  untestedSpread: { en: 'races between different records', ru: 'гонки между разными записями' },
};
