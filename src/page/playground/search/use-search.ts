import { useLayoutEffect } from 'preact/hooks';
import type { SearchOptions, SearchProgress, SearchResult, SearchTarget } from '../../../course/playground/search.ts';
import type { PlaygroundError } from '../client/playground-error.ts';
import type { Playground } from '../use-playground.ts';
import { createPageState } from './page-state.ts';

export interface RunningSearch {
  readonly kind: 'running';
  /** Null while the search waits for PostgreSQL. */
  readonly progress: SearchProgress | null;
  readonly isStopping: boolean;
}

type Stage =
  | RunningSearch
  | { readonly kind: 'done'; readonly result: SearchResult }
  | { readonly kind: 'failed'; readonly error: PlaygroundError };

export type Search = Stage & { readonly target: SearchTarget };

const useLatestSearch = createPageState<Search | null>(null);
let latestController: AbortController | null = null;

/**
 * Manages the latest search. A search occupies PostgreSQL, so it stops when the user leaves the panel or runs something
 * else.
 */
export function useSearch({ client, lang, panel, isPlaying }: Playground) {
  const [search, setSearch] = useLatestSearch();
  const stop = () => {
    latestController?.abort();
    if (search?.kind === 'running') setSearch({ ...search, isStopping: true });
  };
  const start = async ({ source, variant, branch }: SearchTarget, options: SearchOptions) => {
    latestController?.abort();
    latestController = new AbortController();
    const { signal } = latestController;
    const target = { source, variant, branch };
    const setStage = (stage: Stage) => {
      if (latestController?.signal === signal) setSearch({ ...stage, target });
    };
    const onProgress = (progress: SearchProgress | null) =>
      setStage({ kind: 'running', progress, isStopping: signal.aborted });
    onProgress(null);
    try {
      setStage({
        kind: 'done',
        result: await client.call('search', { ...target, ...options }, { lang, signal, onProgress }),
      });
    } catch (error) {
      setStage({ kind: 'failed', error: error as PlaygroundError });
    }
  };
  useLayoutEffect(() => {
    if (panel !== 'search' || isPlaying) stop();
  }, [panel, isPlaying]);
  useLayoutEffect(() => () => latestController?.abort(), []);
  return { search, start, stop };
}
