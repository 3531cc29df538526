// A search with a fault or a pause stays small because it gets one input. These functions choose those inputs.

import { limits } from '../../common/base/limits.ts';
import type { LocalText } from '../../common/model/text.ts';
import { listIdentityFields } from './identity.ts';
import { fieldsOf, type Input, type Workload } from './inputs.ts';

export interface Sample {
  readonly input: Input;
  /** The earlier inputs that it may depend on, as a cancellation does on its order, and then the input itself. */
  readonly inputs: readonly Input[];
}

export function findDestination(input: Input): string {
  return 'request' in input ? input.actor : input.record.topic;
}

/** Inputs of one kind go to the same place, and differ only in their identity and their numbers. */
export function describeKind(workload: Workload, input: Input): string {
  const identityFields = listIdentityFields(workload, input);
  const fields = Object.entries(fieldsOf(input)).filter(([name]) => !identityFields.includes(name));
  return `${findDestination(input)} ${JSON.stringify(fields).replace(/\d+/g, '0')}`;
}

function listKinds(workload: Workload): Input[] {
  const firstByKind = new Map<string, Input>();
  for (const input of workload.inputs) {
    const kind = describeKind(workload, input);
    if (!firstByKind.has(kind)) firstByKind.set(kind, input);
  }
  return [...firstByKind.values()];
}

function sharesValue(one: Input, other: Input): boolean {
  const otherValues = Object.values(fieldsOf(other));
  return Object.values(fieldsOf(one)).some((value) => otherValues.includes(value));
}

/** One sample for each kind of input. */
export function listSamples(workload: Workload): Sample[] {
  const kinds = listKinds(workload).slice(0, limits.conditions.inputs);
  return kinds.map((input, index) => ({
    input,
    inputs: [...kinds.slice(0, index).filter((earlier) => sharesValue(earlier, input)), input],
  }));
}

/** The inputs that get searches of their own: one of each kind, and then others, in the order of the scenario. */
export function selectInputs(workload: Workload): Input[] {
  const selected = [...new Set([...listKinds(workload), ...workload.inputs])].slice(0, limits.conditions.inputs);
  return workload.inputs.filter((input) => selected.includes(input));
}

export function noteInputLimit({ inputs }: Workload): LocalText[] {
  const { inputs: count } = limits.conditions;
  const note = {
    en: `At most ${count} of the ${inputs.length} inputs got searches of their own.`,
    ru: `Отдельный поиск выполнен не для всех запросов и записей: не более ${count} из ${inputs.length}.`,
  };
  return inputs.length > count ? [note] : [];
}
