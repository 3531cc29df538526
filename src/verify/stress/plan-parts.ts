// Encodes which parts of a seed's plan a smaller plan keeps, so that an id can replay it. A smaller plan has the same
// number of steps, some of which may be empty.

import type { StressPlan } from './plan.js';

const bitsPerDigit = 5;
const radix = 2 ** bitsPerDigit;

/** Returns null if `plan` is the whole plan. */
export function encodeParts(plan: StressPlan, whole: StressPlan): string | null {
  const bits = [
    plan.instances === whole.instances,
    plan.maxFetchBytes === whole.maxFetchBytes,
    ...whole.steps.flatMap((step, at) => {
      const kept = plan.steps[at];
      return [
        kept?.fault === step.fault,
        kept?.sending === step.sending,
        ...step.inputs.map((input) => kept?.inputs.includes(input) ?? false),
      ];
    }),
  ];
  if (bits.every(Boolean)) return null;
  return bits.reduceRight((number, bit) => 2n * number + BigInt(bit), 0n).toString(radix);
}

export function decodeParts(parts: string | null, whole: StressPlan): StressPlan {
  if (parts === null) return whole;
  let rest = [...parts].reduce((number, digit) => number * BigInt(radix) + BigInt(Number.parseInt(digit, radix)), 0n);
  const isKept = () => {
    const bit = rest % 2n === 1n;
    rest /= 2n;
    return bit;
  };
  return {
    instances: isKept() ? whole.instances : 1,
    maxFetchBytes: isKept() ? whole.maxFetchBytes : null,
    steps: whole.steps.map((step) => ({
      fault: isKept() ? step.fault : null,
      sending: isKept() ? step.sending : 'single',
      inputs: step.inputs.filter(isKept),
      pause: step.pause,
    })),
  };
}

/** Empties the steps for which `keeps` returns false. */
export function keepSteps(plan: StressPlan, keeps: (index: number) => boolean): StressPlan {
  const steps = plan.steps.map((step, at) =>
    keeps(at) ? step : { ...step, fault: null, inputs: [], sending: 'single' as const },
  );
  return { ...plan, steps };
}

export const listInputs = ({ steps }: StressPlan) => steps.flatMap(({ inputs }) => inputs);

/** Counts the inputs, the faults and the variations of the environment. */
export function measurePlan({ instances, maxFetchBytes, steps }: StressPlan): number {
  const sizes = steps.map(
    ({ fault, inputs, sending }) => inputs.length + 2 * Number(fault !== null) + Number(sending === 'transaction'),
  );
  return sizes.reduce((sum, size) => sum + size, instances + Number(maxFetchBytes !== null));
}
