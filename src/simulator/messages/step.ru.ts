import { afterColon } from '../../common/messages/after-colon.ru.ts';
import { skipped } from './skipped.ru.ts';
import type * as en from './step.en.ts';

/** Messages shared by steps. Each step type defines its own heading in `src/simulator/scenario/steps`. */
export const step = {
  drain: 'все процессы доделывают работу, перезапускаются и разбирают остаток',
  drainOthers: 'остальные процессы доделывают работу, перезапускаются и разбирают остаток',
  stayStopped: (names) =>
    `${names.join(', ')} ${names.length === 1 ? 'остаётся выключенным' : 'остаются выключенными'}`,
  nothingToDrain: 'шаги закончились',
  arrivals: 'доходят застрявшие запросы и ответы',
  skipped,
  ofStep: (step, text) => `шаг ${step}: ${afterColon(text)}`,
  ofSteps: (steps, text) => `шаги ${steps.join(', ')}: ${afterColon(text)}`,
  position: (place, offset, cause, reset) => {
    const reasons = {
      committed: 'последний закоммиченный',
      reset: `подходящего offset нет, auto.offset.reset=${reset}`,
      seek: 'seek',
      skipped: 'до него читать нечего',
      truncated: 'у нового лидера лог короче',
    };
    return `продолжит с offset ${offset}${place} (${reasons[cause]})`;
  },
  clock: (iso) => `на часах ${iso}`,
} satisfies typeof en.step;
