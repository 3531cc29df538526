import { loadScenario } from '../../../src/simulator/scenario/load.ts';

export function loadValidScenario(source) {
  const loaded = loadScenario(source);
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.scenario;
}
