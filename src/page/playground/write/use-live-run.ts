import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { PlaygroundRunResult } from '../../../course/playground/play.ts';
import type { TextProblem } from '../../../course/playground/text-problem.ts';
import { PlaygroundError } from '../client/playground-error.ts';
import type { Playground } from '../use-playground.ts';
import type { WriteLabels } from './labels.ts';
import type { ScenarioTexts } from './use-texts.ts';

const TYPING_PAUSE_MS = 350;

interface Check {
  readonly text: string;
  readonly problems: readonly TextProblem[];
  /** `superseded` means that the user asked for another run meanwhile. */
  readonly result: 'played' | 'invalid' | 'engine-failed' | 'superseded';
}

interface LatestProps {
  readonly playground: Playground;
  readonly texts: ScenarioTexts;
  findScreenIn(runResult: PlaygroundRunResult): string;
}

export interface LiveRun {
  readonly status: keyof WriteLabels['status'];
  /** Null while the editor's text is being checked. */
  readonly problems: readonly TextProblem[] | null;
  readonly retry: (() => void) | null;
}

/** Validates and runs the editor's text whenever the user stops typing. */
export function useLiveRun(
  playground: Playground,
  texts: ScenarioTexts,
  findScreenIn: LatestProps['findScreenIn'],
): LiveRun {
  const latest = useRef({ playground, texts, findScreenIn });
  latest.current = { playground, texts, findScreenIn };
  const [lastCheck, setCheck] = useState<Check | null>(null);
  const [attempt, setAttempt] = useState(0);
  const retry = () => {
    setCheck(null);
    setAttempt(attempt + 1);
  };
  useLayoutEffect(() => {
    const request = new AbortController();
    const timer = window.setTimeout(async () => {
      const check = await checkAndRun(latest, request.signal);
      if (!request.signal.aborted) setCheck(check);
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      request.abort();
      setCheck(null);
    };
  }, [texts.inEditor, attempt]);

  const check = lastCheck?.text === texts.inEditor ? lastCheck : null;
  const isShown = texts.inEditor === texts.inPicture;
  const isSuperseded = check?.result === 'superseded' || (check?.result === 'played' && !isShown);
  useEffect(() => {
    if (isSuperseded && !playground.isPlaying) retry();
    else if (check || isShown) playground.setOutdated(!isShown);
  });
  useEffect(() => {
    // Retry only in the editor panel. Elsewhere, the text that crashed PostgreSQL would cancel the user's run and crash
    // it again.
    if (check?.result !== 'engine-failed' || playground.panel !== 'write') return undefined;
    return playground.client.subscribe(({ kind }) => kind === 'ready' && retry());
  }, [check, playground.panel]);

  const runProblems = isShown ? playground.runResult?.marks.problems : undefined;
  // For example, the user chose a variant that cannot run.
  const error = check?.result === 'played' && playground.error?.kind === 'scenario' ? playground.error : null;
  const problems = useMemo(
    () => check && [...(error ? [toProblem(error)] : []), ...check.problems, ...(runProblems ?? [])],
    [check, runProblems, error],
  );
  const statusNow = (): LiveRun['status'] => {
    if (!isShown) return check && !isSuperseded ? 'failed' : 'playing';
    if (runProblems?.some(({ severity }) => severity === 'error')) return 'surprised';
    return playground.draft === null ? 'untouched' : 'played';
  };
  return { status: statusNow(), problems, retry: check?.result === 'engine-failed' ? retry : null };
}

async function checkAndRun(latest: { readonly current: LatestProps }, signal: AbortSignal): Promise<Check> {
  const { client, lang, spec, store } = latest.current.playground;
  const text = latest.current.texts.inEditor;
  const source = 'text' in spec.source ? { ...spec.source, text } : { text };
  try {
    const problems = await client.call('diagnose', { source }, { lang, signal });
    signal.throwIfAborted();
    if (problems.some(({ severity }) => severity === 'error')) return { text, problems, result: 'invalid' };
    const { playground, texts } = latest.current;
    // After Undo, the diagram may already show this text while the undone text is still running or has failed.
    const isAlreadyShown = text === texts.inPicture && !playground.isPlaying && !playground.error;
    if (playground.draft === null || isAlreadyShown) return { text, problems, result: 'played' };
    // A draft from a link may contain CRLF, and the playground identifies a draft by its text.
    if (playground.draft !== text) playground.setDraft(text);
    if (await playground.show({ source }, (runResult) => latest.current.findScreenIn(runResult)))
      return { text, problems, result: 'played' };
    const { error } = store.state;
    if (!error) return { text, problems, result: 'superseded' };
    if (!(error instanceof PlaygroundError && error.kind === 'scenario')) throw error;
    const causes = await client
      .call('diagnoseRun', { source, variant: spec.variant }, { lang, signal })
      .catch(() => []);
    return { text, problems: [...(causes.length > 0 ? causes : [toProblem(error)]), ...problems], result: 'invalid' };
  } catch (error) {
    const isShownInStatusLine = client.status.kind === 'ended';
    return { text, problems: isShownInStatusLine ? [] : [toProblem(error as Error)], result: 'engine-failed' };
  }
}

function toProblem({ message }: Error): TextProblem {
  return { severity: 'error', message: { en: message, ru: message }, span: null };
}
