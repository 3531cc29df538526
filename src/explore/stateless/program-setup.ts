import type { ExternalHandler } from '../../common/model/external-handler.ts';
import { findInstanceSpec } from '../../common/model/instance-name.ts';
import { listExternalHandlers, withExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { prepareSetup, type RunSetup } from '../free-run/setup.ts';

export type ExternalHandlers = ReadonlyMap<string, ExternalHandler>;

/**
 * Like `prepareSetup`, with external handlers. An extra instance of a process, such as `history-2`, runs the same
 * handler as the original.
 */
export function setupWithPrograms(base: BaseScenario, programs: ExternalHandlers): RunSetup {
  const setup = prepareSetup(base);
  const originalOf = (name: string) => findInstanceSpec(name, base.scenario.processes)?.name ?? name;
  const scenario = attachPrograms(setup.scenario, (name) => programs.get(originalOf(name)));
  const redeliverableProcesses = [...listExternalHandlers(scenario).keys()];
  // The scenario does not show whether an external handler's SQL reads the clock.
  const time = { ...setup.time, isClockRead: setup.time.isClockRead || redeliverableProcesses.length > 0 };
  return { ...setup, scenario, time, redeliverableProcesses };
}

export function attachPrograms(
  scenario: Scenario,
  findProgram: (process: string) => ExternalHandler | undefined,
): Scenario {
  const programs = scenario.processes.flatMap(({ name }) => {
    const program = findProgram(name);
    return program ? [[name, program] as const] : [];
  });
  return withExternalHandlers(scenario, new Map(programs));
}
