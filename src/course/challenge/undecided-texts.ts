// Messages for a grade without a verdict.

import { limits } from '../../common/base/limits.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { UnsupportedError } from '../../servers/postgres/database.ts';

const unsupportedTexts: Readonly<Partial<Record<UnsupportedError['reason'], LocalText>>> = {
  setting: {
    en: 'a change of a protected setting, such as search_path',
    ru: 'смену защищённой настройки, например search_path',
  },
  'too-many': { en: `more than ${limits.backends} busy sessions`, ru: `больше ${limits.backends} занятых сессий` },
  'renamed-schema': { en: 'a schema name in dynamic SQL', ru: 'имя схемы в динамическом SQL' },
  'locked-table': {
    en: 'an ACCESS EXCLUSIVE lock on a table that it has to check',
    ru: 'блокировку ACCESS EXCLUSIVE на таблице, которую нужно проверить',
  },
  'timeout-order': {
    en: 'a lock wait whose timeouts could expire in either order',
    ru: 'ожидание блокировки, при котором таймауты могут сработать в любом порядке',
  },
};
const otherUnsupportedText = { en: 'one of these statements', ru: 'один из этих запросов' };

const tooLarge = (count: number, unit: LocalText) => ({
  en: `No attack has succeeded, but a search reached its limit of ${count.toLocaleString('en')} ${unit.en}. Fewer statements make it smaller.`,
  ru: `Ни одна атака не удалась, но перебор упёрся в лимит: ${count.toLocaleString('ru')} ${unit.ru}. Чем меньше запросов в коде, тем короче перебор.`,
});

export const undecidedTexts = {
  refused: (reason: UnsupportedError['reason']) => {
    const { en, ru } = unsupportedTexts[reason] ?? otherUnsupportedText;
    return {
      en: `The simulator does not support ${en}, although a real server may.`,
      ru: `Симулятор не поддерживает ${ru}, хотя на настоящем сервере это может работать.`,
    };
  },
  stopped: ({ en, ru }: LocalText) => ({ en: `The check ended early: ${en}.`, ru: `Проверка прервана: ${ru}.` }),
  schedules: (count: number) => tooLarge(count, { en: 'schedules', ru: 'прогонов' }),
  states: (count: number) => tooLarge(count, { en: 'states', ru: 'состояний' }),
  endless: (moves: number) => ({
    en: `In some schedules, the code runs in a cycle, or exceeds the limit of ${moves} operations.`,
    ru: `В некоторых прогонах код зацикливается или превышает лимит в ${moves} операций.`,
  }),
  unconfirmed: (invariant: string) => ({
    en: `The search found a violation of ${invariant}, but a separate run did not repeat it.`,
    ru: `Перебор нашёл нарушение ${invariant}, но отдельный прогон его не повторил.`,
  }),
  stoppedAt: {
    code: (line: number, process: string) => ({
      en: `It stopped at line ${line} of the ${process} code.`,
      ru: `Это произошло в строке ${line} кода ${process}.`,
    }),
    schema: (line: number, database: string) => ({
      en: `It stopped at line ${line} of the ${database} tables.`,
      ru: `Это произошло в строке ${line} схемы ${database}.`,
    }),
  },
  busiest: (line: number, process: string) => ({
    en: `Line ${line} of the ${process} code ran most often.`,
    ru: `Чаще всего выполнялась строка ${line} кода ${process}.`,
  }),
};
