import { packItems } from '../../../common/text/layout.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { processVariant } from '../../engine/participants/variant.ts';
import { programOf } from '../../programs/registry.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';
import { listParticipants } from './tables.ts';

/** A directed graph: maps each node to the nodes it sends data to. A node is `actor X`, `database X` or `topic X`. */
type Flows = Map<string, Set<string>>;

const maxChains = 8;
const maxNames = 4;

/** The diagram under the report's title, such as `topic ──▶ consumer ──▶ database`. */
export function dataFlowLines(
  scenario: Scenario,
  branches: readonly BranchSpec[],
  world: WorldState,
  format: Formatter,
): string[] {
  const label = (node: string) => {
    const [kind, name = ''] = node.split(' ');
    if (kind !== 'database') return kind === 'topic' ? format.words.topic(name) : name;
    const tables = [...(world.databases.get(name)?.keys() ?? [])];
    if (world.replicas.has(name)) return format.words.replica(name);
    const listsTables = world.databases.size === 1 && tables.length > 0 && tables.length <= maxNames;
    return listsTables ? tables.join(', ') : format.words.database(name);
  };
  const chains = splitIntoChains(buildFlowGraph(scenario, branches));
  const formatStage = (nodes: readonly string[]) =>
    nodes.slice(0, maxNames).map(label).sort().join(', ') + (nodes.length > maxNames ? ', …' : '');
  return [
    ...chains.slice(0, maxChains).flatMap((chain) => packItems(chain.map(formatStage), ' ──▶', 0, format.columns)),
    ...(chains.length > maxChains ? [format.wording.furtherItems(chains.length - maxChains)] : []),
  ];
}

function buildFlowGraph({ processes, actors, databases }: Scenario, branches: readonly BranchSpec[]): Flows {
  const flows: Flows = new Map();
  const add = (from: string, to: string) => flows.set(from, (flows.get(from) ?? new Set()).add(to));
  const steps = branches.flatMap((branch) => branch.steps);
  const groups = new Map(branches.flatMap((branch) => branch.groups.map((group) => [group.name, group])));
  const actorByName = new Map(actors.map((actor) => [actor.name, actor]));
  const processByName = new Map(processes.map((process) => [process.name, process]));
  /** The first access sets the direction. If it is a read, data flows from the database, as for a relay. */
  const connect = (actor: string, database: string, { isRead }: { isRead: boolean }) => {
    const actorNode = `actor ${actor}`;
    const databaseNode = `database ${database}`;
    if (flows.get(actorNode)?.has(databaseNode) || flows.get(databaseNode)?.has(actorNode)) return;
    if (isRead) add(databaseNode, actorNode);
    else add(actorNode, databaseNode);
  };
  const turns = steps.flatMap((step) => listParticipants(step, processes).map((name) => ({ step, name })));
  for (const { step, name } of turns) {
    const node = `actor ${name}`;
    const actor = actorByName.get(name);
    const process = processByName.get(name);
    const consumer = (process ?? actor)?.consumer;
    const group = consumer && groups.get(consumer.group);
    for (const topic of group ? topicsOf(group) : []) add(`topic ${topic}`, node);
    if (process?.database)
      connect(name, process.database, {
        isRead: process.program === 'poller' || programOf(process).ports.includes('changes'),
      });
    if (process?.topic && processVariant(process, undefined).variant.sends?.produce !== 0)
      add(node, `topic ${process.topic}`);
    for (const topic of process?.sendsTo ?? []) add(node, `topic ${topic}`);
    const deadLetter = process && groups.get(process.consumer?.group ?? '')?.deadLetter;
    if (deadLetter) add(node, `topic ${deadLetter}`);
    if (step.action === 'produce' || step.action === 'enqueue') add(node, `topic ${step.record.topic}`);
    if (step.action === 'sql' && step.operation === 'sql') {
      // A database counts as a source only if the actor consumes no topic and uses no other database.
      const canBeSource = !consumer && new Set(Object.values(actor?.sessions ?? {})).size === 1;
      const { verb } = summarizeSql(step.statement.text);
      const isQuery = verb === 'select' || verb === 'lock';
      connect(name, actor?.sessions[step.session] ?? '', { isRead: canBeSource && isQuery });
    }
  }
  for (const { name, replica } of databases) if (replica) add(`database ${replica.of}`, `database ${name}`);
  return flows;
}

/** Nodes that are printed together between two arrows: participants with the same sources and targets, or one node. */
type Stage = string[];

/** Greedily splits the graph into chains of stages, so that each edge appears once. */
function splitIntoChains(flows: Flows): Stage[][] {
  const sources: Flows = new Map();
  for (const [from, targets] of flows)
    for (const to of targets) sources.set(to, (sources.get(to) ?? new Set()).add(from));
  const neighbors = (edges: Flows, node: string) => [...(edges.get(node) ?? [])].sort();
  const stages = new Map<string, Stage>();
  const stageOf = new Map<string, Stage>();
  for (const node of new Set([...flows.keys(), ...sources.keys()])) {
    const key = node.startsWith('actor') ? JSON.stringify([neighbors(sources, node), neighbors(flows, node)]) : node;
    const stage = stages.get(key) ?? [];
    stage.push(node);
    stages.set(key, stage);
    stageOf.set(node, stage);
  }
  // All nodes of a stage have the same targets, so the first node stands for the stage.
  const targetStagesOf = ([node = '']: Stage) => {
    const targets = [...(flows.get(node) ?? [])];
    return [...new Set(targets.map((target) => stageOf.get(target) ?? []))];
  };
  const unusedTargets = new Map([...stages.values()].map((stage) => [stage, targetStagesOf(stage)]));
  const takeTarget = (stage: Stage) => unusedTargets.get(stage)?.shift();
  // Chains start at the stages that have no source.
  const sourceRank = ([node = '']: readonly string[]) => Number(sources.has(node));
  const chains: Stage[][] = [];
  for (const start of [...stages.values()].sort((one, other) => sourceRank(one) - sourceRank(other))) {
    while (unusedTargets.get(start)?.length) {
      const chain = [start];
      let stage = takeTarget(start);
      while (stage) {
        chain.push(stage);
        stage = takeTarget(stage);
      }
      chains.push(chain);
    }
  }
  return chains;
}
