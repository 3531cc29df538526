// How the inputs of a service relate to each other.

import { partitionOfKey } from '../servers/kafka/producer/partitioner.js';
import { leavesOfText } from './judge/entries.js';
import { isBlank } from './judge/given.js';
import type { Input, SendInput, Service } from './service-file/service.js';

export function mayRepeat(input: Input): boolean {
  return input.kind === 'send' || input.idempotent;
}

/** Equal for the records of one topic, and for requests with one method and path. */
export function kindOf(input: Input | undefined): string {
  return JSON.stringify(
    input?.kind === 'http' ? [input.to, input.method, input.path.replace(/\d+/g, '')] : input?.topic,
  );
}

export function partitionOf({ partition, key }: SendInput, partitions: number): number {
  return partition ?? (key === null ? 0 : (partitionOfKey('murmur2', key, partitions) ?? 0));
}

/** Whether both are records of one partition, whose order Kafka keeps. */
export function sharePartition({ input, topics }: Service, one: number, other: number): boolean {
  const [first, second] = [input[one], input[other]];
  if (first?.kind !== 'send' || second?.kind !== 'send' || first.topic !== second.topic) return false;
  const partitions = topics.find(({ name }) => name === first.topic)?.partitions ?? 1;
  return partitionOf(first, partitions) === partitionOf(second, partitions);
}

/** All orders of the inputs that keep the order of each partition. The given one comes first. */
export function ordersOf(service: Service, inputs: readonly number[]): number[][] {
  if (inputs.length === 0) return [[]];
  return inputs.flatMap((head, at) =>
    inputs.slice(0, at).some((earlier) => sharePartition(service, earlier, head))
      ? []
      : ordersOf(service, inputs.toSpliced(at, 1)).map((rest) => [head, ...rest]),
  );
}

export function valuesOf(input: Input | undefined): string[] {
  const content = input?.kind === 'http' ? input.body : (input?.value ?? null);
  return leavesOfText('', content).flatMap(({ text }) => (text === null || isBlank(text) ? [] : text));
}

/** The values in the body of an input that no other input has. */
export function ownValuesOf({ input }: Service, index: number): string[] {
  const others = new Set(input.toSpliced(index, 1).flatMap(valuesOf));
  return valuesOf(input[index]).filter((value) => !others.has(value));
}
