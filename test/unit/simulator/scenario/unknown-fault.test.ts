import { describe, expect, test } from 'vitest';
import { FAULT_KINDS } from '../../../../src/common/model/fault.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { scenarioAround } from '../../../support/example.ts';

const forms = [
  'timeout',
  '{kind: timeout}',
  '{timeout: 5s}',
  '{occurrence: 2, timeout: 5s}',
  '[timeout]',
  '[{kind: timeout}]',
];

describe.each(['run: history', 'W1: COMMIT'])('on "%s"', (step) => {
  const errorsOf = (fault: string) => {
    const loaded = loadScenario(
      scenarioAround(`actors: {W1: {database: history}}\nsteps:\n  - ${step}\n    fault: ${fault}`),
    );
    return loaded.kind === 'scenario' ? [] : loaded.diagnostics;
  };

  test.each([...forms, ...forms.map((form) => `{commit: ${form}}`)])('%s is one unknown fault', (fault) => {
    expect(errorsOf(fault).map(({ code, args }) => [code, args])).toEqual([
      ['unknown-name', { what: 'fault', name: 'timeout', nearest: [], known: FAULT_KINDS }],
    ]);
  });

  test.each([
    ['{comit: lost-reply}', 'fault-not-in-step'],
    ['{commit: {delay: 5s, ocurrence: 2}}', 'unknown-key'],
    ['{commit: {kind: delay}}', 'wrong-value'],
  ])('%s produces a different error', (fault, code) => {
    expect(errorsOf(fault).map((error) => error.code)).toEqual([code]);
  });
});
