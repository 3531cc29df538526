import { assertDefined } from '../../../common/base/assert.ts';
import { seededRandom } from '../../../common/base/random.ts';

/** Makes seeded choices. A named choice returns every option once before it repeats any, so few draws cover them all. */
export class Dealer {
  /** Returns an integer from 0 to `count - 1`. */
  readonly random = seededRandom(1);
  readonly #remaining = new Map<string, number[]>();
  readonly #unfinished = new Set<string>();

  /** Whether some choice has an option that it has not returned yet. */
  get hasUnusedOptions(): boolean {
    return this.#unfinished.size > 0;
  }

  /** A choice must always have the same options. */
  draw<Option>(choice: string, options: readonly Option[]): Option {
    if (!this.#remaining.has(choice)) this.#unfinished.add(choice);
    const known = this.#remaining.get(choice) ?? [];
    const remaining = known.length > 0 ? known : this.shuffle([...options.keys()]);
    const index = assertDefined(remaining.pop(), 'option');
    this.#remaining.set(choice, remaining);
    if (remaining.length === 0) this.#unfinished.delete(choice);
    return options[index] as Option;
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    const shuffled: Item[] = [];
    for (const item of items) shuffled.splice(this.random(shuffled.length + 1), 0, item);
    return shuffled;
  }
}
