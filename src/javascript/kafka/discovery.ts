// A run stops at the first topic, group or process that its scenario lacks. To name the others in the same message, the
// scenario runs again with what was missing, until nothing is. These runs give no verdict.

import { assert, assertDefined } from '../../common/base/assert.ts';
import { ModuleFailed } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { runBranch } from '../../simulator/engine/run.ts';
import type { World, WorldOptions } from '../../simulator/engine/world/world.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import type { Scenario, Step } from '../../simulator/scenario/scenario.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { ProgramProcess } from '../instance/operation-source.ts';
import { fail } from '../problems/problems.ts';
import { ObservedModule } from '../scope/observed-module.ts';
import {
  type Additions,
  deadLetterName,
  describeAdditions,
  findProcessKey,
  mergeAdditions,
  replaceByName,
} from './additions.ts';

/** A service may invent a topic for each record. */
const maxRuns = 30;

/** The scenarios of these runs, which must not start runs of their own. */
const dryRunScenarios = new WeakSet<Scenario>();

/** Only a `World` runs modules, although a process knows it by a narrower type. */
export function readWorldOptions({ world }: ProgramProcess): WorldOptions {
  return (world as World).options;
}

export class MissingSetup extends ModuleFailed {
  readonly process: ProgramProcess;
  readonly location: string | null;
  readonly problem: LocalText;
  readonly additions: Additions;

  constructor(process: ProgramProcess, location: string | null, problem: LocalText, additions: Additions) {
    const { scenario, branch } = readWorldOptions(process);
    const advice = describeAdditions(additions, { groups: branch.groups, processes: scenario.processes });
    const text = { en: `${problem.en}\n${advice.en}`, ru: `${problem.ru}\n${advice.ru}` };
    super(fail('unsupported', { name: process.name, location }, text).text, 'unsupported');
    this.process = process;
    this.location = location;
    this.problem = problem;
    this.additions = additions;
  }

  override async complete(): Promise<ModuleFailed> {
    const { process, location, problem } = this;
    const options = readWorldOptions(process);
    if (dryRunScenarios.has(options.scenario)) return this;
    const withoutFaults = await discover(options, this.additions, false);
    // A handler may use its dead-letter topic only after an error.
    const used = await discover(options, withoutFaults, true);
    const created = addCreatedTopics(options, used);
    // A pattern may match a created topic.
    const all = created.topics.length > used.topics.length ? await discover(options, created, false) : used;
    return new MissingSetup(process, location, problem, assignDeadLetters(options, all));
  }
}

async function discover(options: WorldOptions, known: Additions, failsSql: boolean): Promise<Additions> {
  let additions = known;
  for (let run = 0; run < maxRuns; run++) {
    const { scenario, branch } = prepareDryRun(options, additions, failsSql);
    dryRunScenarios.add(scenario);
    // The user's next run reports any other problem.
    const end = await runBranch(scenario, branch, options.server, { variant: options.variant }).catch(
      (error: unknown) => error,
    );
    if (!(end instanceof MissingSetup)) break;
    // With a random group id, each new process would ask for another.
    const isFromNewProcess = !options.scenario.processes.some(({ name }) => name === end.process.name);
    if (isFromNewProcess && end.additions.handlers.length > 0) break;
    additions = mergeAdditions(additions, end.additions);
  }
  return additions;
}

/** A service creates the topics that it may use, even if no record of the scenario makes it do so. */
function addCreatedTopics({ scenario: { processes, topics } }: WorldOptions, additions: Additions): Additions {
  const created = processes.flatMap(({ module }) =>
    module instanceof ObservedModule ? [...module.createdTopics] : [],
  );
  const missing = created.filter((topic) => !topics.some(({ name }) => name === topic));
  return mergeAdditions(additions, { topics: missing, groups: [], handlers: [] });
}

/** For the dead-letter topics that the service has only created or subscribed to. */
function assignDeadLetters({ scenario, branch }: WorldOptions, known: Additions): Additions {
  const entries = applyHandlers(scenario.processes, known).filter(({ module }) => module?.isEntry);
  let additions = known;
  for (const topic of known.topics.filter((name) => deadLetterName.test(name))) {
    const groups = replaceByName(branch.groups, additions.groups);
    if (groups.some(({ deadLetter }) => deadLetter === topic)) continue;
    const candidates = groups.filter(
      (group) =>
        group.deadLetter === undefined &&
        !topicsOf(group).includes(topic) &&
        entries.some(({ consumer }) => consumer?.group === group.name),
    );
    const namesake = candidates.find((group) => [group.name, ...topicsOf(group)].some((name) => topic.includes(name)));
    const group = namesake ?? candidates[0];
    if (group) additions = { ...additions, groups: replaceByName(additions.groups, [{ ...group, deadLetter: topic }]) };
  }
  return additions;
}

/** A handler with the default settings, and the steps that make its first statement for a record violate a constraint. */
function linkTemplate(name: string): { readonly handler: ProcessSpec; readonly steps: readonly Step[] } {
  const loaded = loadScenario(`id: template
databases: { db: { schema: SELECT 1 } }
topics: { in: { partitions: 1 } }
groups: { group: { topic: in } }
processes: { template-handler: { program: handler, database: db, group: group, code: SELECT 1 } }
steps:
  - run: { process: template-handler, until: fetch }
  - { run: template-handler, fault: { sql: { error: "23514" } } }`);
  assert(loaded.kind === 'scenario', 'the template of a handler is invalid');
  const { processes, branches } = loaded.scenario;
  const steps = branches.flatMap((branch) => branch.steps.map((step) => ({ ...step, actor: name })));
  return { handler: { ...assertDefined(processes[0], 'handler'), name, programOptions: {} }, steps };
}

function applyHandlers(processes: readonly ProcessSpec[], { handlers }: Additions): ProcessSpec[] {
  const added = handlers
    .filter(({ name }) => !processes.some((spec) => findProcessKey(spec) === name))
    .map(({ name, model: { database, module } }) => ({
      ...linkTemplate(name).handler,
      database,
      ...(module && { module }),
    }));
  return [...processes, ...added].map((spec) => {
    const { consumer, module } = spec;
    const group = handlers.find(({ name }) => name === findProcessKey(spec))?.group;
    return {
      ...spec,
      ...(consumer && group !== undefined && { consumer: { ...consumer, group } }),
      ...(module instanceof ObservedModule && module.entry && { module: module.copyQuietly() }),
    };
  });
}

function prepareDryRun({ scenario, branch }: WorldOptions, additions: Additions, failsSql: boolean) {
  const topics = [...scenario.topics, ...additions.topics.map((name) => ({ name, partitions: 1, config: {} }))];
  const processes = applyHandlers(scenario.processes, additions);
  const handlers = processes.filter(({ module, consumer }) => module?.isEntry && consumer).map(({ name }) => name);
  const otherSteps = branch.steps.filter((step) => !('actor' in step && handlers.includes(step.actor)));
  const { processes: _processes, byVariant: _byVariant, ...ownBranch } = branch;
  return {
    scenario: { ...scenario, topics, processes },
    branch: {
      ...ownBranch,
      groups: replaceByName(branch.groups, additions.groups),
      steps: failsSql ? [...otherSteps, ...handlers.flatMap((name) => linkTemplate(name).steps)] : branch.steps,
      // The drain runs the processes that no step does.
      invariants: [...new Set([...branch.invariants, 'drained' as const])],
    },
  };
}
