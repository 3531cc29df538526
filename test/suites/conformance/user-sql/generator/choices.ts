import { seededRandom } from '../../../../../src/common/base/random.ts';

/** Seeded random choices. */
export class Choices {
  readonly #below: (count: number) => number;

  constructor(seed: number) {
    this.#below = seededRandom(seed);
  }

  chance(percent: number): boolean {
    return this.#below(100) < percent;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)]!;
  }

  /** Up to `count` different items, in random order. */
  sample<T>(items: readonly T[], count: number): T[] {
    const remaining = [...items];
    const picked: T[] = [];
    while (picked.length < count && remaining.length > 0) {
      picked.push(...remaining.splice(this.#below(remaining.length), 1));
    }
    return picked;
  }
}
