// Encodes which parts of a seed's plan a smaller plan keeps, so that an id can replay it. A smaller plan has the same
// number of steps, some of which may be empty.

import type { StressPlan } from './plan.ts';

const bitsPerDigit = 5;
const radix = 2 ** bitsPerDigit;
/** In the size of a plan, a fault counts as this many inputs. */
const faultWeight = 2;

/** Returns null if `plan` is the whole plan. */
export function encodeParts(plan: StressPlan, fullPlan: StressPlan): string | null {
  const bits = [
    plan.instances === fullPlan.instances,
    plan.maxFetchBytes === fullPlan.maxFetchBytes,
    ...fullPlan.steps.flatMap((step, index) => {
      const keptStep = plan.steps[index];
      return [
        keptStep?.fault === step.fault,
        keptStep?.sending === step.sending,
        ...step.inputs.map((input) => keptStep?.inputs.includes(input) ?? false),
      ];
    }),
  ];
  if (bits.every(Boolean)) return null;
  // The first flag becomes the lowest bit.
  return bits.reduceRight((number, bit) => 2n * number + BigInt(bit), 0n).toString(radix);
}

export function decodeParts(parts: string | null, fullPlan: StressPlan): StressPlan {
  if (parts === null) return fullPlan;
  let unreadBits = [...parts].reduce(
    (number, digit) => number * BigInt(radix) + BigInt(Number.parseInt(digit, radix)),
    0n,
  );
  const readNextBit = () => {
    const bit = unreadBits % 2n === 1n;
    unreadBits /= 2n;
    return bit;
  };
  return {
    instances: readNextBit() ? fullPlan.instances : 1,
    maxFetchBytes: readNextBit() ? fullPlan.maxFetchBytes : null,
    steps: fullPlan.steps.map((step) => ({
      fault: readNextBit() ? step.fault : null,
      sending: readNextBit() ? step.sending : 'single',
      inputs: step.inputs.filter(readNextBit),
      pause: step.pause,
    })),
  };
}

/** Empties the steps for which `shouldKeep` returns false. */
export function keepSteps(plan: StressPlan, shouldKeep: (index: number) => boolean): StressPlan {
  const steps = plan.steps.map((step, index) =>
    shouldKeep(index) ? step : { ...step, fault: null, inputs: [], sending: 'single' as const },
  );
  return { ...plan, steps };
}

export const listInputs = ({ steps }: StressPlan) => steps.flatMap(({ inputs }) => inputs);

/** Counts the inputs, the faults and the variations of the environment. */
export function measurePlan({ instances, maxFetchBytes, steps }: StressPlan): number {
  let size = instances + (maxFetchBytes === null ? 0 : 1);
  for (const { fault, inputs, sending } of steps) {
    size += inputs.length;
    if (fault !== null) size += faultWeight;
    if (sending === 'transaction') size += 1;
  }
  return size;
}
