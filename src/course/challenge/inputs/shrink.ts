// Reduces a failing sequence to the inputs that the failure needs. Every candidate still follows the declaration.

import { limits } from '../../../common/base/limits.ts';
import type { InputKind } from '../../../simulator/scenario/challenge-inputs.ts';
import { chooseIdPrefix } from './ids.ts';
import type { GeneratedInput, Sequence } from './sequences.ts';

type FailureTest = (sequence: Sequence) => Promise<boolean>;

/** Returns the last sequence for which `fails` was true, or the original. */
export async function shrinkSequence(
  failing: Sequence,
  kinds: readonly InputKind[],
  fails: FailureTest,
): Promise<Sequence> {
  const shortest = await findShortestPart(await removeChunks(failing, fails), fails);
  return simplifyIds(shortest, kinds, fails);
}

/** Removes the inputs whose parent is gone, or now arrives too late. */
function withoutOrphans(sequence: Sequence): Sequence {
  const kept = sequence.filter(({ input: { kind, parent } }, index) => {
    const candidates = kind.parent?.mayOvertake ? sequence : sequence.slice(0, index);
    return !parent || candidates.some(({ input }) => input === parent);
  });
  return kept.length === sequence.length ? kept : withoutOrphans(kept);
}

/** Delta debugging: removes halves, then quarters, and so on, until no single delivery can go. */
async function removeChunks(failing: Sequence, fails: FailureTest): Promise<Sequence> {
  let sequence = failing;
  let size = sequence.length;
  for (;;) {
    size = Math.ceil(Math.min(size, sequence.length) / 2);
    const lengthBefore = sequence.length;
    for (let end = sequence.length; end > 0; end = Math.min(end - size, sequence.length)) {
      const candidate = withoutOrphans([...sequence.slice(0, Math.max(0, end - size)), ...sequence.slice(end)]);
      if (candidate.length > 0 && (await fails(candidate))) sequence = candidate;
    }
    if (size === 1 && sequence.length === lengthBefore) return sequence;
  }
}

/** One input can hide the effect of another, so that a sequence fails again only without both. */
async function findShortestPart(sequence: Sequence, fails: FailureTest): Promise<Sequence> {
  if (sequence.length > limits.inputs.exhaustiveShrink) return sequence;
  const parts = sequence.reduce<Sequence[]>(
    (shorter, next) => shorter.flatMap((part) => [part, [...part, next]]),
    [[]],
  );
  const candidates = parts
    .filter((part) => part.length > 0 && part.length < sequence.length && withoutOrphans(part).length === part.length)
    .sort((one, other) => one.length - other.length);
  for (const candidate of candidates) if (await fails(candidate)) return candidate;
  return sequence;
}

/** An unusual id stays only if the failure depends on it. */
async function simplifyIds(failing: Sequence, kinds: readonly InputKind[], fails: FailureTest): Promise<Sequence> {
  let sequence = failing;
  const listInputs = () => [...new Set(sequence.map(({ input }) => input))];
  for (const [index, { kind }] of listInputs().entries())
    for (const field of kind.ids) {
      const prefix = chooseIdPrefix(field, kinds);
      const takenIds = listInputs().map(({ ownValues }, other) => other !== index && ownValues.get(field));
      // The number 1 is in many generated ids, so it could be what confuses the code.
      let number = 2;
      while (takenIds.includes(`${prefix}-${number}`)) number++;
      const candidate = withId(sequence, listInputs()[index], field, `${prefix}-${number}`);
      if (await fails(candidate)) sequence = candidate;
    }
  return sequence;
}

function withId(sequence: Sequence, changed: GeneratedInput | undefined, field: string, id: string): Sequence {
  const copies = new Map<GeneratedInput, GeneratedInput>();
  const copy = (input: GeneratedInput): GeneratedInput => {
    const { kind, parent } = input;
    const ownValues = input === changed ? new Map(input.ownValues).set(field, id) : input.ownValues;
    const result = copies.get(input) ?? { kind, parent: parent && copy(parent), ownValues };
    copies.set(input, result);
    return result;
  };
  return sequence.map(({ input, batch }) => ({ input: copy(input), batch }));
}
