import { align } from '../../../common/base/align.ts';
import type { Line } from '../mutants/lines.ts';
import { measureSimilarity, splitWords, type Word } from './words.ts';

/** The costs are integers, so that equal distances compare as equal. */
const lineCost = 100;

/** An edit distance from the author's solution, in which a similar instruction counts less than a missing one. */
export class Distance {
  readonly #target: readonly Word[][];
  /** For each instruction, the cost of replacing it with each of the author's. */
  readonly #costs = new Map<string, number[]>();

  constructor(target: readonly Line[]) {
    this.#target = target.map(({ text }) => splitWords(text));
  }

  measure(instructions: readonly string[]): number {
    return this.#measureInOrder(instructions) + this.#measureInAnyOrder(instructions);
  }

  /** A correct solution may order its instructions differently, so each also counts against its nearest counterpart. */
  #measureInAnyOrder(instructions: readonly string[]): number {
    const rows = instructions.map((instruction) => this.#listCosts(instruction));
    const columns = this.#target.map((_, at) => rows.map((row) => row[at] ?? 0));
    return [...rows, ...columns].reduce((sum, costs) => sum + Math.min(2 * lineCost, ...costs), 0);
  }

  #measureInOrder(instructions: readonly string[]): number {
    const rows = instructions.map((instruction) => this.#listCosts(instruction));
    const cost = (own: number, at: number) => rows[own]?.[at] ?? 0;
    const saving = (own: number, at: number) => 2 * lineCost - cost(own, at);
    const pairs = align([...rows.keys()], [...this.#target.keys()], saving, Number.POSITIVE_INFINITY);
    return pairs.reduce(
      (sum, { left, right }) => sum + (left === null || right === null ? lineCost : cost(left, right)),
      0,
    );
  }

  #listCosts(instruction: string): number[] {
    const known = this.#costs.get(instruction);
    if (known) return known;
    const words = splitWords(instruction);
    const costs = this.#target.map((other) => Math.ceil(2 * lineCost * (1 - measureSimilarity(words, other))));
    this.#costs.set(instruction, costs);
    return costs;
  }
}
