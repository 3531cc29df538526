import { useState } from 'preact/hooks';
import { useOpenPopup } from '../popup/popup.tsx';
import { branchName, type Run, runName, siblingBranches, siblingVariants } from './runs.ts';
import type { Playback } from './use-playback.ts';
import './run-choice.css';

/** A list entry. Without `run`, `value` names a variant that must be run first. */
interface Choice {
  readonly value: string;
  readonly label: string;
  readonly run?: Run | undefined;
  /** The entry's variant, if the list shows variant descriptions. */
  readonly variant?: string;
}

export function RunChoice({ playback }: { playback: Playback }) {
  const { lang, words, runs, run, other, variants, show } = playback;
  const originals = runs.filter(({ id }) => id === run.original?.id);
  const runToCompare = [...originals, ...siblingVariants(runs, run), ...runs].find((candidate) => candidate !== run);
  const choiceWithoutRun = variantChoices(playback).find((choice) => !choice.run);
  const compare = async () => {
    const second = runToCompare ?? (choiceWithoutRun && (await variants?.load(choiceWithoutRun.value)));
    if (second) show(run, second);
  };
  const branches = siblingBranches(runs, run).map((sibling) => ({
    value: sibling.branch,
    label: branchName(sibling, lang),
    run: sibling,
  }));
  return (
    <>
      {other ? (
        <DivergenceLink playback={playback} />
      ) : (
        <>
          <Choices playback={playback} kind="branch" choices={branches} />
          <Choices playback={playback} kind="variant" choices={variantChoices(playback)} />
        </>
      )}
      {(runToCompare || choiceWithoutRun) && (
        <button
          type="button"
          class="link"
          data-action="compare"
          onClick={other ? () => show(other.original ? other : run) : compare}
        >
          {other ? words.stopComparing : words.compare}
        </button>
      )}
    </>
  );
}

function variantChoices({ runs, run, variants }: Playback): Choice[] {
  const siblingRuns = siblingVariants(runs, run);
  const names = new Set([...(variants?.names ?? []), ...siblingRuns.map(({ variant }) => variant)]);
  return [...names].map((name) => ({
    value: name,
    label: name,
    variant: name,
    run: siblingRuns.find(({ variant }) => variant === name),
  }));
}

function Choices({ playback, kind, choices }: { playback: Playback; kind: 'branch' | 'variant'; choices: Choice[] }) {
  const { words, run, show } = playback;
  if (choices.length < 2) return null;
  // Branches are read in order; variants are not.
  const position = choices.findIndex(({ value }) => value === run[kind]) + 1;
  const label = kind === 'branch' ? `${words.branch} ${position}/${choices.length}` : words.variant;
  return <RunList playback={playback} label={label} choices={choices} name={kind} value={run[kind]} onChoose={show} />;
}

function DivergenceLink({ playback: { words, index, firstDifference, jump } }: { playback: Playback }) {
  const state = divergenceState(index, firstDifference);
  return (
    <>
      <p class="runs-divergence" role="status" data-divergence={state}>
        {words[state]}
      </p>
      {firstDifference >= 0 && (
        <button type="button" class="link" data-action="first-difference" onClick={() => jump(firstDifference)}>
          {words.toFirstDifference}
        </button>
      )}
    </>
  );
}

function divergenceState(index: number, firstDifference: number): 'identical' | 'same' | 'atDivergence' | 'diverged' {
  if (firstDifference < 0) return 'identical';
  if (index < firstDifference) return 'same';
  return index === firstDifference ? 'atDivergence' : 'diverged';
}

/** The run selector for one side of a comparison. Choosing the other side's run swaps the sides. */
export function SideChoice({ playback, side, name }: { playback: Playback; side: number; name: string }) {
  const { lang, runs, sides, show } = playback;
  const onChoose = (chosen: Run) => {
    const [first, second] = sides.map((sideRun, index) => {
      if (index === side) return chosen;
      return sideRun === chosen ? sides[side] : sideRun;
    });
    if (first) show(first, second);
  };
  const choices = [
    ...runs.map((run) => ({ value: run.id, label: runName(runs, run, lang), variant: run.variant, run })),
    ...variantChoices(playback).filter(({ run }) => !run),
  ];
  return (
    <RunList
      playback={playback}
      choices={choices}
      onChoose={onChoose}
      name="side"
      label={name}
      value={sides[side]?.id ?? ''}
    />
  );
}

interface ListProps {
  readonly playback: Playback;
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly choices: readonly Choice[];
  onChoose(run: Run): void;
}

function RunList({
  playback: { lang, words, variants, run: shown },
  name,
  label,
  value,
  choices,
  onChoose,
}: ListProps) {
  const openPopup = useOpenPopup();
  const [loadingChoice, setLoadingChoice] = useState<Choice | null>(null);
  const choose = async (choice: Choice) => {
    setLoadingChoice(choice);
    let run: Run | undefined;
    if (name === 'variant' && shown.original) await variants?.replay(choice.value);
    else run = choice.run ?? (await variants?.load(choice.value));
    setLoadingChoice((current) => (current === choice ? null : current));
    if (run) onChoose(run);
  };
  const content = (close: () => void) => (
    <ul class="runs-list">
      {choices.map((choice, index) => {
        const isRepeated = choices.findIndex(({ variant }) => variant === choice.variant) < index;
        const variantInfo = !isRepeated && shown.picture.variants?.find((variant) => variant.name === choice.variant);
        const onClick = () => {
          close();
          if (choice.value !== value) void choose(choice);
        };
        return (
          <li key={choice.value}>
            <button
              type="button"
              value={choice.value}
              aria-current={choice.value === value}
              autofocus={choice.value === value}
              onClick={onClick}
            >
              <b>{choice.label}</b> {variantInfo && !variantInfo.correct && <small>{words.buggyVariant}</small>}
              {variantInfo && <span>{variantInfo.summary[lang]}</span>}
            </button>
          </li>
        );
      })}
    </ul>
  );
  const current = loadingChoice ?? choices.find((choice) => choice.value === value);
  return (
    <div class={`runs-choice runs-${name}`} aria-busy={loadingChoice !== null}>
      <span aria-hidden="true">{loadingChoice ? words.playing : label}</span>
      <button
        type="button"
        name={name}
        value={current?.value}
        aria-label={`${label}: ${current?.label}`}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => openPopup({ anchor: currentTarget, title: label, content })}
      >
        {current?.label}
      </button>
    </div>
  );
}
