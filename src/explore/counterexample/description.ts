import type { LocalText } from '../../common/model/text.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { BaseScenario, ScenarioScript } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';

export type Description = Pick<ScenarioScript, 'title' | 'teaches'>;

const en = {
  manualRun: (id: string) => `${id}, manual run`,
  breaks: (name: string) => `How ${name} breaks`,
  origin: (id: string, branch: string | null) => `Based on ${id}${branch === null ? '' : `, branch ${branch}`}.`,
  variants: 'Variants',
  faults: 'Faults',
  violated: 'Violated',
  fault: (kind: string, operation: string) => `${kind} at ${operation}`,
  step: 'step',
  holds: 'No invariant is violated.',
  unchecked: 'These steps test no invariant.',
};

const ru: typeof en = {
  manualRun: (id) => `${id}, ручной прогон`,
  breaks: (name) => `Как ломается ${name}`,
  origin: (id, branch) => `На основе ${id}${branch === null ? '' : `, ветка ${branch}`}.`,
  variants: 'Варианты',
  faults: 'Сбои',
  violated: 'Нарушено',
  fault: (kind, operation) => `${kind} на ${operation}`,
  step: 'шаг',
  holds: 'Инварианты не нарушены.',
  unchecked: 'Эти шаги не проверяют ни один инвариант.',
};

/** Builds the title and summary of a saved scenario from its run, because the author's texts describe other steps. */
export function describeRun(base: BaseScenario, { processes }: Scenario, { branch, invariants }: Run): Description {
  const { id } = base.scenario;
  const violated = invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
  const isManualRun = base.asWritten;
  const isChecked = invariants.some(({ verdict }) => verdict === 'holds');
  return {
    title: inBothLanguages((words) => {
      const faults = branch.steps.flatMap((step) => describeFaults(step, words));
      const title = isManualRun ? words.manualRun(id) : words.breaks(base.variant ?? id);
      return faults.length === 1 ? `${title} (${faults[0]})` : title;
    }),
    teaches: inBothLanguages((words) => {
      const variants = processes.flatMap(({ name, variant, module }) => (module ? [] : `${variant} (${name})`));
      const faults = branch.steps.flatMap((step, index) =>
        describeFaults(step, words).map((fault) => `${fault} (${words.step} ${index + 1})`),
      );
      const noViolationText = isChecked ? words.holds : words.unchecked;
      return [
        words.origin(id, base.branch),
        ...formatList(words.variants, variants),
        ...formatList(words.faults, faults),
        ...(violated.length > 0 ? formatList(words.violated, violated) : [noViolationText]),
      ].join(' ');
    }),
  };
}

const failureSteps: readonly Step['action'][] = ['crash', 'freeze', 'kill-session', 'recreate-slot'];

function describeFaults(step: Step, words: typeof en): string[] {
  if (failureSteps.includes(step.action) && 'actor' in step) return [`${step.action} ${step.actor}`];
  if (step.action === 'postgres') return step.state === 'down' ? ['postgres down'] : [];
  if (step.action === 'rebalance')
    return [...new Set([...step.without, ...(step.interrupt ?? [])])].map((member) => `rebalance ${member}`);
  return step.faults.map(({ fault, operation, occurrence }) =>
    words.fault(fault.kind, occurrence === 1 ? operation : `${operation} ${occurrence}`),
  );
}

function formatList(label: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`${label}: ${items.join(', ')}.`];
}

function inBothLanguages(write: (words: typeof en) => string): LocalText {
  return { en: write(en), ru: write(ru) };
}
