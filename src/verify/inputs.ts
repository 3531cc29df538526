// How the inputs of a service relate to each other.

import { murmur2Partition } from '../servers/kafka/producer/murmur2.js';
import { leavesOfValue } from './judge/entries.js';
import { isBlank } from './judge/given.js';
import { bytesOfContent } from './service-file/bytes.js';
import type { HttpInput, Input, RunInput, SendInput, Service } from './service-file/service.js';

export function mayRepeat(input: Input): boolean {
  return input.kind === 'send' || input.idempotent;
}

/** Equal for the records of one topic, for requests with one method and path, and for commands that differ only in digits. */
export function kindOf(input: Input | undefined): string {
  if (input?.kind === 'run') return JSON.stringify([input.run.replace(/\d+/g, '')]);
  const pathOf = (path: string) => path.replace(/\$\{[^}]*\}|\d+/g, '');
  return JSON.stringify(input?.kind === 'http' ? [input.to, input.method, pathOf(input.path)] : input?.topic);
}

/** A request or a command, whose sender waits for a reply. */
export function isRequest(input: Input | undefined): input is HttpInput | RunInput {
  return input !== undefined && input.kind !== 'send';
}

/** The processes that must listen before the input can come. */
export function receiversOf({ input }: Service): string[] {
  return [...new Set(input.flatMap((each) => (isRequest(each) ? each.to : [])))];
}

/** A key with a saved value goes by its template, because the value may differ from run to run. */
export function partitionOf({ partition, key, binary }: SendInput, partitions: number): number {
  return partition ?? (key === null ? 0 : murmur2Partition(bytesOfContent(key, binary?.includes('key')), partitions));
}

/** Whether both are records of one partition, whose order Kafka keeps. */
export function sharePartition({ input, topics }: Service, one: number, other: number): boolean {
  const [first, second] = [input[one], input[other]];
  if (first?.kind !== 'send' || second?.kind !== 'send' || first.topic !== second.topic) return false;
  const partitions = topics.find(({ name }) => name === first.topic)?.partitions ?? 1;
  return partitionOf(first, partitions) === partitionOf(second, partitions);
}

/** Whether the later of the two cannot overtake the earlier: they share a partition, or it uses the other's reply. */
export function keepOrder(service: Service, one: number, other: number): boolean {
  const [earlier, later] = [service.input[Math.min(one, other)], service.input[Math.max(one, other)]];
  const usesReply = isRequest(earlier) && earlier.saves?.some(({ name }) => later?.uses?.includes(name));
  return usesReply === true || sharePartition(service, one, other);
}

/** All orders of the inputs in which none overtakes one that it must follow. The given one comes first. */
export function ordersOf(service: Service, inputs: readonly number[]): number[][] {
  if (inputs.length === 0) return [[]];
  return inputs.flatMap((head, at) =>
    inputs.slice(0, at).some((earlier) => keepOrder(service, earlier, head))
      ? []
      : ordersOf(service, inputs.toSpliced(at, 1)).map((rest) => [head, ...rest]),
  );
}

export function valuesOf(input: Input | undefined): string[] {
  const content = input?.kind === 'http' ? input.body : input?.kind === 'send' ? input.value : null;
  return leavesOfValue('', content).flatMap(({ text }) => (text === null || isBlank(text) ? [] : text));
}

/** The values in the body of an input that no other input has. */
export function ownValuesOf({ input }: Service, index: number): string[] {
  const others = new Set(input.toSpliced(index, 1).flatMap(valuesOf));
  return valuesOf(input[index]).filter((value) => !others.has(value));
}
