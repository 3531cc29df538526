import { branchesOf, branchName, runName, variantsOf } from './runs.js';
import type { Playback } from './use-playback.js';
import './run-choice.css';

export function RunChoice({ playback }: { playback: Playback }) {
  const { words, runs, run, other, show } = playback;
  const partner = [...variantsOf(runs, run), ...runs].find((each) => each !== run);
  return (
    <div class="runs">
      {other ? (
        <Parting playback={playback} />
      ) : (
        <>
          <Choices playback={playback} kind="branch" />
          <Choices playback={playback} kind="variant" />
        </>
      )}
      <button type="button" class="link" data-action="compare" onClick={() => show(run, other ? undefined : partner)}>
        {other ? words.stopComparing : words.compare}
      </button>
    </div>
  );
}

function Choices({ playback, kind }: { playback: Playback; kind: 'branch' | 'variant' }) {
  const { lang, words, runs, run, show } = playback;
  const choices = (kind === 'branch' ? branchesOf : variantsOf)(runs, run);
  if (choices.length < 2) return null;
  return (
    <label class="runs-choice">
      {words[kind]} {choices.indexOf(run) + 1}/{choices.length}
      <select
        name={kind}
        value={run[kind]}
        onChange={(event) => show(choices[event.currentTarget.selectedIndex] ?? run)}
      >
        {choices.map((each) => (
          <option key={each[kind]} value={each[kind]}>
            {kind === 'branch' ? branchName(each, lang) : each.variant}
          </option>
        ))}
      </select>
    </label>
  );
}

function Parting({ playback: { words, index, parting, jump } }: { playback: Playback }) {
  const state = parting < 0 ? 'identical' : index < parting ? 'same' : index === parting ? 'parting' : 'parted';
  return (
    <>
      <p class="runs-parting" role="status" data-parting={state}>
        {words[state]}
      </p>
      {parting >= 0 && (
        <button type="button" class="link" data-action="parting" onClick={() => jump(parting)}>
          {words.toParting}
        </button>
      )}
    </>
  );
}

/** Choosing the run of the other side swaps the sides. */
export function SideChoice({ playback, side, name }: { playback: Playback; side: number; name: string }) {
  const { lang, runs, sides, show } = playback;
  const choose = (index: number) => {
    const chosen = runs[index];
    const [first, second] = sides.map((each, at) => (at === side ? chosen : each === chosen ? sides[side] : each));
    if (first) show(first, second);
  };
  return (
    <label class="runs-choice runs-side">
      {name}
      <select value={sides[side]?.id} onChange={(event) => choose(event.currentTarget.selectedIndex)}>
        {runs.map((each) => (
          <option key={each.id} value={each.id}>
            {runName(runs, each, lang)}
          </option>
        ))}
      </select>
    </label>
  );
}
