// What a report adds if a process runs a module.

import { limits } from '../../../common/base/limits.js';
import type { Language, LocalText } from '../../../common/model/text.js';
import type { Exploration } from '../../../simulator/explore/explore.js';

const { idle: idleFirings, total: firings } = limits.modules.timers.search.resting;

const replyOrder: LocalText = {
  en: 'a module gets each reply before the next operation runs',
  ru: 'модуль получает каждый ответ до начала следующей операции',
};

const oneAtATime: LocalText = {
  en: 'an instance of a module gets one record or request at a time',
  ru: 'инстанс модуля получает записи и запросы по одному',
};

const idleTimers: LocalText = {
  en: `a timer that fires ${idleFirings} times in a row without a change to the data, or ${firings} times in all, has nothing new to do, unless its process has an unfinished record or request`,
  ru: `у таймера, который сработал ${idleFirings} раза подряд без изменений в данных или ${firings} раз всего, нет новой работы, если только у процесса не осталась незаконченная запись или запрос`,
};

const slowOperations: LocalText = {
  en: 'an operation that outlasts a timer counts as a fault',
  ru: 'операция, за время которой срабатывает таймер, считается сбоем',
};

const idlePolls: LocalText = {
  en: 'a poll that writes nothing, or repeats the previous one, finds no work until the data or the time changes',
  ru: 'опрос, который ничего не записал или повторил предыдущий, не найдёт работы, пока не изменятся данные или время',
};

const atomicShutdown: LocalText = {
  en: 'nothing else happens during a graceful shutdown',
  ru: 'во время штатной остановки больше ничего не происходит',
};

const libraryLeak: LocalText = {
  en: 'BEGIN fails too rarely to exhaust the pool, although a library does not release the client when it does',
  ru: 'BEGIN падает слишком редко, чтобы исчерпать пул, хотя библиотека при этом не возвращает клиент',
};

/** What a pass with modules relies on; empty without modules. */
export function listModuleAssumptions({ scenario, bound, fired }: Exploration, language: Language): string[] {
  const specs = scenario.processes.filter(({ module }) => module);
  if (specs.length === 0) return [];
  const assumptions = [
    ...(bound.faults.includes('late-reply') ? [] : [replyOrder]),
    ...(specs.some(({ program }) => program !== 'poller') ? [oneAtATime] : []),
    ...(specs.some(({ module }) => module?.usesTimers) ? [idleTimers, slowOperations] : []),
    ...(specs.some(({ module }) => module?.polls) ? [idlePolls] : []),
    ...(specs.some(({ module }) => module?.leaksAfterFailedBegin) ? [libraryLeak] : []),
    ...(fired.includes('shutdown') ? [atomicShutdown] : []),
  ];
  return assumptions.map((assumption) => assumption[language]);
}

export function moduleAssumptionTexts(exploration: Exploration, language: Language): string[] {
  const assumptions = listModuleAssumptions(exploration, language);
  const label = { en: 'Assumed', ru: 'Допущения' };
  return assumptions.length === 0 ? [] : [`${label[language]}: ${assumptions.join('; ')}.`];
}
