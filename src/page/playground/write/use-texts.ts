import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { normalizeSource } from '../../../common/yaml/normalize-source.ts';
import { usePlaygroundStatus } from '../client/status.tsx';
import type { Playground } from '../use-playground.ts';

export interface ScenarioTexts {
  readonly inEditor: string;
  readonly inPicture: string;
}

/** Returns the scenario texts in the editor and in the diagram, or null while the lesson's text is loading. */
export function useTexts({ client, lang, lesson, spec: { source }, draft }: Playground): ScenarioTexts | null {
  const [lessonText, setLessonText] = useState<string | null>(null);
  const hasEnded = usePlaygroundStatus(client).kind === 'ended';
  const hasTried = useRef(false);
  useEffect(() => {
    if (lessonText !== null || (hasEnded && hasTried.current)) return;
    hasTried.current = true;
    // After a failure, the engine's status says why and offers to start again.
    client.call('sourceText', { source: lesson }, { lang }).then(setLessonText, () => {});
  }, [hasEnded]);
  const runText = 'text' in source ? source.text : lessonText;
  return useMemo(
    () =>
      runText === null ? null : { inEditor: normalizeSource(draft ?? runText), inPicture: normalizeSource(runText) },
    [draft, runText],
  );
}
