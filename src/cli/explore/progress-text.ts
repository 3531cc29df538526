import type { Language } from '../../common/model/text.ts';
import type { Progress } from '../../explore/exploration.ts';
import type { SubtestProgress } from '../../explore/explore-conditions.ts';
import type { Budget } from '../../explore/explore-defaults.ts';
import { exploreWordings } from '../../explore/messages/explore-wordings.ts';
import { formatCount } from '../../explore/report/summary.ts';

export function progressText(progress: Progress, milliseconds: number, budget: Budget, lang: Language): string {
  const { executedSchedules: executedCount, states, foundViolation, queued } = progress;
  const texts = exploreWordings[lang].exploration;
  const format = (count: number) => formatCount(Math.round(count), lang);
  const executed = format(executedCount) + ('schedules' in budget ? `/${format(budget.schedules)}` : '');
  // Only the stateless search has a queue of schedules.
  const isStateless = queued !== undefined;
  if (!isStateless) {
    const statesPerSecond = (states / Math.max(1, milliseconds)) * 1000;
    return withDepth(texts.progress(executed, format(states), format(statesPerSecond), foundViolation), progress, lang);
  }
  const text = texts.stateless.progress(executed, queued === null ? null : format(queued), foundViolation);
  if ('schedules' in budget) return text;
  return `${texts.stateless.seconds(Math.floor(milliseconds / 1000), Math.ceil(budget.milliseconds / 1000))}, ${text}`;
}

export function subtestProgressText(
  { condition, number, count }: SubtestProgress,
  progress: Progress,
  lang: Language,
): string {
  const { executedSchedules } = progress;
  const texts = exploreWordings[lang].exploration.conditions;
  const schedules = executedSchedules > 0 ? formatCount(executedSchedules, lang) : null;
  return withDepth(texts.progress(condition, number, count, schedules), progress, lang);
}

function withDepth(text: string, { depth }: Progress, lang: Language): string {
  return depth === undefined ? text : exploreWordings[lang].exploration.depth.progress(text, depth);
}
