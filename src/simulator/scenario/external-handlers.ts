import { Bug } from '../../common/base/assert.ts';
import { type ExternalHandler, externalHandlerVariantName } from '../../common/model/external-handler.ts';
import type { Operation } from '../../common/model/names.ts';
import type { LocalText } from '../../common/model/text.ts';
import { history } from '../programs/history/program.ts';
import { programOf } from '../programs/registry.ts';
import { retainedOptions } from '../programs/resolve-variant.ts';
import { emptyStateExpectation, type StepExpectation } from './expectation.ts';
import type { BranchSpec, Scenario, Step } from './scenario.ts';
import type { ProcessSpec } from './setup.ts';

type ExternalHandlers = ReadonlyMap<string, ExternalHandler>;

/**
 * Replaces the handlers of the named processes. Drops the expectations and the narration, which describe the built-in
 * programs, and keeps every step at its number. Check the names with {@link whyNotReplaceable} first.
 */
export function withExternalHandlers(scenario: Scenario, handlers: ExternalHandlers): Scenario {
  if (handlers.size === 0) return scenario;
  for (const name of handlers.keys()) {
    const why = whyNotReplaceable(scenario, name);
    if (why) throw new Bug(why.en);
  }
  const adaptedHandlers = adaptHandlers(scenario, handlers);
  return {
    ...scenario,
    teaches: null,
    processes: scenario.processes.map((spec) => replaceHandler(spec, adaptedHandlers.get(spec.name))),
    branches: scenario.branches.map((branch) => adaptBranch(branch, handlers)),
  };
}

/**
 * A fix challenge has its own tables, so a racing statement may contain no value of the record: `UPDATE totals SET
 * amount = 30`. As background work, it could not be paused, and a search would miss the race.
 */
export function adaptHandlers({ challenge }: Scenario, handlers: ExternalHandlers): ExternalHandlers {
  if (challenge?.kind !== 'fix') return handlers;
  return new Map([...handlers].map(([name, handler]) => [name, { ...handler, tracesAllSql: true }]));
}

/** Replaces each external handler with the default variant of the built-in program, such as `inbox`. */
export function withBuiltInHandlers(scenario: Scenario): Scenario {
  const processes = scenario.processes.map(({ externalHandler, ...spec }) =>
    externalHandler ? { ...spec, variant: programOf(spec).defaultVariant } : spec,
  );
  return { ...scenario, processes };
}

/** The built-in program that a command replaces if it names no process: `history`, or else the only consumer program. */
export function replacedProgram(processes: readonly ProcessSpec[]): string | null {
  const programs = [...new Set(processes.flatMap(({ consumer, program }) => (consumer ? program : [])))];
  if (programs.includes(history.name)) return history.name;
  return programs.length === 1 ? (programs[0] ?? null) : null;
}

/** The external handlers of a scenario, by process name. */
export function listExternalHandlers({ processes }: Scenario): ExternalHandlers {
  return new Map(processes.flatMap(({ name, externalHandler }) => (externalHandler ? [[name, externalHandler]] : [])));
}

/** Explains why an external handler cannot run as the process `name`, or returns null if it can. */
export function whyNotReplaceable({ processes, actors }: Scenario, name: string): LocalText | null {
  const spec = processes.find((process) => process.name === name);
  if (spec?.consumer) return null;
  if (spec) {
    return {
      en: `${name} reads no records from Kafka. Your handler gets records on its standard input, so it can replace only a consumer.`,
      ru: `${name} не читает записи из Kafka. Ваш обработчик получает записи через stdin, поэтому заменить им можно только консьюмер.`,
    };
  }
  if (actors.some((actor) => actor.name === name)) {
    return {
      en: `${name} is an actor: the steps list its operations, so it has no program to replace.`,
      ru: `${name} — актор: его операции заданы шагами, и программы, которую можно заменить, у него нет.`,
    };
  }
  return { en: `The scenario has no process ${name}.`, ru: `В сценарии нет процесса ${name}.` };
}

function replaceHandler(spec: ProcessSpec, externalHandler: ExternalHandler | undefined): ProcessSpec {
  if (!externalHandler) return spec;
  const program = programOf(spec);
  const programOptions = retainedOptions(program, program.defaultVariant, spec.programOptions);
  return { ...spec, variant: externalHandlerVariantName, programOptions, externalHandler };
}

function adaptBranch(branch: BranchSpec, handlers: ExternalHandlers): BranchSpec {
  const variants = [...(branch.byVariant ?? [])].map(([name, spec]) => [name, adaptBranch(spec, handlers)] as const);
  return {
    ...branch,
    steps: branch.steps.map((step) => adaptStep(step, handlers)),
    end: emptyStateExpectation,
    ...(branch.byVariant && { byVariant: new Map(variants) }),
  };
}

function adaptStep(original: Step, handlers: ExternalHandlers): Step {
  const step: Step = { ...original, ask: null, quiz: null, say: null, expect: expectedActorError(original) };
  if (step.action === 'check') return { ...step, state: emptyStateExpectation };
  if (step.action !== 'run' || !handlers.has(step.actor)) return step;
  const { faults, until } = step;
  const pausesAtOperation = until !== null && until !== 'idle';
  return { ...step, faults: faults.map(renameMark), until: pausesAtOperation ? renameMark(until) : until };
}

/** Renames `mark` to `tryInbox`, the name of every external handler write to a `marker` table. */
function renameMark<Target extends { readonly operation: Operation }>(target: Target): Target {
  return target.operation === 'mark' ? { ...target, operation: 'tryInbox' } : target;
}

/** Keeps only the error expectations of an actor's step, because an unexpected error would fail the run. */
function expectedActorError({ action, expect }: Step): StepExpectation | null {
  if (action === 'run' || !expect) return null;
  if (!expect.error && !expect.client) return null;
  const clearedResults = {
    outcome: null,
    rows: null,
    count: null,
    tag: null,
    blocked: null,
    resumed: null,
    records: null,
  };
  return { ...expect, ...clearedResults, state: emptyStateExpectation };
}
