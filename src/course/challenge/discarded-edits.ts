import type { ChallengePart } from '../../simulator/scenario/challenge.ts';
import type { PartTexts } from './edited-challenge.ts';

/** Whether replacing the `current` texts would lose something that the student wrote. */
export function discardsEdits(parts: readonly ChallengePart[], current: PartTexts, replacement: PartTexts): boolean {
  return parts.some(({ id, start }) => {
    const text = (current[id] ?? start).trimEnd();
    return text !== start.trimEnd() && text !== replacement[id]?.trimEnd();
  });
}
