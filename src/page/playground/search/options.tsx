import { defaultSearchFaults, REBALANCE, SEARCH_FAULTS, type SearchFault } from '../../../common/model/fault.ts';
import type { Language } from '../../../common/model/text.ts';
import type { SearchOptions } from '../../../course/playground/search.ts';
import { defaultBudget } from '../../../explore/explore-defaults.ts';
import { searchLabels } from './labels.ts';

/** Only an entry can rebalance, and the page cannot run one. */
const offeredFaults = SEARCH_FAULTS.filter((kind) => kind !== REBALANCE);

export const defaultOptions: SearchOptions = {
  faults: defaultSearchFaults,
  maxFaults: 1,
  processes: 1,
  budget: defaultBudget.schedules,
};

const choices = [
  ['maxFaults', [0, 1, 2, 3]],
  ['processes', [1, 2, 3]],
  ['budget', [100, 1000, defaultBudget.schedules, 100_000]],
] as const;

interface Props {
  readonly options: SearchOptions;
  readonly lang: Language;
  readonly onChange: (options: SearchOptions) => void;
}

export function OptionFields({ options, lang, onChange }: Props) {
  const labels = searchLabels[lang];
  const setFault = (kind: SearchFault, isOn: boolean) =>
    onChange({
      ...options,
      faults: SEARCH_FAULTS.filter((faultKind) => (faultKind === kind ? isOn : options.faults.includes(faultKind))),
    });
  return (
    <div class="playground-stack search-options">
      {choices.map(([key, values]) => (
        <label key={key}>
          <span>{labels[key]}</span>
          <select
            class="playground-field"
            value={options[key]}
            onChange={(event) => onChange({ ...options, [key]: Number(event.currentTarget.value) })}
          >
            {values.map((value) => (
              <option key={value} value={value}>
                {value.toLocaleString(lang)}
              </option>
            ))}
          </select>
        </label>
      ))}
      <fieldset disabled={options.maxFaults === 0}>
        <legend class="playground-heading">{labels.whichFaults}</legend>
        {offeredFaults.map((kind) => (
          <label key={kind}>
            <input
              type="checkbox"
              checked={options.faults.includes(kind)}
              onChange={(event) => setFault(kind, event.currentTarget.checked)}
            />
            <span>{labels.faults[kind]}</span> <code>{kind}</code>
          </label>
        ))}
      </fieldset>
    </div>
  );
}
