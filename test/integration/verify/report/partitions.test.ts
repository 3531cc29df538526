import { describe, expect, test } from 'vitest';
import { listFittingCauses } from '../../../../src/verify/causes/explain.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, does, made, ofFile, type Sketch, type Step } from '../../../support/verify/result-fixtures.ts';

function fittingCauses(sketch: Sketch): string[] {
  const { result, baselineSummary } = made(sketch);
  return listFittingCauses(result, baselineSummary, ofFile.service).map(({ cause }) => cause);
}

function inOtherPartition(step: Step): Step {
  if (step.kind === 'fetched') return { ...step, partition: 1 };
  if (step.kind !== 'broker' || !('partition' in step.event)) return step;
  return { ...step, event: { ...step.event, partition: 1 } };
}

const hasOffset = (step: Step) => inOtherPartition(step) !== step;
const sketchesWithOffsets = Object.entries(causeSketches).filter(([, { steps }]) => steps.flat().some(hasOffset));

/** A consumer that reads on after its error has skipped the record, whichever partition it reads. */
const afterReadingOn: Readonly<Record<string, string[]>> = { 'commits-on-exit': ['skipped'], 'goes-on': ['skipped'] };

describe.each(sketchesWithOffsets)('%s', (cause, sketch) => {
  const steps = sketch.steps.flat();

  test('fits a record in the second partition', () => {
    expect(fittingCauses({ ...sketch, steps: steps.map(inOtherPartition) })).toEqual([cause]);
  });

  test.each([0, 7])('does not confuse its record with offset %i of the second partition', (offset) => {
    const otherSteps = [does.fetch(offset), does.offset(offset + 1)].map(inOtherPartition);
    const atEachPosition = [...steps.keys()].flatMap((index) =>
      fittingCauses({ ...sketch, steps: steps.toSpliced(index + 1, 0, ...otherSteps) }),
    );
    expect([...new Set(atEachPosition)]).toEqual([cause, ...(afterReadingOn[cause] ?? [])]);
  });
});

describe('a fetch from another partition', () => {
  const failed = [does.record(), does.error(changes.work)];
  const exits: Sketch = { ...causeSketches.skipped, more: { startsAtLatest: true } };
  const inBothPartitions = (fetch: Step, build: (step: Step) => Sketch) =>
    [fetch, inOtherPartition(fetch)].map((step) => fittingCauses(build(step)));

  test('is no redelivery after an exit', () => {
    const build = (fetch: Step) => ({ ...exits, steps: [...failed, does.exit, fetch] });
    expect(inBothPartitions(does.fetch(), build)).toEqual([[], ['starts-at-latest']]);
  });

  test('is no later record', () => {
    const build = (fetch: Step) => ({ ...exits, steps: [...failed, fetch, does.exit] });
    expect(inBothPartitions(does.fetch(7), build)).toEqual([[], ['starts-at-latest']]);
  });

  test('is no redelivery after the restart', () => {
    const restart = does.service('stopped', 'restarted');
    const build = (fetch: Step) => ({ ...causeSketches['not-retried'], steps: [...failed, restart, fetch] });
    expect(inBothPartitions(does.fetch(), build)).toEqual([['not-retried'], ['stops-trying']]);
  });
});
