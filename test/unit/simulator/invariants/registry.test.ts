import { describe, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import { INVARIANTS, type InvariantName } from '../../../../src/common/model/names.ts';
import { InvariantMonitor } from '../../../../src/simulator/invariants/registry.ts';
import type { Observation } from '../../../../src/simulator/trace/event.ts';
import { TraceBuilder } from '../../../support/trace-builder.ts';

describe('the monitor', () => {
  test('lists the chosen invariants in the order of the registry', () => {
    const monitor = new InvariantMonitor(['drained', 'repository-contract', 'one-row-per-event']);
    expect(monitor.verdicts()).toEqual([
      { name: 'one-row-per-event', applies: true, verdict: 'not-exercised', evidence: [], furtherEvidence: 0 },
      { name: 'repository-contract', applies: false, verdict: 'not-exercised', evidence: [], furtherEvidence: 0 },
      { name: 'drained', applies: true, verdict: 'not-exercised', evidence: [], furtherEvidence: 0 },
    ]);
  });

  test('knows every invariant', () => {
    expect(new InvariantMonitor(INVARIANTS).verdicts().map(({ name }) => name)).toEqual(INVARIANTS);
  });

  test('has no verdict for an invariant that was not chosen', () => {
    expect(new InvariantMonitor(['drained']).verdicts().map(({ name }) => name)).toEqual(['drained']);
  });

  test('gives verdicts at any time, and keeps observing', () => {
    const monitor = new InvariantMonitor(['no-lost-event']);
    const said: string[] = [];
    for (const event of new TraceBuilder().step().record('e1').commit(1).pair('e1').events) {
      monitor.observe(event);
      said.push(`${event.kind}: ${monitor.verdicts()[0]?.verdict}`);
    }
    expect(said).toEqual([
      'world-began: not-exercised',
      'step-began: not-exercised',
      'record-appended: holds',
      'offset-committed: violated',
      'rows-committed: holds',
    ]);
  });
});

const many = limits.evidencePieces + 2;

/** Violates an invariant once, with different evidence for each number. */
const breaking: Readonly<Record<InvariantName, (trace: TraceBuilder, number: number) => void>> = {
  'one-row-per-event': (trace, number) => trace.pair(`e${number}`).insert('history.history_events', `e${number}`),
  'marker-with-row': (trace, number) => trace.insert('history.inbox', `e${number}`),
  'no-lost-event': (trace, number) => trace.record(`e${number}`).commit(number),
  'no-phantom-event': (trace, number) => trace.record(`e${number}`),
  'effect-once': (trace, number) => trace.effect('mail', `e${number}`).effect('mail', `e${number}`),
  'key-order': (trace, number) =>
    trace
      .insert('tickets.outbox', `e${number}`, null)
      .insert('tickets.outbox', `f${number}`, null)
      .record(`f${number}`, { key: `k${number}` })
      .record(`e${number}`, { key: `k${number}` }),
  'read-your-writes': (trace, number) => trace.writes('U', `i${number}`, 'a').reads('U', `i${number}`),
  'monotonic-reads': (trace, number) =>
    trace.writes('W', `i${number}`, 'a').reads('U', `i${number}`, 'a').reads('U', `i${number}`),
  'contiguous-checkpoint': (trace, number) => trace.record(`e${number}`).commit(number),
  'honest-outcome': (trace, number) => trace.record(`e${number}`).concluded('applied', number - 1),
  'repository-contract': (trace) => trace.unit().call('commit'),
  drained: (trace, number) => trace.drain().insert('tickets.outbox', `e${number}`, null),
};

describe('evidence', () => {
  test.each(INVARIANTS)('of %s is truncated at its limit', (name) => {
    const pieces = [limits.evidencePieces - 1, limits.evidencePieces, many].map((count) => {
      const trace = new TraceBuilder().step();
      for (let number = 1; number <= count; number++) breaking[name](trace, number);
      const { verdict, evidence } = trace.verdict(name);
      return [verdict, evidence.length];
    });
    expect(pieces).toEqual([
      ['violated', limits.evidencePieces - 1],
      ['violated', limits.evidencePieces],
      ['violated', limits.evidencePieces],
    ]);
  });

  test('keeps the first pieces, in order', () => {
    const trace = new TraceBuilder().step();
    for (let number = 1; number <= many; number++) breaking['marker-with-row'](trace, number);
    expect(trace.verdict('marker-with-row').evidence.map(({ args }) => args.event)).toEqual(
      Array.from({ length: limits.evidencePieces }, (_, index) => `e${index + 1}`),
    );
  });
});

describe('a trace that cannot show everything', () => {
  test.each<[Observation, InvariantName[]]>([
    ['operations', ['read-your-writes', 'monotonic-reads', 'repository-contract']],
    ['positions', ['contiguous-checkpoint']],
    ['outcomes', ['key-order', 'contiguous-checkpoint', 'honest-outcome', 'repository-contract']],
  ])('without %s leaves %j not exercised, and still checks the others', (observation, expected) => {
    const verdicts = INVARIANTS.map((name) => {
      const trace = new TraceBuilder({ unobserved: [observation] }).step();
      breaking[name](trace, 1);
      return [name, trace.verdict(name).verdict];
    });
    expect(verdicts).toEqual(INVARIANTS.map((name) => [name, expected.includes(name) ? 'not-exercised' : 'violated']));
  });
});
