import { EngineStatus } from './client/status.tsx';
import { LinkError } from './state/link.ts';
import { isSameSource, textOf } from './state/run-set.ts';
import type { Playground } from './use-playground.ts';

/** Shown instead of the player while a linked run is loading, or if it cannot be run. */
export function OpeningScreen({
  playground: { store, client, lang, words, lesson, draft, reset },
}: {
  playground: Playground;
}) {
  const { error, opening } = store.state;
  const source = opening?.source ?? lesson;
  const text = draft ?? (isSameSource(source, lesson) ? null : textOf(source));
  const isLinkError = error instanceof LinkError;
  return (
    <main class="playground-opening playground-stack" lang={lang}>
      <h1>{error ? words.notOpened : words.opening}</h1>
      {text !== null && draft === null && error && <p>{words.origins.link}</p>}
      {error ? (
        <p class="playground-notice" data-kind="error" role="alert">
          {isLinkError ? words.linkErrors[error.reason] : <samp class="playground-code">{error.message}</samp>}
        </p>
      ) : (
        <>
          <p>{words.openingWhy}</p>
          <EngineStatus client={client} lang={lang} />
        </>
      )}
      <div class="playground-row">
        <button type="button" class="playground-button" data-action="lesson" onClick={reset}>
          {words.openLesson}
        </button>
        {error && text !== null && (
          <button type="button" class="playground-button" onClick={() => store.edit(text, source)}>
            {words.openText}
          </button>
        )}
        {error && !isLinkError && (
          <button type="button" class="playground-button" onClick={() => store.open()}>
            {words.retry}
          </button>
        )}
      </div>
    </main>
  );
}
