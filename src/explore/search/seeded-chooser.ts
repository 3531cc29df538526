import { seededRandom } from '../../common/base/random.js';
import type { Chooser } from './chooser.js';

/** Chooses at random. The same seed gives the same choices. */
export function createSeededChooser(seed: number): Chooser {
  const randomBelow = seededRandom(seed);
  return { choose: (_, options) => randomBelow(options.length) };
}
