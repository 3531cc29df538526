import { randomNumbers } from '../base/random.js';
import type { Chooser } from './chooser.js';

/** Chooses at random. The same seed gives the same choices. */
export function seeded(seed: number): Chooser {
  const next = randomNumbers(seed);
  return { choose: (_, options) => next(options.length) };
}
