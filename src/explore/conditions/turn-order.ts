// A derived search stays small because some processes move only when no other can. These functions name them.

import { declaredName, listDeclared } from '../../common/model/instance-name.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';

function listNames({ processes }: Scenario, isLast: (spec: ProcessSpec) => unknown): string[] {
  return [...new Set(processes.filter(isLast).map(declaredName))];
}

/**
 * Interleaves `subject` with everything that shares its database. Consumers elsewhere meet it only in Kafka, where a
 * later reader sees the same records. The default subject is the process that gets the inputs.
 */
export function interleaveWithNeighbors(scenario: Scenario, subject?: ProcessSpec): string[] {
  const { processes } = scenario;
  const { database, consumer } = subject ?? processes.find((spec) => !spec.consumer) ?? processes[0] ?? {};
  return listNames(scenario, (spec) =>
    consumer ? spec.database === database : spec.consumer && spec.database !== database,
  );
}

/** All inputs arrive before a poller or a consumer works. */
export function receiveInputsFirst(scenario: Scenario): string[] {
  return listNames(scenario, (spec) => !programOf(spec).request);
}

/** A poller finds the rows of all inputs at once, even if a consumer writes them. Without one, the consumers wait. */
export function fillBatches(scenario: Scenario): string[] {
  const pollers = listNames(scenario, (spec) => !programOf(spec).request && !spec.consumer);
  return pollers.length > 0 ? pollers : receiveInputsFirst(scenario);
}

/** Pollers and consumers finish their work before an endpoint goes on. A record can wait in Kafka instead. */
export function finishWorkFirst(scenario: Scenario): string[] {
  // One program has only one order, and an equal list lets the caller drop the second search.
  if (listDeclared(scenario.processes).length === 1) return receiveInputsFirst(scenario);
  const endpoints = listNames(scenario, (spec) => programOf(spec).request);
  return endpoints.length > 0 ? endpoints : listNames(scenario, ({ consumer }) => consumer);
}

/** Interleaves the instances of `subject` only with each other. */
export function interleaveInstances(scenario: Scenario, subject: ProcessSpec): string[] {
  return programOf(subject).request ? receiveInputsFirst(scenario) : [declaredName(subject)];
}
