import { useLayoutEffect, useState } from 'preact/hooks';
import {
  culpritTexts,
  describeCulprit,
  describeLink,
  type LossAdvice,
} from '../../../course/messages/challenge-culprit.ts';
import { Correction } from './code-hints.tsx';
import type { Game } from './use-challenge.ts';
import type { GradingResult } from './use-grading.ts';

interface CulpritSearch {
  readonly result: GradingResult;
  readonly state: 'searching' | 'finished' | 'failed';
  readonly advice: LossAdvice | null;
}

/**
 * Searches after a loss. An edit or another grading search stops the search. Returns null if there is nothing to show.
 */
export function useCulprit({ client, source, lang }: Game, result: GradingResult | null, isOutdated: boolean) {
  const [latest, setLatest] = useState<CulpritSearch | null>(null);
  const ended = latest?.result === result ? latest : null;
  const isNeeded = Boolean(result?.canFindCulprit) && !isOutdated && !ended;
  useLayoutEffect(() => {
    if (!isNeeded || result?.end.kind !== 'lost') return;
    const controller = new AbortController();
    const { signal } = controller;
    const finish = (state: CulpritSearch['state'], advice: LossAdvice | null) => {
      if (!signal.aborted) setLatest({ result, state, advice });
    };
    client.call('findFaultyLine', { source, texts: result.texts, loss: result.end }, { lang, signal }).then(
      (advice) => finish('finished', advice),
      // The verdict stands, and the engine's status reports a failure of PostgreSQL.
      () => finish('failed', null),
    );
    return () => controller.abort();
  }, [result, isNeeded]);
  if (result && isNeeded) return { result, state: 'searching', advice: null } satisfies CulpritSearch;
  return ended?.state === 'finished' ? ended : null;
}

export function CulpritNotice({ game, search: { state, advice } }: { game: Game; search: CulpritSearch }) {
  const { lang } = game;
  if (state === 'searching')
    return (
      <p class="playground-hint challenge-culprit" data-culprit={state}>
        {culpritTexts.searching[lang]}
      </p>
    );
  if (advice?.kind !== 'culprit')
    return (
      <p class="challenge-culprit" data-culprit="none">
        {culpritTexts.notFound[lang]} {advice?.missing && <b>{advice.missing[lang]}</b>}
      </p>
    );
  const { culprit, link } = advice;
  return (
    <p class="challenge-culprit" data-culprit={culprit.edit}>
      <b>{describeCulprit(culprit)[lang]}.</b>
      {link && ` ${describeLink(link, culprit)[lang]}`}
      <Correction line={culprit.correctedLine} lang={lang} />
    </p>
  );
}
