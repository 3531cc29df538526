// Replaces a step with `times`, or one that produces a list, with several plain steps.

import { isSeq, type Node, Pair } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { selectModifiers } from '../../../common/model/names.ts';
import { type NodePair, pairsOf, valueNode } from '../../../common/yaml/reader.ts';
import { unsignedInteger } from '../../../common/yaml/rules.ts';
import { childOf, newList, newMap, textOf } from './nodes.ts';
import type { ExpansionBudget } from './steps.ts';

/** Without these, a later repeat would not send what the first one does. */
const actionModifiers = ['params', 'each', 'unless'];

export function isRepeated(step: Node): boolean {
  return readTimes(step) !== null || pairsOf(step).some((pair) => listRecords(pair) !== null);
}

/** Expands a list of steps. An invalid `times` or an empty list stays, for the grammar to report. */
export function expandRepeats(list: Node, budget: ExpansionBudget): Node {
  if (!isSeq(list)) return list;
  const steps = (list.items as Node[]).flatMap((step) => (isRepeated(step) ? repeatStep(step, budget) : [step]));
  return newList(steps, list);
}

function repeatStep(step: Node, budget: ExpansionBudget): Node[] {
  const times = readTimes(step);
  if (!budget.spend(step, step, times ?? 1)) return [];
  const modifiers = listModifiers(step);
  const pairs = pairsOf(step).filter(({ key }) => times === null || textOf(key) !== 'times');
  const sender = pairs.find((pair) => listRecords(pair) !== null);
  const round = sender ? splitRecords(sender) : [undefined];
  const sends = Array.from({ length: times ?? 1 }, () => round).flat();
  if (sender && !budget.spend(sender.key, step, sends.length)) return [];
  return sends.map((send, index) => {
    const kept = pairs.filter(({ key }) => {
      const name = textOf(key);
      if (!modifiers.includes(name) || actionModifiers.includes(name)) return true;
      return index === (name === 'expect' ? sends.length - 1 : 0);
    });
    return newMap(
      kept.map((pair) => (pair === sender && send ? send : pair)),
      step,
    );
  });
}

function listModifiers(step: Node): string[] {
  return selectModifiers(pairsOf(step).map(({ key }) => textOf(key)));
}

function readTimes(step: Node): number | null {
  const text = textOf(childOf(step, 'times'));
  const times = unsignedInteger.test(text) ? Number(text) : 0;
  return times >= 1 && times <= limits.repeats && listModifiers(step).includes('times') ? times : null;
}

/** The records of `actor: { produce: [...] }`; null for any other pair. */
function listRecords(pair: NodePair): Node[] | null {
  const [operation, ...others] = pairsOf(valueNode(pair));
  const isProduce = others.length === 0 && textOf(operation?.key) === 'produce' && textOf(pair.key) !== 'fault';
  const records = isProduce && isSeq(operation?.value) ? (operation.value.items as Node[]) : [];
  return records.length > 0 && !records.some(isSeq) ? records : null;
}

function splitRecords(sender: NodePair): NodePair[] {
  const [operation] = pairsOf(valueNode(sender));
  return (listRecords(sender) ?? []).map(
    (record) => new Pair(sender.key, newMap([new Pair(operation?.key as Node, record)], record)),
  );
}
