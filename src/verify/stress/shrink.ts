// Searches for a smaller plan that still fails. A run takes many seconds, so several candidates run at once.

import type { StressPlan, StressStep } from './plan.js';
import { encodeParts, keepSteps, listInputs, measurePlan } from './plan-parts.js';

export interface ShrinkOptions {
  /** How many candidates run at once. */
  readonly width: number;
  hasTime(): boolean;
  /** Runs the plan. If it fails alike, returns it without the faults that did not fire. */
  fails(plan: StressPlan): Promise<StressPlan | null>;
}

export async function shrinkPlan(start: StressPlan, { width, hasTime, fails }: ShrinkOptions): Promise<StressPlan> {
  const tried = new Set<string | null>([null]);
  let smallest = start;
  let combined: StressPlan[] = [];
  while (hasTime()) {
    const batch: StressPlan[] = [];
    for (const candidate of [...combined, ...listCandidates(smallest)]) {
      const key = encodeParts(candidate, start);
      const isSmaller = measurePlan(candidate) < measurePlan(smallest) && listInputs(candidate).length > 0;
      if (batch.length === width || !isSmaller || tried.has(key)) continue;
      tried.add(key);
      batch.push(candidate);
    }
    if (batch.length === 0) break;
    const failing = (await Promise.all(batch.map(fails))).filter((plan) => plan !== null);
    smallest = failing.toSorted((one, other) => measurePlan(one) - measurePlan(other))[0] ?? smallest;
    combined = failing.length > 1 ? [failing.reduce(intersect)] : [];
  }
  return smallest;
}

/** Lists the largest cuts first. */
function listCandidates(plan: StressPlan): StressPlan[] {
  const used = [...plan.steps.keys()].filter((at) => plan.steps[at]?.inputs.length || plan.steps[at]?.fault);
  const mapSteps = (change: (step: StressStep, at: number) => Partial<StressStep>): StressPlan => ({
    ...plan,
    steps: plan.steps.map((step, at) => ({ ...step, ...change(step, at) })),
  });
  const windows = [4, 2].flatMap((count) => {
    const size = Math.ceil(used.length / count);
    // A fault may hit the work of the next step, so the windows of a long plan overlap.
    const length = used.length > count ? size + 1 : size;
    return Array.from({ length: count }, (_, at) => used.slice(at * size, at * size + length));
  });
  const withoutFaults = mapSteps(() => ({ fault: null }));
  return [
    { ...withoutFaults, instances: 1 },
    ...windows.map((window) => keepSteps(plan, (at) => window.includes(at))),
    mapSteps(({ inputs }) => ({ inputs: inputs.slice(0, 1) })),
    withoutFaults,
    { ...plan, instances: 1 },
    { ...plan, maxFetchBytes: null },
    ...used.map((index) => keepSteps(plan, (at) => at !== index)),
    ...used.map((index) => mapSteps((_, at) => (at === index ? { fault: null } : {}))),
    ...listInputs(plan).map((dropped) =>
      mapSteps(({ inputs }) => ({ inputs: inputs.filter((input) => input !== dropped) })),
    ),
    mapSteps(() => ({ sending: 'single' })),
  ];
}

/** Makes the cuts of both plans. */
function intersect(one: StressPlan, other: StressPlan): StressPlan {
  return {
    instances: one.instances === other.instances ? one.instances : 1,
    maxFetchBytes: other.maxFetchBytes === null ? null : one.maxFetchBytes,
    steps: one.steps.map((step, at) => {
      const { fault, inputs, sending } = other.steps[at] ?? step;
      return {
        ...step,
        fault: fault && step.fault,
        inputs: step.inputs.filter((input) => inputs.includes(input)),
        sending: sending === step.sending ? sending : 'single',
      };
    }),
  };
}
