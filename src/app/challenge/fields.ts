import type { Scenario } from '../../simulator/scenario/scenario.js';

/** Returns the field names that a process's code can read from its records or requests. */
export function availableFields(process: string, { branches, processes, events }: Scenario): string[] {
  const requests = (branches[0]?.steps ?? []).flatMap((step) => (step.action === 'run' && step.request ? [step] : []));
  if (!processes.find(({ name }) => name === process)?.consumer)
    return Object.keys(requests.find(({ actor }) => actor === process)?.request ?? {});
  try {
    const record = events[0] ? Object(JSON.parse(events[0].value ?? '')) : (requests[0]?.request ?? {});
    return [...new Set([...Object.keys(record), 'value'])];
  } catch {
    return ['value'];
  }
}
