// Searches for a smaller plan that still fails. A run takes many seconds, so several candidates run at once.

import type { StressPlan, StressStep } from './plan.ts';
import { encodeParts, keepSteps, listInputs, measurePlan } from './plan-parts.ts';

export interface ShrinkOptions {
  /** How many candidates run at once. */
  readonly concurrency: number;
  hasTime(): boolean;
  /** Runs the plan. If it fails in the same way, returns it without the faults that did not fire. */
  reproduce(plan: StressPlan): Promise<StressPlan | null>;
}

export async function shrinkPlan(
  start: StressPlan,
  { concurrency, hasTime, reproduce }: ShrinkOptions,
): Promise<StressPlan> {
  // The start plan itself is encoded as null.
  const triedKeys = new Set<string | null>([null]);
  let smallest = start;
  let intersections: StressPlan[] = [];
  while (hasTime()) {
    const batch: StressPlan[] = [];
    for (const candidate of [...intersections, ...listCandidates(smallest)]) {
      const key = encodeParts(candidate, start);
      const isSmaller = measurePlan(candidate) < measurePlan(smallest) && listInputs(candidate).length > 0;
      if (batch.length === concurrency || !isSmaller || triedKeys.has(key)) continue;
      triedKeys.add(key);
      batch.push(candidate);
    }
    if (batch.length === 0) break;
    const failingPlans = (await Promise.all(batch.map(reproduce))).filter((plan) => plan !== null);
    smallest = failingPlans.toSorted((one, other) => measurePlan(one) - measurePlan(other))[0] ?? smallest;
    intersections = failingPlans.length > 1 ? [failingPlans.reduce(intersect)] : [];
  }
  return smallest;
}

/** Lists the largest cuts first. */
function listCandidates(plan: StressPlan): StressPlan[] {
  const usedSteps = [...plan.steps.keys()].filter(
    (position) => plan.steps[position]?.inputs.length || plan.steps[position]?.fault,
  );
  const mapSteps = (change: (step: StressStep, position: number) => Partial<StressStep>): StressPlan => ({
    ...plan,
    steps: plan.steps.map((step, position) => ({ ...step, ...change(step, position) })),
  });
  const windows = [4, 2].flatMap((windowCount) => {
    const size = Math.ceil(usedSteps.length / windowCount);
    // A fault may hit the work of the next step, so the windows of a long plan overlap.
    const length = usedSteps.length > windowCount ? size + 1 : size;
    return Array.from({ length: windowCount }, (_, position) =>
      usedSteps.slice(position * size, position * size + length),
    );
  });
  const withoutFaults = mapSteps(() => ({ fault: null }));
  return [
    { ...withoutFaults, instances: 1 },
    ...windows.map((window) => keepSteps(plan, (position) => window.includes(position))),
    mapSteps(({ inputs }) => ({ inputs: inputs.slice(0, 1) })),
    withoutFaults,
    { ...plan, instances: 1 },
    { ...plan, maxFetchBytes: null },
    ...usedSteps.map((index) => keepSteps(plan, (position) => position !== index)),
    ...usedSteps.map((index) => mapSteps((_, position) => (position === index ? { fault: null } : {}))),
    ...listInputs(plan).map((droppedInput) =>
      mapSteps(({ inputs }) => ({ inputs: inputs.filter((input) => input !== droppedInput) })),
    ),
    mapSteps(() => ({ sending: 'single' })),
  ];
}

/** Makes the cuts of both plans. */
function intersect(one: StressPlan, other: StressPlan): StressPlan {
  return {
    instances: one.instances === other.instances ? one.instances : 1,
    maxFetchBytes: other.maxFetchBytes === null ? null : one.maxFetchBytes,
    steps: one.steps.map((step, position) => {
      const { fault, inputs, sending } = other.steps[position] ?? step;
      return {
        ...step,
        fault: fault && step.fault,
        inputs: step.inputs.filter((input) => inputs.includes(input)),
        sending: sending === step.sending ? sending : 'single',
      };
    }),
  };
}
