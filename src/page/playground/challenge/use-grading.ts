import { useRef, useState } from 'preact/hooks';
import type { FixAttemptResult, GradingProgress } from '../../../course/playground/challenge.ts';
import type { ChallengeWork } from '../../work/work-store.ts';
import { labels } from './labels.ts';
import { withOneViolation } from './shown-run.ts';
import type { Game } from './use-challenge.ts';

export interface GradingResult extends FixAttemptResult {
  /** The texts that this grading search tested. */
  readonly texts: ChallengeWork['texts'];
}

export function useGrading({ challenge, client, source, lang, start: startPicture, work: { texts }, show, win }: Game) {
  const running = useRef<AbortController | null>(null);
  /** Null if no grading search is running. */
  const [progress, setProgress] = useState<GradingProgress | null>(null);
  const [result, setResult] = useState<GradingResult | null>(null);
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
    const onProgress = (latest: GradingProgress) => {
      if (!signal.aborted) setProgress(latest);
    };
    const concurrencyLesson = challenge.kind === 'mend' ? challenge.concurrencyLesson : null;
    const gradingResult = await client
      .call('gradeTexts', { source, texts, concurrencyLesson }, { lang, signal, onProgress })
      .catch(({ message }: Error) => undecided(message));
    if (signal.aborted) return;
    setProgress(null);
    setResult({ ...gradingResult, texts });
    const { end, picture } = gradingResult;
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
