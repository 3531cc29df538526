import { UsageError } from '../../../common/model/errors.ts';
import type { ExternalHandler } from '../../../common/model/external-handler.ts';
import { adaptExample } from '../../../common/text/shell.ts';
import type { LoadedScenario } from '../../load/load.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import { programOf } from '../../programs/registry.ts';
import { replacedProgram, withExternalHandlers } from '../../scenario/external-handlers.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import { childProgram } from './child-program.ts';
import type { ProgramFlags } from './program-options.ts';

/** Replaces the programs that `--program` names. @throws UsageError if it does not fit the scenario. */
export function applyProgramFlags(loaded: LoadedScenario, flags: ProgramFlags): LoadedScenario {
  if (!flags.program) return loaded;
  const { scenario } = loaded;
  return { ...loaded, scenario: programReplacer([scenario], flags)(scenario) ?? scenario };
}

/** @throws UsageError if `--variant` names a variant of a program that `--program` has replaced. */
export function checkVariantNotReplaced({ processes }: Scenario, variant: string | undefined): void {
  const spec = processes.find(
    (process) => process.externalHandler && programOf(process).variants.some(({ name }) => name === variant),
  );
  if (spec) throw new UsageError(simulatorMessages().programFlag.variantReplaced(spec.name));
}

/**
 * Returns a function that applies `--program` to one of the scenarios, or returns null if it has nothing to replace.
 * @throws UsageError if a flag value applies to none of the scenarios.
 */
export function programReplacer(
  scenarios: readonly Scenario[],
  flags: ProgramFlags,
): (scenario: Scenario) => Scenario | null {
  const texts = simulatorMessages().programFlag;
  const processes = scenarios.flatMap((scenario) => scenario.processes);
  const consumers = processes.filter(isConsumer);
  if (consumers.length === 0) throw new UsageError(texts.noConsumer);
  // The key is null for a value that names no process.
  const handlerByProcess = new Map<string | null, ExternalHandler>();
  for (const text of flags.program ?? []) {
    const { name, command } = splitValue(text, processes);
    if (handlerByProcess.has(name)) throw new UsageError(adaptExample(texts.duplicateCommand(name)));
    handlerByProcess.set(name, childProgram(command, flags));
  }
  const findNamedHandler = ({ name, instanceOf }: ProcessSpec) =>
    handlerByProcess.get(name) ?? handlerByProcess.get(instanceOf ?? name);
  const defaultReplacedProgram = handlerByProcess.has(null)
    ? defaultProgram(consumers.filter((spec) => !findNamedHandler(spec)))
    : null;
  return (scenario) => {
    const programs = scenario.processes.filter(isConsumer).flatMap((spec) => {
      const { name, program } = spec;
      const defaultHandler = program === defaultReplacedProgram ? handlerByProcess.get(null) : undefined;
      const handler = findNamedHandler(spec) ?? defaultHandler;
      return handler ? [[name, handler] as const] : [];
    });
    return programs.length === 0 ? null : withExternalHandlers(scenario, new Map(programs));
  };
}

/**
 * Splits `[process=]COMMAND`. An uppercase prefix that is not a process name is an environment variable, as in `DEBUG=1
 * ./history`.
 */
function splitValue(text: string, processes: readonly ProcessSpec[]): { name: string | null; command: string } {
  const nameAndCommand = /^([\p{L}\d_.-]+)=(.*)$/su;
  const [, name, command = ''] = nameAndCommand.exec(text) ?? [];
  const matchingProcesses = processes.filter((process) => process.name === name || process.instanceOf === name);
  if (name === undefined) return { name: null, command: text };
  const isEnvironmentVariable = matchingProcesses.length === 0 && /^[A-Z_][A-Z\d_]*$/.test(name);
  if (isEnvironmentVariable) return { name: null, command: text };
  if (matchingProcesses.some(isConsumer)) return { name, command };
  const { noProcess, notConsumer } = simulatorMessages().programFlag;
  const describeProblem = matchingProcesses.length === 0 ? noProcess : notConsumer;
  throw new UsageError(describeProblem(name, formatNames(processes.filter(isConsumer))));
}

/**
 * Returns the built-in program to replace if the flag names no process. One command cannot replace several different
 * programs.
 */
function defaultProgram(consumers: readonly ProcessSpec[]): string {
  if (consumers.length === 0)
    throw new UsageError(adaptExample(simulatorMessages().programFlag.duplicateCommand(null)));
  const program = replacedProgram(consumers);
  if (program === null)
    throw new UsageError(adaptExample(simulatorMessages().programFlag.whichProcess(formatNames(consumers))));
  return program;
}

function isConsumer({ consumer }: ProcessSpec): boolean {
  return consumer !== null;
}

function formatNames(processes: readonly ProcessSpec[]): string {
  return [...new Set(processes.map(({ name }) => name))].join(', ');
}
