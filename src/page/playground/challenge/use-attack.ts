import { useRef, useState } from 'preact/hooks';
import type { AttackProgress, FixAttemptResult } from '../../../app/playground/challenge.js';
import { labels } from './labels.js';
import { withOneViolation } from './shown-run.js';
import type { ChallengeWork } from './stored-work.js';
import type { Game } from './use-challenge.js';

export interface AttackResult extends FixAttemptResult {
  /** The texts that this attack tested. */
  readonly texts: ChallengeWork['texts'];
}

export function useAttack({ challenge, client, source, lang, start: startPicture, work: { texts }, show, win }: Game) {
  const running = useRef<AbortController | null>(null);
  /** Null if no attack is running. */
  const [progress, setProgress] = useState<AttackProgress | null>(null);
  const [result, setResult] = useState<AttackResult | null>(null);
  const cancel = () => {
    running.current?.abort();
    running.current = null;
    setProgress(null);
    setResult(null);
  };
  const undecided = (en: string, ru = en): FixAttemptResult => ({
    end: { kind: 'undecided', why: { en, ru }, lines: [] },
    picture: null,
  });
  const start = async () => {
    cancel();
    running.current = new AbortController();
    const { signal } = running.current;
    setProgress({ scheduleCount: 0, hasLoss: false });
    const onProgress = (latest: AttackProgress) => {
      if (!signal.aborted) setProgress(latest);
    };
    const concurrencyLesson = challenge.kind === 'mend' ? challenge.concurrencyLesson : null;
    const attackResult = await client
      .call('attackCode', { source, texts, concurrencyLesson }, { lang, signal, onProgress })
      .catch(({ message }: Error) => undecided(message));
    if (signal.aborted) return;
    setProgress(null);
    setResult({ ...attackResult, texts });
    const { end, picture } = attackResult;
    if (end.kind === 'won') win();
    if (picture && end.kind === 'lost') show(withOneViolation(picture, end), 'attack', 'end');
    else if (picture) show(picture, 'survived', 'end');
    else show(startPicture, 'startCode', 0);
  };
  const stop = () => {
    cancel();
    setResult({ ...undecided(labels.en.stopped, labels.ru.stopped), texts });
  };
  return { progress, result, start, stop, cancel };
}
