// The orders of a stress run's inputs that get control runs.

import { areRelated, type StressInput, shareOrderingKey } from './input-source.ts';

/** Each order costs a control run. Three independent inputs have six. */
const maxOrders = 6;

/** Returns every distinct order that keeps the records of a key in sequence, or null if there are too many. */
export function listAllOrders(inputs: readonly StressInput[]): StressInput[][] | null {
  if (inputs.length === 0) return [[]];
  const orders: StressInput[][] = [];
  const heads = new Set<string>();
  for (const [headIndex, head] of inputs.entries()) {
    const content = JSON.stringify(head.content);
    if (heads.has(content) || inputs.slice(0, headIndex).some((earlier) => shareOrderingKey(earlier, head))) continue;
    heads.add(content);
    const tails = listAllOrders(inputs.toSpliced(headIndex, 1));
    if (!tails || orders.length + tails.length > maxOrders) return null;
    orders.push(...tails.map((tail) => [head, ...tail]));
  }
  return orders;
}

/** Returns two opposite orders that group the copies of each input. They reveal a limit or a last writer. */
export function listExtremeOrders(inputs: readonly StressInput[]): StressInput[][] {
  const grouped = inputs.toSorted((one, other) => one.source - other.source || one.round - other.round);
  return [grouped, grouped.toReversed()].map((wantedOrder) => closestOrder(wantedOrder, inputs, areRelated));
}

/** Follows `wantedOrder` as far as possible, while the pairs that `mustKeepOrder` accepts stay in `sentOrder`. */
export function closestOrder(
  wantedOrder: readonly StressInput[],
  sentOrder: readonly StressInput[],
  mustKeepOrder: (one: StressInput, other: StressInput) => boolean,
): StressInput[] {
  const order = new Set<StressInput>();
  const add = (input: StressInput) => {
    for (const earlier of sentOrder.slice(0, sentOrder.indexOf(input)))
      if (!order.has(earlier) && mustKeepOrder(earlier, input)) add(earlier);
    order.add(input);
  };
  for (const input of wantedOrder) add(input);
  return [...order];
}
