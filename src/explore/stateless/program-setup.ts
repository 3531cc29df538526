import type { OwnProgram } from '../../model/own-program.js';
import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import { withOwnPrograms } from '../../scenario/own-programs.js';
import type { Scenario } from '../../scenario/scenario.js';
import { prepareSetup, type RunSetup } from '../free-run/setup.js';

export type OwnPrograms = ReadonlyMap<string, OwnProgram>;

/** Like `prepareSetup`, with own programs. A copy of a process, such as `history-2`, runs the program of its original. */
export function setupWithPrograms(base: BaseScenario, programs: OwnPrograms): RunSetup {
  const setup = prepareSetup(base);
  const originalOf = (name: string) =>
    base.scenario.processes.some((each) => each.name === name) ? name : name.replace(/-\d+$/, '');
  return { ...setup, scenario: attachPrograms(setup.scenario, (name) => programs.get(originalOf(name))) };
}

export function attachPrograms(scenario: Scenario, programOf: (process: string) => OwnProgram | undefined): Scenario {
  const programs = scenario.processes.flatMap(({ name }) => {
    const program = programOf(name);
    return program ? [[name, program] as const] : [];
  });
  return withOwnPrograms(scenario, new Map(programs));
}
