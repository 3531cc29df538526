import type { LocalText } from '../../common/model/text.ts';
import type { Picture } from '../../simulator/picture/picture.ts';

export interface Opening {
  /** The text of the start screen. */
  readonly story?: LocalText | undefined;
  /** Whether the first step only tells the story, and so replaces the start screen. */
  readonly skipsStart?: boolean;
}

/** A lesson on the learning path that has no intro opens with the author's remark on its first step. */
export function findOpening({ intro, moments: [first] }: Picture, isOnPath: boolean): Opening {
  // A remark may reveal the answer to its step's question.
  if (intro || !isOnPath || !first || first.question) return { story: intro };
  if (first.say) return { story: first.say };
  return { skipsStart: first.actor === null && first.changes.length === 0 };
}
