import { Fragment } from 'preact';
import type { SearchResult } from '../../../app/playground/search.js';
import type { StepSummary } from '../../../output/report/explore/counterexample.js';
import type { CounterexampleView } from '../../../output/report/explore/view.js';
import type { Playground } from '../use-playground.js';
import { searchLabels } from './labels.js';
import { FaultTable, Statistics } from './tables.js';
import type { Example } from './use-example.js';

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
  const { warnings, covered, shortest, errors, matrix, statistics } = report[playground.lang];
  const isShown = example.shownText === counterexample;
  return (
    <>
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
          <CounterexampleSteps view={shortest} />
        </>
      )}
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

export function CounterexampleSteps({ view: { title, steps, findings } }: { readonly view: CounterexampleView }) {
  return (
    <>
      <h3 class="playground-heading">{title}</h3>
      <Steps steps={steps} />
      <div class="search-notes">
        {findings.map((text, index) => (
          <p key={index}>{text}</p>
        ))}
      </div>
    </>
  );
}

function Steps({ steps }: { readonly steps: readonly StepSummary[] }) {
  return (
    <ol class="search-steps">
      {steps.map(({ heading, operations, faults }, index) => (
        <li key={index}>
          <p>{heading}</p>
          {operations !== '' && <p class="playground-hint">{operations}</p>}
          {faults.length > 0 && <p class="search-fault">{faults.join(' ')}</p>}
        </li>
      ))}
    </ol>
  );
}
