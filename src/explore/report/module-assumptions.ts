// What a pass with modules or entries relies on.

import { limits } from '../../common/base/limits.ts';
import type { InvariantName } from '../../common/model/names.ts';
import { isEntryConsumer, isModulePoller, type ModuleBehavior } from '../../common/model/program-module.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { Exploration } from '../exploration.ts';
import { type CheckedExploration, hasHeld } from './checked.ts';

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

const lateExit: LocalText = {
  en: 'a delay of 10 minutes is acceptable: the service can stop working, and exits only when the broker closes its idle connection',
  ru: 'задержка в 10 минут допустима: сервис может перестать работать и завершится, только когда брокер закроет простаивающее соединение',
};

const reliableHousekeeping: LocalText = {
  en: 'of the Kafka requests, only a fetch, a produce or an offset commit can fail',
  ru: 'из запросов к Kafka сбои бывают только у fetch, produce и коммита offset',
};

const { retries, backoffMilliseconds } = limits.modules.lastingFault;

const limitedRetries: LocalText = {
  en: `a Kafka fault ends after ${retries} retries, or after ${backoffMilliseconds / 60_000} minutes of backoff`,
  ru: `сбой Kafka заканчивается после ${retries} ретраев или ${backoffMilliseconds / 60_000} минут пауз между ними`,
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

const keptLeader = (acks: number): LocalText => ({
  en: `the leader of a partition does not fail, so it is not tested that "acks: ${acks}" can lose a sent record`,
  ru: `лидер партиции не падает, поэтому не проверено, что с "acks: ${acks}" отправленная запись может пропасть`,
});

const cleanShutdown: LocalText = {
  en: 'PostgreSQL does not crash, so it is not tested that "synchronous_commit = off" can lose a commit',
  ru: 'PostgreSQL не падает аварийно, поэтому не проверено, что с "synchronous_commit = off" коммит может пропасть',
};

const upDatabase: LocalText = {
  en: 'PostgreSQL does not restart, so reconnecting is not tested; the condition "outages" tests it',
  ru: 'PostgreSQL не перезапускается, поэтому переподключение не проверено; его проверяет условие "outages"',
};

const noRaceAfterRestart: LocalText = {
  en: 'only one instance runs after a restart of PostgreSQL, so a leader that has lost its lock is not tested; the condition "races" tests it',
  ru: 'после перезапуска PostgreSQL работает один инстанс, поэтому лидер, потерявший блокировку, не проверен; его проверяет условие "races"',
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

interface Assumption {
  readonly text: LocalText;
  /** Whether the code did something for which the search would otherwise have tried more. */
  readonly hasLimited: boolean;
}

function listAssumptions(exploration: CheckedExploration): Assumption[] {
  const { scenario, branch, bound, fired } = exploration;
  const specs = scenario.processes.filter(({ module }) => module);
  if (specs.length === 0) return [];
  const hasShown = (behavior: ModuleBehavior, candidates = specs) =>
    candidates.some(({ module }) => module?.behaviors.has(behavior));
  const consumers = specs.filter(isEntryConsumer);
  const handlers = specs.filter(({ program }) => program !== 'poller');
  const hasEntry = specs.some(({ module }) => module?.isEntry);
  const usesTimers = specs.some(({ module }) => module?.usesTimers);
  const startsEarliest = branch.groups.some(
    ({ name, reset }) => reset === 'earliest' && consumers.some(({ consumer }) => consumer?.group === name),
  );
  const assume = (applies: boolean, text: LocalText, hasLimited = true) => (applies ? [{ text, hasLimited }] : []);
  const hasHandler = specs.some(({ program }) => program === 'handler');
  return [
    ...assume(
      !bound.faults.includes('late-reply'),
      hasEntry ? entryReplyOrder : replyOrder,
      hasShown('concurrent-operations'),
    ),
    ...assume(
      handlers.some(({ module }) => !module?.isEntry),
      oneAtATime,
    ),
    ...assume(consumers.length > 0, batchSizes, hasShown('large-batch')),
    ...assume(consumers.length > 0, keptSession, hasShown('own-timer', consumers)),
    ...assume(startsEarliest, existingGroup),
    ...assume(hasEntry, noRequests, hasShown('listens')),
    ...assume(hasShown('acks-0'), keptLeader(0)),
    ...assume(hasShown('acks-1'), keptLeader(1)),
    ...assume(hasShown('asynchronous-commit'), cleanShutdown),
    ...assume(!hasHeld(exploration, 'outages'), upDatabase, hasShown('keeps-session')),
    ...assume(
      hasHeld(exploration, 'outages') && !hasHeld(exploration, 'races') && hasShown('holds-lock'),
      noRaceAfterRestart,
    ),
    ...assume(hasEntry, supervised, hasShown('exits')),
    ...assume(hasShown('exits-late'), lateExit),
    ...assume(hasEntry && scenario.topics.length > 0, reliableHousekeeping, false),
    ...assume(hasEntry && scenario.topics.length > 0, limitedRetries, hasShown('outlasts-fault')),
    ...assume(usesTimers, idleTimers, hasShown('idle-timer')),
    ...assume(usesTimers, longTimers, hasShown('long-timer')),
    ...assume(usesTimers, slowOperations, hasShown('own-timer')),
    ...assume(usesTimers && hasHeld(exploration, 'pauses'), timersAfterPause, hasShown('own-timer')),
    ...assume(
      handlers.some(({ module }) => module?.usesTimers),
      finalRestart,
      hasShown('own-timer', handlers),
    ),
    ...assume(
      specs.some(({ module }) => module?.polls),
      idlePolls,
    ),
    ...assume(
      specs.some(({ module }) => module?.leaksAfterFailedBegin),
      libraryLeak,
    ),
    ...assume(fired.includes('shutdown'), atomicShutdown),
    ...branch.invariants.flatMap((name) => inferredProgress[name] ?? []).flatMap((text) => assume(hasHandler, text)),
  ];
}

/** Everything that a pass with modules relies on; empty without modules. */
export function listModuleAssumptions(exploration: CheckedExploration, language: Language): string[] {
  return listAssumptions(exploration).map(({ text }) => text[language]);
}

/** Starts a text that is an item of the list which the previous text introduces. */
export const listMarker = '- ';

const labels = {
  assumed: { en: 'Assumed', ru: 'Допущения' },
  notRestarted: { en: 'Not restarted at the end', ru: 'В конце не перезапускаются' },
  manual: {
    en: 'All assumptions: docs/reference/testing/assumptions.md in the package.',
    ru: 'Все допущения: docs/ru/reference/testing/assumptions.md в пакете.',
  },
} satisfies Record<string, LocalText>;

/** Names the assumptions that limited this search, and points to the manual for the others. */
export function moduleAssumptionTexts(exploration: Exploration, language: Language): string[] {
  const assumptions = listAssumptions(exploration);
  const limiting = assumptions.filter(({ hasLimited }) => hasLimited);
  const pollers = exploration.scenario.processes
    .filter((spec) => isModulePoller(spec) && !spec.module?.isEntry)
    .map(({ name }) => name);
  return [
    ...(pollers.length === 0 ? [] : [`${labels.notRestarted[language]}: ${pollers.join(', ')}.`]),
    ...(limiting.length === 0 ? [] : [`${labels.assumed[language]}:`]),
    ...limiting.map(({ text }) => listMarker + text[language]),
    ...(limiting.length < assumptions.length ? [labels.manual[language]] : []),
  ];
}
