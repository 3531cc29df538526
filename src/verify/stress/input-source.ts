import type { Baseline } from '../baseline/baseline.ts';
import { flattenValue } from '../compare/entries.ts';
import { choosePartition } from '../model/inputs.ts';
import { rowTexts } from '../model/side-effect.ts';
import { type CopyableInput, inferIds, listValues, numericIdStep, replaceIds } from '../plan/input-ids.ts';
import { createCopy, repeatCount } from '../service-file/counter.ts';
import { findRecordMismatch } from '../service-file/link-schemas.ts';

/** No schedule has more rounds. */
const lateRound = 1000;

/** One input of a stress schedule. */
export interface StressInput {
  /** The index of the input in the service file. */
  readonly source: number;
  /** The number of the copy, or 0 for the input as it is. */
  readonly round: number;
  readonly content: CopyableInput;
  /** The values that only this input has, and that the service stores. They show which commits belong to it. */
  readonly markers: readonly string[];
  /** The ids that it shares with other inputs of its round, such as the order that it creates or pays. */
  readonly sharedIds: readonly string[];
  /** The topic, partition and key of a record, within which a consumer must keep the order. Null without a key. */
  readonly orderingKey: string | null;
}

export const inputKey = ({ source, round }: StressInput): string => `${source}.${round}`;

/** Makes the inputs of stress schedules: from `repeat` if the service file has one, and otherwise with inferred ids. */
export class InputSource {
  private readonly baseline: Baseline;
  /** The inputs that are sent once, before the faults, such as a login. */
  readonly prelude: readonly number[];
  /** The inputs that are copied. */
  readonly sources: readonly number[];
  /** How many rounds of copies can be made. */
  readonly maxRounds: number;
  readonly #ids: ReadonlySet<string>;

  constructor(baseline: Baseline) {
    this.baseline = baseline;
    const { input } = baseline.resources.service;
    const indexes = [...input.keys()];
    const repeatedInputs = indexes.filter((index) => repeatCount(input[index]) > 0);
    const lastPreludeInput = input.findLastIndex(
      (original) => original.kind === 'run' || (original.kind === 'http' && original.saves),
    );
    const start = repeatedInputs[0] ?? lastPreludeInput + 1;
    this.prelude = indexes.slice(0, start);
    this.sources = repeatedInputs.length > 0 ? repeatedInputs : indexes.slice(start);
    this.maxRounds = Math.min(...repeatedInputs.map((index) => repeatCount(input[index])));
    const ids = this.sources.flatMap((source) => inferIds(baseline, this.#original(source), source));
    this.#ids = new Set(ids.filter((id) => this.#mayReplace(id)));
  }

  /** Returns one copy of each source, in the order of the service file. Round 0 has the inputs as they are. */
  round(round: number): StressInput[] {
    const contents = this.sources.map((source) => this.#copy(source, round));
    const texts = contents.map((content) => listValues(content).map(({ text }) => text));
    return this.sources.map((source, index) => {
      const content = this.#copy(source, round);
      const otherValues = new Set(texts.toSpliced(index, 1).flat());
      const varyingValues = this.#findVaryingValues(source, round);
      const uniqueValues = varyingValues.filter(
        ({ text, isStored }) => isStored && !otherValues.has(text) && isDistinctive(text),
      );
      return {
        source,
        round,
        content,
        markers: uniqueValues.map(({ text }) => text),
        sharedIds: varyingValues.flatMap(({ text }) => (otherValues.has(text) ? text : [])),
        orderingKey: this.#findOrderingKey(content),
      };
    });
  }

  /** A schema may have no room for another id, as an enum or a large int has not. */
  #mayReplace(id: string): boolean {
    return this.sources.every((source) => {
      const copy = replaceIds(this.#original(source), new Set([id]), lateRound, this.baseline.checker.roles);
      return copy.kind !== 'send' || findRecordMismatch(copy) === null;
    });
  }

  #original(source: number): CopyableInput {
    return this.baseline.resources.service.input[source] as CopyableInput;
  }

  #copy(source: number, round: number): CopyableInput {
    const original = this.#original(source);
    if (round === 0) return original;
    return original.repeat
      ? createCopy(original.repeat.template, round)
      : replaceIds(original, this.#ids, round, this.baseline.checker.roles);
  }

  /** Returns the values that differ from round to round. `isStored` is set if the input's first commit has the value. */
  #findVaryingValues(source: number, round: number): { text: string; isStored: boolean }[] {
    const commit = this.baseline.runs[0].checkpoints[source + 1]?.sideEffects.find(({ rows }) =>
      rows.some(({ table }) => !this.baseline.idleWrites.includes(table)),
    );
    const storedValues = new Set(
      rowTexts(commit?.rows ?? []).flatMap((text) => flattenValue('', text).map((leaf) => leaf.text)),
    );
    const original = listValues(this.#original(source));
    // Compare with two rounds later, because the original input may be the same as its first copy.
    const laterValues = listValues(this.#copy(source, round + 2));
    return listValues(this.#copy(source, round)).flatMap(({ text }, index) =>
      text === null || text === laterValues[index]?.text
        ? []
        : { text, isStored: storedValues.has(original[index]?.text ?? '') },
    );
  }

  /** A consumer may handle the records of different keys in parallel. */
  #findOrderingKey(content: CopyableInput): string | null {
    if (content.kind !== 'send') return null;
    const partitions = this.baseline.resources.service.topics.find(({ name }) => name === content.topic)?.partitions;
    const partition = choosePartition(content, partitions ?? 1);
    return content.key === null ? null : JSON.stringify([content.topic, partition, content.key]);
  }
}

/** A small number in a row may be a sequence value or an amount. */
function isDistinctive(text: string): boolean {
  const number = Number(text);
  return Number.isNaN(number) || Math.abs(number) >= numericIdStep;
}

/** Whether the order of the two inputs is fixed, or part of their meaning. */
export function areRelated(one: StressInput, other: StressInput): boolean {
  return shareOrderingKey(one, other) || one.sharedIds.some((id) => other.sharedIds.includes(id));
}

export const shareOrderingKey = (one: StressInput, other: StressInput): boolean =>
  one.orderingKey !== null && one.orderingKey === other.orderingKey;
