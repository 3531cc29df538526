import type { Run } from '../../simulator/engine/run.ts';
import { autoCommitsByDefault } from '../../simulator/scenario/consumer-defaults.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { polledRecords } from '../../simulator/trace/fetched-records.ts';

/** Whether a `restart` cuts a batch short that the search's `shutdown` would have finished. */
export function interruptsBatch({ trace }: Run, scenario: Scenario): boolean {
  const finishing = scenario.processes.filter((spec) => autoCommitsByDefault(scenario, spec));
  return finishing.some(({ name }) => {
    let unfinished = 0;
    for (const event of trace) {
      if (event.kind === 'operation' && event.actor === name) unfinished = polledRecords(event).length || unfinished;
      else if (event.kind === 'concluded' && event.process === name) unfinished--;
      else if (event.kind === 'process' && event.name === name) {
        if (event.state === 'stopped' && unfinished > 0) return true;
        unfinished = 0;
      }
    }
    return false;
  });
}
