import type { Derivation } from '../../scenario/generate/derivation.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import { loadScript, writeScript } from './single-run.js';

/** Generates the scenario that tests a condition. It remembers its origin, so that a token works with the user's file. */
export function deriveScenario(base: BaseScenario, derivation: Derivation): BaseScenario {
  const { steps, instances, split } = derivation;
  const source = writeScript({ ...base, processes: 1, instances: new Map(instances), split }, steps);
  const { scenario } = loadScript(source);
  return { source, scenario, branch: null, variant: null, processes: 1, origin: { base, derivation } };
}
