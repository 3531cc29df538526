import { readdirSync, readFileSync } from 'node:fs';
import { runBranch } from '../../../src/simulator/engine/run.ts';
import { loadValidScenario } from './load.mjs';

const folder = new URL('../../../scenarios/', import.meta.url);

/** Up to 0.12.0, which `--against` can measure, the verdict has the second name. */
const passingVerdicts = ['as-expected', 'as-announced'];

/** Every lesson, loaded. */
export const lessons = readdirSync(folder)
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => loadValidScenario(readFileSync(new URL(file, folder), 'utf8')));

/** Plays every branch of `scenario` on `server`. */
export async function playScenario(scenario, server, options) {
  for (const branch of scenario.branches) {
    const { verdict } = await runBranch(scenario, branch, server, options);
    if (!passingVerdicts.includes(verdict)) throw new Error(`${scenario.id}: ${verdict}`);
  }
}
