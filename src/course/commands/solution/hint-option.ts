// `--hint N` shows a challenge's hints in a report that cannot ask for them.

import { UsageError } from '../../../common/model/errors.ts';
import type { Language } from '../../../common/model/text.ts';
import type { Challenge } from '../../../simulator/scenario/challenge.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { renderHints } from '../challenge/hints.ts';
import type { Screen } from '../challenge/screen.ts';

/** Returns how many hints the flag asks for. @throws UsageError if the challenge has no such hint. */
export function parseHintCount(text: string | undefined, { hints }: Challenge, lang: Language): number {
  if (text === undefined) return 0;
  const count = /^\d+$/.test(text) ? Number(text) : 0;
  if (count >= 1 && count <= hints.length) return count;
  const message = hints.length === 0 ? solutionMessages.noHints : solutionMessages.noSuchHint(hints.length);
  throw new UsageError(message[lang]);
}

/** A hint may build on the earlier ones, so this shows the first `count`. */
export function showHints(
  count: number,
  challenge: Challenge,
  { offersNext }: { readonly offersNext: boolean },
  screen: Screen,
): void {
  const { format } = screen;
  const { length } = challenge.hints;
  const offer = offersNext && count < length ? solutionMessages.hintOffer(count + 1, length)[format.language] : null;
  screen.show([...renderHints(challenge, screen).slice(0, count).flat(), ...(offer ? format.prose(offer, 0) : [])]);
}
