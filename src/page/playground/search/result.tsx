import { Fragment } from 'preact';
import type { SearchResult } from '../../../course/playground/search.ts';
import type { StepSummary } from '../../../explore/report/counterexample.ts';
import type { CounterexampleView } from '../../../explore/report/first-example.ts';
import type { Playground } from '../use-playground.ts';
import { searchLabels } from './labels.ts';
import { Checklist, FaultTable, Statistics } from './tables.tsx';
import type { Example } from './use-example.ts';

interface Props {
  readonly result: SearchResult;
  readonly playground: Playground;
  readonly example: Example;
  readonly onSearchVariant: ((name: string) => void) | null;
}

export function Result({
  result: { report, counterexample, buggyVariant },
  playground,
  example,
  onSearchVariant,
}: Props) {
  const labels = searchLabels[playground.lang];
  const { checklist, failures, warnings, covered, shortest, errors, matrix, statistics } = report[playground.lang];
  return (
    <>
      <Checklist checklist={checklist} />
      {warnings.length + covered.length > 0 && (
        <div class="search-notes">
          {warnings.map((text) => (
            <p key={text} class="search-fault">
              {text}
            </p>
          ))}
          {covered.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      )}
      {shortest && counterexample && (
        <>
          <ExampleButtons counterexample={counterexample} playground={playground} example={example} />
          <CounterexampleSteps view={shortest} />
        </>
      )}
      {failures.map(({ title, situation, findings, cause, scenario, steps, drain, advice }) => (
        <Fragment key={title}>
          <h3 class="playground-heading">{title}</h3>
          <Paragraphs texts={[situation, ...findings, ...cause]} />
          {scenario && <ExampleButtons counterexample={scenario} playground={playground} example={example} />}
          <Steps steps={steps} />
          <Paragraphs texts={[...drain.flat(), ...advice]} />
        </Fragment>
      ))}
      {errors.map(({ title, steps, finding }) => (
        <Fragment key={title}>
          <h3 class="playground-heading">{title}</h3>
          <Steps steps={steps} />
          <p class="search-fault">{finding}</p>
        </Fragment>
      ))}
      {buggyVariant && onSearchVariant && (
        <>
          <div class="playground-row">
            <button
              type="button"
              class="playground-button playground-primary"
              onClick={() => onSearchVariant(buggyVariant.name)}
            >
              {labels.buggyVariant}
            </button>
          </div>
          <p class="playground-hint">
            <b>{buggyVariant.name}</b> {buggyVariant.summary[playground.lang]}
          </p>
        </>
      )}
      <FaultTable matrix={matrix} />
      <Statistics statistics={statistics} />
    </>
  );
}

function ExampleButtons({
  counterexample,
  playground,
  example,
}: Pick<Props, 'playground' | 'example'> & { readonly counterexample: string }) {
  const labels = searchLabels[playground.lang];
  const isShown = example.shownText === counterexample;
  return (
    <div class="playground-row">
      <button
        type="button"
        class={isShown ? 'playground-button' : 'playground-button playground-primary'}
        onClick={() => (isShown ? example.leave() : example.show(counterexample))}
      >
        {isShown ? labels.back : labels.show}
      </button>
      {isShown && (
        <button type="button" class="playground-button" onClick={() => playground.openPanel('share')}>
          {labels.share}
        </button>
      )}
    </div>
  );
}

function Paragraphs({ texts }: { readonly texts: readonly string[] }) {
  return (
    <div class="search-notes">
      {texts.map((text, index) => (
        <p key={index}>{text}</p>
      ))}
    </div>
  );
}

export function CounterexampleSteps({ view: { title, steps, findings } }: { readonly view: CounterexampleView }) {
  return (
    <>
      <h3 class="playground-heading">{title}</h3>
      <Steps steps={steps} />
      <Paragraphs texts={findings} />
    </>
  );
}

function Steps({ steps }: { readonly steps: readonly StepSummary[] }) {
  return (
    <ol class="search-steps">
      {steps.map(({ number, heading, operations, faults }, index) => (
        <li key={index} value={number ?? index + 1}>
          <p>{heading}</p>
          {operations !== '' && <p class="playground-hint">{operations}</p>}
          {faults.length > 0 && <p class="search-fault">{faults.join(' ')}</p>}
        </li>
      ))}
    </ol>
  );
}
