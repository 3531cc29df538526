import { type BaseScenario, generateScenarioYaml } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Schedule } from '../../simulator/scenario/generate/schedule.ts';
import type { Description } from './description.ts';

const maxIdLength = 64;
const manualRunSuffix = '-by-hand';

/** Writes a schedule as a YAML scenario. `end` holds the final expectations. Pass `description` for a file to save. */
export function scheduleToYaml(
  base: BaseScenario,
  { steps, without }: Schedule,
  end: Readonly<Record<string, unknown>> = {},
  description?: Description,
): string {
  const { scenario, variant } = base;
  const displayName = variant ?? scenario.id;
  const violated = Array.isArray(end.violates) ? end.violates.join(', ') : '';
  const violatedText = violated || '-';
  const absent = steps.flatMap((step) => ('absent' in step && step.absent) || []);
  const omitted = { ...without, processes: [...(without.processes ?? []), ...absent] };
  const script = { steps, without: omitted, end, ...description, withoutComments: description !== undefined };
  const isManualRun = base.asWritten;
  if (isManualRun) {
    return generateScenarioYaml(base, {
      id: `${scenario.id.slice(0, maxIdLength - manualRunSuffix.length)}${manualRunSuffix}`,
      title: { en: `${scenario.id}, manual run`, ru: `${scenario.id}, ручной прогон` },
      teaches: { en: `Violated: ${violatedText}.`, ru: `Нарушено: ${violatedText}.` },
      ...script,
    });
  }
  return generateScenarioYaml(base, {
    id: `${scenario.id}-${variant ?? 'broken'}`.slice(0, maxIdLength),
    title: { en: `How ${displayName} breaks`, ru: `Как ломается ${displayName}` },
    teaches: { en: `This schedule violates ${violatedText}.`, ru: `Этот прогон нарушает ${violatedText}.` },
    ...script,
  });
}
