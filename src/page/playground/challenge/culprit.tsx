import { useLayoutEffect, useState } from 'preact/hooks';
import { type Culprit, culpritTexts, describeCulprit } from '../../../output/wording/challenge-culprit.js';
import { Correction } from './code-hints.js';
import type { AttackResult } from './use-attack.js';
import type { Game } from './use-challenge.js';

interface CulpritSearch {
  readonly result: AttackResult;
  readonly state: 'searching' | 'finished' | 'failed';
  readonly culprit: Culprit | null;
}

/** Searches after a loss. An edit or another attack stops the search. Returns null if there is nothing to show. */
export function useCulprit({ client, source, lang }: Game, result: AttackResult | null, isOutdated: boolean) {
  const [latest, setLatest] = useState<CulpritSearch | null>(null);
  const ended = latest?.result === result ? latest : null;
  const isNeeded = Boolean(result?.canFindCulprit) && !isOutdated && !ended;
  useLayoutEffect(() => {
    if (!isNeeded || result?.end.kind !== 'lost') return;
    const controller = new AbortController();
    const { signal } = controller;
    const finish = (state: CulpritSearch['state'], culprit: Culprit | null) => {
      if (!signal.aborted) setLatest({ result, state, culprit });
    };
    client.call('findFaultyLine', { source, texts: result.texts, loss: result.end }, { lang, signal }).then(
      (culprit) => finish('finished', culprit),
      // The verdict stands, and the engine's status reports a failure of PostgreSQL.
      () => finish('failed', null),
    );
    return () => controller.abort();
  }, [result, isNeeded]);
  if (result && isNeeded) return { result, state: 'searching', culprit: null } satisfies CulpritSearch;
  return ended?.state === 'finished' ? ended : null;
}

export function CulpritNotice({ game: { lang }, search }: { game: Game; search: CulpritSearch }) {
  const { state, culprit } = search;
  if (!culprit)
    return (
      <p class="playground-hint challenge-culprit" data-culprit={state === 'searching' ? state : 'none'}>
        {culpritTexts[state === 'searching' ? state : 'notFound'][lang]}
      </p>
    );
  return (
    <p class="challenge-culprit" data-culprit={culprit.edit}>
      <b>{describeCulprit(culprit)[lang]}.</b>
      <Correction line={culprit.correctedLine} lang={lang} />
    </p>
  );
}
