// What a report adds if a process runs a module.

import { limits } from '../../../common/base/limits.js';
import type { InvariantName } from '../../../common/model/names.js';
import { isEntryConsumer, isModulePoller } from '../../../common/model/program-module.js';
import type { Language, LocalText } from '../../../common/model/text.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { Exploration } from '../../../simulator/explore/explore.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { ProcessSpec } from '../../../simulator/scenario/setup.js';
import type { OperationDone, TraceEvent } from '../../../simulator/trace/event.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import { operationName } from '../narration/reply.js';
import { type CheckedExploration, hasHeld } from './checked.js';

const { idle: idleFirings, total: firings } = limits.modules.timers.search.resting;

const replyOrder: LocalText = {
  en: 'a module gets each reply before the next operation runs',
  ru: 'модуль получает каждый ответ до начала следующей операции',
};

const entryReplyOrder: LocalText = {
  en: 'a process gets each reply before the next operation runs',
  ru: 'процесс получает каждый ответ до начала следующей операции',
};

const oneAtATime: LocalText = {
  en: 'an instance of a module gets one record or request at a time',
  ru: 'инстанс модуля получает записи и запросы по одному',
};

const noRequests: LocalText = {
  en: 'a service gets no HTTP requests, so its routes are not tested',
  ru: 'сервис не получает HTTP-запросов, поэтому их обработчики не проверены',
};

const supervised: LocalText = {
  en: 'a service that exits gets restarted',
  ru: 'завершившийся сервис будет перезапущен',
};

const reliableHousekeeping: LocalText = {
  en: 'of the Kafka requests, only a fetch, a produce or an offset commit can fail',
  ru: 'из запросов к Kafka сбои бывают только у fetch, produce и коммита offset',
};

const batchSizes: LocalText = {
  en: 'a fetch returns one record, or all that have arrived',
  ru: 'fetch возвращает одну запись или все уже пришедшие',
};

const keptSession: LocalText = {
  en: 'a slow handler does not cause a rebalance',
  ru: 'медленный обработчик не вызывает ребалансировку',
};

const existingGroup: LocalText = {
  en: 'a group with "reset: earliest" existed before the records, so fromBeginning is not tested',
  ru: 'группа с "reset: earliest" существовала до появления записей, поэтому fromBeginning не проверен',
};

const idleTimers: LocalText = {
  en: `a timer that fires ${idleFirings} times in a row without a change to the data, or ${firings} times in all, has nothing new to do, unless its process has an unfinished record or request`,
  ru: `у таймера, который сработал ${idleFirings} раза подряд без изменений в данных или ${firings} раз всего, нет новой работы, если только у процесса не осталась незаконченная запись или запрос`,
};

const longTimers: LocalText = {
  en: `a timer of more than ${limits.modules.timerMilliseconds / 60_000} minutes is not waited for`,
  ru: `таймеров длиннее ${limits.modules.timerMilliseconds / 60_000} минут перебор не ждёт`,
};

const slowOperations: LocalText = {
  en: 'an operation that outlasts a timer counts as a fault',
  ru: 'операция, за время которой срабатывает таймер, считается сбоем',
};

const timersAfterPause: LocalText = {
  en: 'background timers that are due later than a pause need only one order, and no fault',
  ru: 'фоновые таймеры, срок которых наступает после паузы, достаточно проверить в одном порядке и без сбоев',
};

const idlePolls: LocalText = {
  en: 'a poll that writes nothing, or repeats the previous one, finds no work until the data or the time changes',
  ru: 'опрос, который ничего не записал или повторил предыдущий, не найдёт работы, пока не изменятся данные или время',
};

const atomicShutdown: LocalText = {
  en: 'nothing else happens during a graceful shutdown',
  ru: 'во время штатной остановки больше ничего не происходит',
};

const finalRestart: LocalText = {
  en: 'a handler or an endpoint whose timers have stopped doing their work gets restarted',
  ru: 'handler или endpoint, таймеры которого перестали делать свою работу, будет перезапущен',
};

const libraryLeak: LocalText = {
  en: 'BEGIN fails too rarely to exhaust the pool, although a library does not release the client when it does',
  ru: 'BEGIN падает слишком редко, чтобы исчерпать пул, хотя библиотека при этом не возвращает клиент',
};

/** A module reports no outcomes, so these invariants read its writes. */
const inferredProgress: Partial<Record<InvariantName, LocalText>> = {
  'contiguous-checkpoint': {
    en: 'a record that a module has written for, or never writes for, is processed',
    ru: 'запись обработана, если модуль уже что-то сохранил для неё или не сохранит ничего',
  },
  'key-order': {
    en: 'writes without an event id follow the order of their records',
    ru: 'изменения без id события идут в порядке своих записей',
  },
};

/** What a pass with modules relies on; empty without modules. */
export function listModuleAssumptions(exploration: CheckedExploration, language: Language): string[] {
  const { scenario, branch, bound, fired } = exploration;
  const timerAssumptions = [idleTimers, longTimers, hasHeld(exploration, 'pauses') ? timersAfterPause : slowOperations];
  const specs = scenario.processes.filter(({ module }) => module);
  if (specs.length === 0) return [];
  const hasEntry = specs.some(({ module }) => module?.isEntry);
  const entryGroups = specs.filter(isEntryConsumer).map(({ consumer }) => consumer?.group);
  const startsEarliest = branch.groups.some(({ name, reset }) => reset === 'earliest' && entryGroups.includes(name));
  const assumptions = [
    ...(bound.faults.includes('late-reply') ? [] : [hasEntry ? entryReplyOrder : replyOrder]),
    ...(specs.some(({ program, module }) => program !== 'poller' && !module?.isEntry) ? [oneAtATime] : []),
    ...(specs.some(isEntryConsumer) ? [batchSizes, keptSession] : []),
    ...(startsEarliest ? [existingGroup] : []),
    ...(hasEntry ? [noRequests, supervised] : []),
    ...(hasEntry && scenario.topics.length > 0 ? [reliableHousekeeping] : []),
    ...(specs.some(({ module }) => module?.usesTimers) ? timerAssumptions : []),
    ...(specs.some(({ program, module }) => program !== 'poller' && module?.usesTimers) ? [finalRestart] : []),
    ...(specs.some(({ module }) => module?.polls) ? [idlePolls] : []),
    ...(specs.some(({ module }) => module?.leaksAfterFailedBegin) ? [libraryLeak] : []),
    ...(fired.includes('shutdown') ? [atomicShutdown] : []),
    ...(specs.some(({ program }) => program === 'handler')
      ? branch.invariants.flatMap((name) => inferredProgress[name] ?? [])
      : []),
  ];
  return assumptions.map((assumption) => assumption[language]);
}

/** Starts a text that is an item of the list which the previous text introduces. */
export const listMarker = '- ';

export function moduleAssumptionTexts(exploration: Exploration, language: Language): string[] {
  const assumptions = listModuleAssumptions(exploration, language);
  const label = { en: 'Assumed', ru: 'Допущения' };
  const pollers = exploration.scenario.processes
    .filter((spec) => isModulePoller(spec) && !spec.module?.isEntry)
    .map(({ name }) => name);
  const notRestarted = { en: 'Not restarted at the end', ru: 'В конце не перезапускаются' };
  return [
    ...(pollers.length === 0 ? [] : [`${notRestarted[language]}: ${pollers.join(', ')}.`]),
    ...(assumptions.length === 0 ? [] : [`${label[language]}:`]),
    ...assumptions.map((assumption) => listMarker + assumption),
  ];
}

export const routesHint: LocalText = {
  en: 'An entry gets no HTTP requests; test its routes with "inbox-sim verify".',
  ru: 'Точка входа не получает HTTP-запросов; их обработчики проверяет "inbox-sim verify".',
};

export const slowStepText: LocalText = {
  en: 'The operations that are in progress take this long.',
  ru: 'Столько времени выполняются уже начатые операции.',
};

export function nameWithSource(operation: OperationDone): string {
  const name = operationName(operation);
  return operation.source ? `${name} (${escapeControlChars(operation.source)})` : name;
}

/** The modules that `drain`, the events after the steps, does not restart. */
export function listUnrestarted({ processes }: Scenario, drain: readonly TraceEvent[]): ProcessSpec[] {
  const started = eventsOf(drain, 'process').flatMap(({ name, state }) => (state === 'started' ? name : []));
  return processes.filter((spec) => (spec.module?.isEntry ? !started.includes(spec.name) : isModulePoller(spec)));
}

/** Says what follows the steps of a counterexample; null if every process restarts. */
export function describeModuleDrain(unrestarted: readonly ProcessSpec[], duration: string | null): LocalText | null {
  if (unrestarted.length === 0) return null;
  const names = unrestarted.map(({ name }) => name).join(', ');
  const stalled = unrestarted.filter(({ consumer }) => consumer).map(({ name }) => name);
  return {
    en: [
      `Then the processes run ${duration ? `for ${duration}` : 'until idle'}. Not restarted: ${names}.`,
      ...stalled.map((name) => `${name} keeps running, but its consumer is stopped, paused or stuck.`),
    ].join(' '),
    ru: [
      `Потом процессы ${duration ? `работают ${duration}` : 'доделывают работу'}. Без перезапуска: ${names}.`,
      ...stalled.map((name) => `Процесс ${name} жив, но его консьюмер остановился, стоит на паузе или застрял.`),
    ].join(' '),
  };
}

export function describeEviction(name: string): LocalText {
  return {
    en: `${name} loses its partitions, and its offset commits are rejected until it rejoins.`,
    ru: `${name} теряет партиции, и его коммиты offset отклоняются, пока он не вернётся в группу.`,
  };
}

/** Whether a shutdown only runs hooks, because no Kafka client does anything when it closes. */
export function shutsDownOnlyModules({ processes, actors }: Scenario): boolean {
  const closesGracefully = [...processes, ...actors].some(
    ({ consumer, producer }) => consumer?.config['enable.auto.commit'] === true || 'transactional.id' in producer,
  );
  return !closesGracefully && processes.some(({ module }) => module);
}

export function describeModuleShutdown(name: string): LocalText {
  return {
    en: `${name} shuts down gracefully and runs its hooks.`,
    ru: `${name} штатно останавливается и выполняет свои хуки.`,
  };
}

export function describeUndecided(invariant: string): LocalText {
  return { en: `${invariant} cannot be decided:`, ru: `${invariant} проверить не удалось:` };
}
