import type { Language } from '../../../common/model/text.ts';
import type { SearchResult } from '../../../course/playground/search.ts';
import { searchLabels } from './labels.ts';
import { CounterexampleSteps } from './result.tsx';
import type { RunningSearch, Search } from './use-search.ts';

interface Props {
  readonly search: Search | null;
  /** Whether the search is for the currently selected scenario, variant and branch. */
  readonly isCurrent: boolean;
  readonly lang: Language;
}

/**
 * Shows search progress. The counters are outside the live region, so that screen readers do not announce them
 * continuously.
 */
export function SearchStatus({ search, isCurrent, lang }: Props) {
  const labels = searchLabels[lang];
  const progress = search?.kind === 'running' ? search.progress : null;
  return (
    <>
      <div role="status" class="search-notes">
        {!search && <p class="playground-hint">{labels.intro}</p>}
        {search?.kind === 'running' && (
          <p>
            {progress?.subtest && !search.isStopping
              ? labels.testing(progress.subtest.condition)
              : labels[phaseOf(search)]}
          </p>
        )}
        {search?.kind === 'failed' && (
          <p class="playground-notice" data-kind="warning">
            {['cancelled', 'stopped'].includes(search.error.kind) ? labels.noResult : search.error.message}
          </p>
        )}
        {search?.kind === 'done' && !isCurrent && <p class="playground-notice">{labels.otherRun}</p>}
        {search?.kind === 'done' && <Verdict result={search.result} lang={lang} />}
      </div>
      {progress && (
        <div>
          <progress aria-labelledby="search-counts" />
          <p id="search-counts" class="playground-hint search-counts">
            {labels.counts(progress.executedSchedules.toLocaleString(lang), progress.states.toLocaleString(lang))}
          </p>
        </div>
      )}
      {progress?.firstCounterexample && <CounterexampleSteps view={progress.firstCounterexample[lang]} />}
    </>
  );
}

function phaseOf({ progress, isStopping }: RunningSearch) {
  if (isStopping) return 'stopping';
  if (!progress) return 'waiting';
  if (progress.isShortening) return 'shortening';
  return progress.foundViolation ? 'found' : 'searching';
}

const noticeKinds = { holds: 'done', breaks: 'error', open: 'warning' } as const;

function Verdict({ result, lang }: { readonly result: SearchResult; readonly lang: Language }) {
  const labels = searchLabels[lang];
  const { report, verdict, endedBy, counterexample } = result;
  return (
    <>
      <p class="playground-hint">{report[lang].heading}</p>
      <p class="playground-notice" data-kind={noticeKinds[verdict]}>
        {report[lang].verdict}
      </p>
      {endedBy && (
        <p>
          {labels.endedBy[endedBy]} {counterexample && labels.mayBeShorter}
        </p>
      )}
    </>
  );
}
