// How the inputs of a service relate to each other.

import { murmur2Partition } from '../../servers/kafka/producer/murmur2.ts';
import { flattenValue, isData, type Leaf } from '../compare/entries.ts';
import { isTrivialValue } from '../compare/known-values.ts';
import { contentToBytes } from '../service-file/bytes.ts';
import type { HttpInput, Input, RunInput, SendInput, Service } from '../service-file/service.ts';

export function mayRepeat(input: Input): boolean {
  return input.kind === 'send' || input.idempotent;
}

const templateOrNumber = /\$\{[^}]*\}|\d+/g;

/**
 * Returns a key shared by similar inputs: records for the same topic, requests with the same method and path, or
 * commands that differ only in digits.
 */
export function inputKindKey(input: Input | undefined): string {
  if (input?.kind === 'run') return JSON.stringify([input.run.replace(/\d+/g, '')]);
  const normalizePath = (path: string) => path.replace(templateOrNumber, '');
  return JSON.stringify(input?.kind === 'http' ? [input.to, input.method, normalizePath(input.path)] : input?.topic);
}

/** Whether the input is an HTTP request or a command, so that its sender waits for a reply. */
export function isRequest(input: Input | undefined): input is HttpInput | RunInput {
  return input !== undefined && input.kind !== 'send';
}

/** Returns the processes that must be listening before the input can be sent. */
export function requestTargets({ input }: Service): string[] {
  return [...new Set(input.flatMap((item) => (isRequest(item) ? item.to : [])))];
}

/**
 * Returns the record's partition. If the key contains a saved value, its template is hashed instead, because the value
 * may differ between runs.
 */
export function choosePartition({ partition, key, binary }: SendInput, partitions: number): number {
  const hashKey = () => (key === null ? 0 : murmur2Partition(contentToBytes(key, binary?.includes('key')), partitions));
  return partition ?? hashKey();
}

/** Whether both inputs are records in the same partition, so that Kafka preserves their order. */
export function sharePartition({ input, topics }: Service, one: number, other: number): boolean {
  const first = input[one];
  const second = input[other];
  if (first?.kind !== 'send' || second?.kind !== 'send' || first.topic !== second.topic) return false;
  const partitions = topics.find(({ name }) => name === first.topic)?.partitions ?? 1;
  return choosePartition(first, partitions) === choosePartition(second, partitions);
}

/** Whether the service gets several records, all in the same partition, so that only one instance can read them. */
export function usesOnePartition(service: Service): boolean {
  const [first, ...others] = service.input.flatMap(({ kind }, index) => (kind === 'send' ? index : []));
  return first !== undefined && others.length > 0 && others.every((other) => sharePartition(service, first, other));
}

/** Whether two inputs cannot be reordered: they share a partition, or the later one uses the earlier one's reply. */
export function mustKeepOrder(service: Service, one: number, other: number): boolean {
  const earlier = service.input[Math.min(one, other)];
  const later = service.input[Math.max(one, other)];
  const usesReply = isRequest(earlier) && earlier.saves?.some(({ name }) => later?.savedValueNames?.includes(name));
  return usesReply === true || sharePartition(service, one, other);
}

/** Returns all permutations of the inputs that respect `mustKeepOrder`, starting with the original order. */
export function validOrders(service: Service, inputs: readonly number[]): number[][] {
  if (inputs.length === 0) return [[]];
  return inputs.flatMap((head, headIndex) =>
    inputs.slice(0, headIndex).some((earlier) => mustKeepOrder(service, earlier, head))
      ? []
      : validOrders(service, inputs.toSpliced(headIndex, 1)).map((rest) => [head, ...rest]),
  );
}

export const inputLeaves = (input: Input | undefined): Leaf[] => flattenValue('', inputContent(input)).filter(isData);

export function inputValues(input: Input | undefined): string[] {
  return inputLeaves(input).flatMap(({ text }) => (text === null || isTrivialValue(text) ? [] : text));
}

function inputContent(input: Input | undefined) {
  if (input?.kind === 'http') return input.body;
  return input?.kind === 'send' ? (input.decoded?.value ?? input.value) : null;
}

/** Returns the values that occur only in this input's body. */
export function uniqueInputValues({ input }: Service, index: number): string[] {
  const otherInputValues = new Set(input.toSpliced(index, 1).flatMap(inputValues));
  return inputValues(input[index]).filter((value) => !otherInputValues.has(value));
}

const inputCountsByService = new WeakMap<Service, ReadonlyMap<string, readonly unknown[]>>();

/** Whether exactly one input has this value. */
export function identifiesInput(service: Service, value: string): boolean {
  const listValues = (input: Input) => [...new Set(inputValues(input))];
  const counts = inputCountsByService.get(service) ?? Map.groupBy(service.input.flatMap(listValues), (text) => text);
  inputCountsByService.set(service, counts);
  return counts.get(value)?.length === 1;
}

/** Whether the texts, which may be JSON, contain a value that only this input has. A number could be a coincidence. */
export function carriesInput(texts: readonly (string | null)[], service: Service, index: number): boolean {
  const uniqueValues = uniqueInputValues(service, index);
  const words = uniqueValues.filter((value) => Number.isNaN(Number(value)));
  const values = words.length > 0 ? words : uniqueValues;
  return texts.some((candidate) =>
    flattenValue('', candidate).some(({ text }) => text !== null && values.includes(text)),
  );
}

/** Returns the indexes of the first `count` inputs. */
export const firstInputs = (count: number): number[] => [...Array(count).keys()];
