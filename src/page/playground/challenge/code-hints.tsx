import { useEffect, useState } from 'preact/hooks';
import { correctionLabel } from '../../../common/model/correction.ts';
import type { Language } from '../../../common/model/text.ts';
import type { PartHint } from '../../../course/challenge/diagnose-parts.ts';
import type { Game } from './use-challenge.ts';

/** Long enough that a word is not underlined while it is being typed. */
const pauseMilliseconds = 500;

/** Diagnoses the code in the page itself, so that it needs neither the simulator nor PostgreSQL. */
export function useLiveHints({ challenge: { parts }, work: { texts } }: Game): readonly PartHint[] {
  const [hints, setHints] = useState<readonly PartHint[]>([]);
  useEffect(() => {
    let isCurrent = true;
    // Without this file, the verdict still has the hints.
    const loading = import('../../../course/challenge/diagnose-parts.ts').catch(() => null);
    const timer = window.setTimeout(async () => {
      const diagnosis = await loading;
      if (diagnosis && isCurrent) setHints(diagnosis.diagnoseParts(parts, texts));
    }, pauseMilliseconds);
    return () => {
      isCurrent = false;
      window.clearTimeout(timer);
    };
  }, [texts]);
  return hints;
}

export function HintText({ hint: { cause, correctedLine }, lang }: { hint: PartHint; lang: Language }) {
  return (
    <>
      {cause[lang]}
      <Correction line={correctedLine} lang={lang} />
    </>
  );
}

export function Correction({ line, lang }: { line: string | null; lang: Language }) {
  if (line === null) return null;
  return (
    <span class="editor-correction">
      {' '}
      {correctionLabel[lang]} <code>{line}</code>
    </span>
  );
}

export function HintNotice({ hint, place, lang }: { hint: PartHint; place: string; lang: Language }) {
  return (
    <p class="playground-notice" data-kind="warning" data-code-hint>
      <b>{place}:</b> <HintText hint={hint} lang={lang} />
    </p>
  );
}
