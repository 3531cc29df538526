// What a report adds if a process runs a module.

import { isModulePoller } from '../../common/model/program-module.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { describeCrashWarning, listCrashWarnings } from '../../simulator/report/findings/crash-warnings.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import { usesAutoCommit } from '../../simulator/scenario/consumer-defaults.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';

/** What the modules use that the simulation ignores or was not tested with. The caller must escape the texts. */
export function listModuleWarnings({ processes }: Scenario, language: Language): string[] {
  return [...new Set(processes.flatMap(({ module }) => module?.warnings.map((warning) => warning[language]) ?? []))];
}

/** One text for each paragraph. The crashes of entries come first. */
export function moduleWarningTexts(scenario: Scenario, language: Language): string[] {
  const label = { en: 'Warning:', ru: 'Предупреждение:' };
  return [
    ...listCrashWarnings(scenario.processes).flatMap((crash) => describeCrashWarning(crash, language).split('\n')),
    ...listModuleWarnings(scenario, language).map((warning) => escapeControlChars(`${label[language]} ${warning}`)),
  ];
}

export const routesHint: LocalText = {
  en: 'An entry gets no HTTP requests; test its routes with "inbox-sim verify".',
  ru: 'Точка входа не получает HTTP-запросов; их обработчики проверяет "inbox-sim verify".',
};

export const stillSlowText: LocalText = {
  en: 'The same statement is still in progress.',
  ru: 'Тот же запрос всё ещё выполняется.',
};

export const slowStepText: LocalText = {
  en: 'The operations that are in progress take this long.',
  ru: 'Столько времени выполняются уже начатые операции.',
};

export function nameWithSource(operation: OperationDone): string {
  const name = operationName(operation);
  return operation.source ? `${name} (${escapeControlChars(operation.source)})` : name;
}

function mayStall({ module, program }: ProcessSpec): boolean {
  return module !== undefined && (module.isEntry === true || program === 'handler');
}

/** The modules that `drain`, the events after the steps, does not restart. */
export function listUnrestarted({ processes }: Scenario, drain: readonly TraceEvent[]): ProcessSpec[] {
  const started = eventsOf(drain, 'process').flatMap(({ name, state }) => (state === 'started' ? name : []));
  return processes.filter((spec) => (mayStall(spec) ? !started.includes(spec.name) : isModulePoller(spec)));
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

export function describeOrdinaryRebalance(name: string): LocalText {
  return {
    en: `The next heartbeat of ${name} fails, but its offset commits are accepted until it rejoins.`,
    ru: `Следующий heartbeat ${name} не проходит, но его коммиты offset принимаются, пока он не вступит в группу заново.`,
  };
}

export const clientRetriesText: LocalText = {
  en: 'The Kafka client sends it again.',
  ru: 'Клиент Kafka повторяет отправку.',
};

export const failedRetriesText: LocalText = {
  en: "The client's retries fail too.",
  ru: 'Ретраи клиента тоже не проходят.',
};

/** Whether a shutdown only runs hooks, because no Kafka client does anything when it closes. */
export function shutsDownOnlyModules(scenario: Scenario): boolean {
  const { processes, actors } = scenario;
  const closesGracefully = [...processes, ...actors].some(
    (spec) => usesAutoCommit(scenario, spec) || 'transactional.id' in spec.producer,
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
