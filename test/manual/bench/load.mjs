import { loadScenario } from '../../../out/simulator/scenario/load.js';

export function loadValidScenario(source) {
  const loaded = loadScenario(source);
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.scenario;
}
