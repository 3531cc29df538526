import { useLayoutEffect, useState } from 'preact/hooks';
import {
  type Culprit,
  culpritTexts,
  describeCulprit,
  listCulpritLines,
} from '../../../output/wording/challenge-culprit.js';
import { locateHint } from '../../../simulator/programs/inline/diagnosis/hint.js';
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

export function CulpritNotice({ game: { challenge, lang }, search }: { game: Game; search: CulpritSearch }) {
  const { result, state, culprit } = search;
  if (!culprit)
    return (
      <p class="playground-hint challenge-culprit" data-culprit={state === 'searching' ? state : 'none'}>
        {culpritTexts[state === 'searching' ? state : 'notFound'][lang]}
      </p>
    );
  const text = result.texts[culprit.part] ?? challenge.parts.find(({ id }) => id === culprit.part)?.start ?? '';
  const gap = (
    <code class="challenge-quote">
      <mark>…</mark>
    </code>
  );
  return (
    <div class="playground-notice challenge-culprit" data-kind="warning" data-culprit={culprit.edit}>
      <b>{describeCulprit(culprit)[lang]}</b>
      {culprit.edit === 'add-before' && gap}
      {listCulpritLines(culprit).map(({ line }) => (
        <code class="challenge-quote">
          <b>{line}</b> <MarkedLine text={text.split('\n')[line - 1] ?? ''} clause={culprit.clause} />
        </code>
      ))}
      {culprit.edit === 'add-after' && gap}
      <Correction line={culprit.correctedLine} lang={lang} />
    </div>
  );
}

function MarkedLine({ text, clause }: { text: string; clause: Culprit['clause'] }) {
  if (!clause) return <span>{text}</span>;
  const { start, end } = locateHint(clause, text);
  return (
    <span>
      {text.slice(0, start)}
      <mark>{text.slice(start, end)}</mark>
      {text.slice(end)}
    </span>
  );
}
