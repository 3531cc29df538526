import { expect, test } from 'vitest';
import { renderDiagnostics } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { stepMistakes, stepMistakesSetup } from '../../../support/step-mistakes.ts';

test.each(stepMistakes)('%j', (step, english, russian) => {
  const text = `${stepMistakesSetup}  - ${step}\n`;
  const loaded = loadScenario(text);
  const said = (language: 'en' | 'ru') =>
    renderDiagnostics('x.yaml', text, loaded.kind === 'diagnostics' ? loaded.diagnostics : [], language)
      .split('\n')
      .filter((line) => line.startsWith('x.yaml'));
  expect(said('en')).toEqual([`x.yaml:${english}`]);
  expect(said('ru')).toEqual([`x.yaml:${russian}`]);
});
