import type { Baseline } from '../baseline/baseline.js';
import { flattenValue } from '../compare/entries.js';
import { choosePartition } from '../model/inputs.js';
import { rowTexts } from '../model/side-effect.js';
import { createCopy, repeatCount } from '../service-file/counter.js';
import { type CopyableInput, inferIds, listValues, numericIdStep, replaceIds } from './input-ids.js';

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
  /** Equal for the records whose order Kafka guarantees and a consumer must keep; null for a request. */
  readonly lane: string | null;
}

export const inputKey = ({ source, round }: StressInput): string => `${source}.${round}`;

/** Makes the inputs of stress schedules: from `repeat` if the service file has one, and otherwise with inferred ids. */
export class InputSource {
  /** The inputs that are sent once, before the faults, such as a login. */
  readonly prelude: readonly number[];
  /** The inputs that are copied. */
  readonly sources: readonly number[];
  /** How many rounds of copies can be made. */
  readonly maxRounds: number;
  readonly #ids: ReadonlySet<string>;

  constructor(private readonly baseline: Baseline) {
    const { input } = baseline.resources.service;
    const indexes = [...input.keys()];
    const repeated = indexes.filter((index) => repeatCount(input[index]) > 0);
    const lastSetup = input.findLastIndex((given) => given.kind === 'run' || (given.kind === 'http' && given.saves));
    const start = repeated[0] ?? lastSetup + 1;
    this.prelude = indexes.slice(0, start);
    this.sources = repeated.length > 0 ? repeated : indexes.slice(start);
    this.maxRounds = Math.min(...repeated.map((index) => repeatCount(input[index])));
    this.#ids = new Set(this.sources.flatMap((source) => inferIds(baseline, this.#given(source), source)));
  }

  /** Returns one copy of each source, in the order of the service file. Round 0 has the inputs as they are. */
  round(round: number): StressInput[] {
    const contents = this.sources.map((source) => this.#copy(source, round));
    const texts = contents.map((content) => listValues(content).map(({ text }) => text));
    return this.sources.map((source, at) => {
      const content = this.#copy(source, round);
      const others = new Set(texts.toSpliced(at, 1).flat());
      const varying = this.#findVaryingValues(source, round);
      const uniqueValues = varying.filter(({ text, isStored }) => isStored && !others.has(text) && isDistinctive(text));
      return {
        source,
        round,
        content,
        markers: uniqueValues.map(({ text }) => text),
        sharedIds: varying.flatMap(({ text }) => (others.has(text) ? text : [])),
        lane: this.#findLane(content),
      };
    });
  }

  #given(source: number): CopyableInput {
    return this.baseline.resources.service.input[source] as CopyableInput;
  }

  #copy(source: number, round: number): CopyableInput {
    const given = this.#given(source);
    if (round === 0) return given;
    return given.repeat
      ? createCopy(given.repeat.template, round)
      : replaceIds(given, this.#ids, round, this.baseline.checker.roles);
  }

  /** Returns the values that differ from round to round. `isStored` is set if the input's first commit has the value. */
  #findVaryingValues(source: number, round: number): { text: string; isStored: boolean }[] {
    const commit = this.baseline.runs[0].checkpoints[source + 1]?.changes.find(({ rows }) =>
      rows.some(({ table }) => !this.baseline.idleWrites.includes(table)),
    );
    const stored = new Set(
      rowTexts(commit?.rows ?? []).flatMap((text) => flattenValue('', text).map((leaf) => leaf.text)),
    );
    const given = listValues(this.#given(source));
    const later = listValues(this.#copy(source, round + 2));
    return listValues(this.#copy(source, round)).flatMap(({ text }, at) =>
      text === null || text === later[at]?.text ? [] : { text, isStored: stored.has(given[at]?.text ?? '') },
    );
  }

  /** A consumer may handle the records of different keys in parallel. */
  #findLane(content: CopyableInput): string | null {
    if (content.kind !== 'send') return null;
    const partitions = this.baseline.resources.service.topics.find(({ name }) => name === content.topic)?.partitions;
    const partition = choosePartition(content, partitions ?? 1);
    return content.key === null ? null : JSON.stringify([content.topic, partition, content.key]);
  }
}

/** A small number in a row may be a sequence value or an amount. */
const isDistinctive = (text: string): boolean => !(Math.abs(Number(text)) < numericIdStep);

/** Whether the order of the two inputs is fixed, or part of their meaning. */
export function areRelated(one: StressInput, other: StressInput): boolean {
  return shareLane(one, other) || one.sharedIds.some((id) => other.sharedIds.includes(id));
}

export const shareLane = (one: StressInput, other: StressInput): boolean =>
  one.lane !== null && one.lane === other.lane;
