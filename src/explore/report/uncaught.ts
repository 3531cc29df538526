// Reports the uncaught errors that crashed a module during a search.

import { describeUncaught, listUncaughtErrors } from '../../common/model/program-module.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { UncaughtExample } from '../counterexample/failed-module.ts';
import type { CheckedExploration } from './checked.ts';

export interface ReportedUncaught extends UncaughtExample {
  /** The command that replays the schedule. */
  readonly replay?: string;
}

export const uncaughtTitle: LocalText = { en: 'Uncaught error', ru: 'Необработанная ошибка' };

export const uncaughtVerdict: LocalText = {
  en: 'An uncaught error crashes a module. The search restarted it and went on. The tables below show only the invariants.',
  ru: 'Модуль падает из-за необработанной ошибки. Перебор продолжился после его перезапуска. Таблицы ниже учитывают только инварианты.',
};

const faultsBeforeLabel: LocalText = { en: 'Faults before that:', ru: 'Сбои перед этим:' };

export function hasUncaughtError({ scenario, checklist }: CheckedExploration): boolean {
  return (checklist?.ordinaryErrors ?? listUncaughtErrors(scenario.processes)).length > 0;
}

export function withReplays(
  examples: readonly UncaughtExample[],
  toReplay: (token: string) => string,
): ReportedUncaught[] {
  return examples.map((example) => ({
    ...example,
    ...(example.schedule && { replay: toReplay(example.schedule.token) }),
  }));
}

export function uncaughtTexts({ error, schedule }: UncaughtExample, language: Language): string[] {
  return [...describeUncaught(error, language), ...describeEarlierFaults(schedule?.faults ?? [], language)];
}

export function describeEarlierFaults(faults: readonly string[], language: Language): string[] {
  return faults.length > 0 ? [`${faultsBeforeLabel[language]} ${faults.join(', ')}.`] : [];
}
