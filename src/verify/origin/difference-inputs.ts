// Relates a difference to the inputs whose values it contains.

import type { Difference } from '../compare/difference.ts';
import { flattenValue } from '../compare/entries.ts';
import { carriesInput, inputValues } from '../model/inputs.ts';
import type { Service } from '../service-file/service.ts';

const itemTexts = ({ item }: Difference) => item.map(([, text]) => text);

/** Returns the inputs that have a value of their own in the differing row, event or call. */
export function findCarriedInputs(difference: Difference, service: Service): number[] {
  return [...service.input.keys()].filter((input) => carriesInput(itemTexts(difference), service, input));
}

/** Whether a whole row is missing or extra, and holds no text from an input. A number could be a coincidence. */
export function isRowWithoutInputData(difference: Difference, service: Service): boolean {
  if (difference.sink.kind !== 'table' || difference.kind === 'changed') return false;
  const inputTexts = new Set(service.input.flatMap(inputValues).filter((value) => Number.isNaN(Number(value))));
  const leaves = itemTexts(difference).flatMap((text) => flattenValue('', text));
  return !leaves.some(({ text }) => text !== null && inputTexts.has(text));
}
