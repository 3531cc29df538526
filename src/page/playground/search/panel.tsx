import { useRef, useState } from 'preact/hooks';
import type { SearchTarget } from '../../../course/playground/search.ts';
import { isSameSource } from '../state/run-set.ts';
import type { Playground } from '../use-playground.ts';
import { searchLabels } from './labels.ts';
import { defaultOptions, OptionFields } from './options.tsx';
import { createPageState } from './page-state.ts';
import { Result } from './result.tsx';
import { SearchStatus } from './status.tsx';
import { useExample } from './use-example.ts';
import { useSearch } from './use-search.ts';
import './search.css';

const useOptions = createPageState(defaultOptions);

export function SearchPanel({ playground }: { readonly playground: Playground }) {
  const { lang } = playground;
  const labels = searchLabels[lang];
  const [options, setOptions] = useOptions();
  const [areOptionsOpen, setOptionsOpen] = useState(false);
  const { search: latest, start, stop } = useSearch(playground);
  const example = useExample(playground);
  const startButton = useRef<HTMLButtonElement>(null);
  const { target } = example;
  const isCurrent = latest !== null && isSameTarget(latest.target, target);
  const search = latest?.kind === 'failed' && !isCurrent ? null : latest;
  const isRunning = search?.kind === 'running';
  const startSearch = (wanted: SearchTarget) => {
    setOptionsOpen(false);
    void start(wanted, options);
  };
  const searchVariant = async (variant: string) => {
    // Move the focus, because the pressed button disappears with the old result.
    startButton.current?.focus();
    const isShown = await example.leave({ variant });
    if (isShown && playground.store.state.address.panel === 'search') startSearch({ ...target, variant });
  };
  const isPrimary = !isRunning && (!isCurrent || areOptionsOpen || search?.kind === 'failed');
  const startLabel = isCurrent ? labels.again : labels.start;
  return (
    <div class="playground-stack search">
      <div class="playground-row">
        <button
          type="button"
          ref={startButton}
          class={`playground-button search-start${isPrimary ? ' playground-primary' : ''}`}
          onClick={isRunning ? stop : () => startSearch(target)}
        >
          {isRunning ? labels.stop : startLabel}
        </button>
        <button
          type="button"
          class="playground-button search-toggle"
          aria-expanded={areOptionsOpen}
          onClick={() => setOptionsOpen(!areOptionsOpen)}
        >
          {labels.options}
        </button>
      </div>
      {(['quick', 'thorough'] as const).map((scope) => (
        <label key={scope} class="search-scope">
          <input
            type="checkbox"
            checked={options[scope] === true}
            onChange={({ currentTarget }) =>
              setOptions({ ...options, quick: false, thorough: false, [scope]: currentTarget.checked })
            }
          />
          <span>
            {labels[scope]} <span class="playground-hint">({labels[`${scope}Hint`]})</span>
          </span>
        </label>
      ))}
      {areOptionsOpen && <OptionFields options={options} lang={lang} onChange={setOptions} />}
      {target.edits.length > 0 && <p class="playground-hint">{labels.ignoresEdits}</p>}
      <SearchStatus search={search} isCurrent={isCurrent} lang={lang} />
      {search?.kind === 'done' && (
        <Result
          result={search.result}
          playground={playground}
          example={example}
          onSearchVariant={isCurrent ? searchVariant : null}
        />
      )}
    </div>
  );
}

function isSameTarget(one: SearchTarget, other: SearchTarget): boolean {
  return isSameSource(one.source, other.source) && one.variant === other.variant && one.branch === other.branch;
}
