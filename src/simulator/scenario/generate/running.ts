import type { Node, YAMLMap } from 'yaml';
import type { Scenario } from '../scenario.ts';
import { asMap } from './step-node.ts';

/**
 * New steps must not change which processes run from the beginning, so this writes it down. In a search, all of them
 * do. `processes` has an entry for each instance.
 */
export function writeRunning(
  processes: YAMLMap,
  { scenario, asWritten }: { readonly scenario: Scenario; readonly asWritten?: boolean },
  steps: readonly Node[],
): void {
  const started = new Set(steps.map((step) => asMap(step).get('start')));
  for (const { name, instanceOf, isAbsent } of scenario.processes) {
    const entry = asMap(processes.get(name));
    if (asWritten && isAbsent) entry.set('running', false);
    else if (started.has(name) || (instanceOf && started.has(instanceOf))) entry.set('running', true);
    else entry.delete('running');
  }
}
