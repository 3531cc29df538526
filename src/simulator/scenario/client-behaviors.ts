import type { Scenario } from './scenario.js';

export type ClientSetting = 'retries' | 'max.poll.records';

/** The settings that make a client retry, or a process poll a batch. Up to release 0.12.0, they did neither. */
export function listClientBehaviors(scenario: Scenario, branchName: string | null): ClientSetting[] {
  const branch = scenario.branches.find(({ name }) => name === branchName);
  const processes = (branch?.processes ?? scenario.processes).filter(({ module }) => !module?.isEntry);
  const senders = [...processes, ...(branch?.actors ?? scenario.actors)];
  const settings: ClientSetting[] = [];
  if (senders.some(({ producer }) => Number(producer.retries) > 0)) settings.push('retries');
  if (processes.some(({ consumer }) => Number(consumer?.config['max.poll.records']) > 1))
    settings.push('max.poll.records');
  return settings;
}
