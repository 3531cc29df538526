import { seededRandom } from '../../common/base/random.ts';
import type { Chooser } from './chooser.ts';

/** Chooses at random. The same seed gives the same choices. */
export function createSeededChooser(seed: number): Chooser {
  const randomBelow = seededRandom(seed);
  return { choose: (_, options) => randomBelow(options.length) };
}
