import type { Language } from '../../../common/model/text.js';
import { faultNames } from '../../../output/wording/fault-names.js';

const en = {
  start: 'Find a way to break it',
  again: 'Search again',
  stop: 'Stop',
  intro:
    'The search injects each fault at each operation, in every possible order of operations. Each run is called a schedule.',
  ignoresEdits: 'The search chooses its own faults and ignores yours.',
  options: 'Options',
  maxFaults: 'Maximum faults per schedule',
  processes: 'Minimum instances per process',
  budget: 'Maximum schedules to run',
  whichFaults: 'Which faults',
  faults: { ...faultNames.en, shutdown: 'Graceful shutdown' },
  waiting: 'Waiting for PostgreSQL…',
  searching: 'Searching. No violations so far.',
  found: 'Found a violation. Trying the other schedules…',
  shortening: 'Found a violation. Looking for the shortest example…',
  stopping: 'Stopping…',
  counts: (schedules: string, states: string) => `Schedules run: ${schedules}; states: ${states}.`,
  endedBy: {
    stop: 'The search was stopped. The result covers only what it had tried.',
    budget: 'The search reached its schedule limit. You can set the limit under Options.',
  },
  noResult: 'The search was stopped without a result.',
  mayBeShorter: 'A shorter example may exist.',
  otherRun: 'This result is for a different scenario, variant or branch than the diagram shows.',
  show: 'Show it in the diagram',
  back: 'Back to the scenario',
  share: 'Share this run',
  buggyVariant: 'Try a variant with a bug',
};

const ru: typeof en = {
  start: 'Найти, как сломать',
  again: 'Искать снова',
  stop: 'Остановить',
  intro: 'Поиск пробует каждый сбой на каждой операции и перебирает порядок, в котором действуют участники.',
  ignoresEdits: 'Поиск сам выбирает сбои, а ваши не учитывает.',
  options: 'Настройки',
  maxFaults: 'Максимум сбоев за прогон',
  processes: 'Минимум инстансов процесса',
  budget: 'Лимит прогонов',
  whichFaults: 'Какие сбои',
  faults: { ...faultNames.ru, shutdown: 'Штатная остановка' },
  waiting: 'Ждём PostgreSQL…',
  searching: 'Идёт перебор. Пока нарушений нет.',
  found: 'Нарушение найдено. Проверяем остальные прогоны…',
  shortening: 'Сокращаем найденный пример…',
  stopping: 'Останавливаем…',
  counts: (schedules, states) => `Выполнено прогонов: ${schedules}; состояний: ${states}.`,
  endedBy: {
    stop: 'Поиск остановлен. В результате только то, что он успел проверить.',
    budget: 'Поиск упёрся в лимит прогонов. Лимит задаётся в настройках.',
  },
  noResult: 'Поиск остановлен, результата нет.',
  mayBeShorter: 'Возможно, есть пример короче.',
  otherRun: 'На схеме уже другой сценарий, вариант или ветка. Этот результат — от прошлого поиска.',
  show: 'Показать на схеме',
  back: 'Вернуться к сценарию',
  share: 'Поделиться прогоном',
  buggyVariant: 'Проверить вариант с багом',
};

export const searchLabels: Readonly<Record<Language, typeof en>> = { en, ru };
