import type { WorldStep } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { programOf } from '../../programs/registry.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { BrokerChange } from '../../scenario/steps/world/broker.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { isOneWay } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';
import { isActorStep } from '../steps/actor-steps.ts';
import { nodeStates } from '../steps/world-steps.ts';
import type { World } from '../world/world.ts';
import { explainIdleMember } from './idle-members.ts';
import { ineffectiveTexts as texts } from './ineffective-texts.ts';
import { isEntry, isRunning, listParticipants, type WatchedStep, type Watcher } from './run-warning.ts';

/** Looks at the world before a step. Returns why the step will change nothing, or null if it will. */
type EffectCheck<W extends WorldStep> = (step: Step & { action: W }, world: World) => LocalText | null;

/** Null for a step type that needs no effect, always has one, or is reported as skipped if it has none. */
const effectChecks: { readonly [W in WorldStep]: EffectCheck<W> | null } = {
  run({ actor, request }, world) {
    const process = world.processes.get(actor);
    const takesRequests = process && !process.spec.module && programOf(process.spec).request !== undefined;
    const hasNoWork = request === null && process?.state === 'ready' && process.unfinishedRequests.length === 0;
    return takesRequests && hasNoWork ? texts.noRequest(actor) : null;
  },
  'run-all': (_, world) => (world.processes.size === 0 ? texts.noProcess : null),
  start: null,
  stop: null,
  'reset-offsets': null,
  crash: null,
  restart: null,
  freeze: null,
  thaw: null,
  'kill-session': null,
  replay: null,
  advance: null,
  check: null,
  say: null,
  'add-partitions': null,
  'recreate-slot': ({ actor }, world) =>
    world.processes.get(actor)?.program.variant.sends?.['read-changes'] === 0 ? texts.noSlot(actor) : null,
  rebalance: checkRebalance,
  'delete-records'({ topic, partition, before }, world) {
    const { start, highWatermark } = world.recorder.monitor.world.partition(topic, partition);
    const newStart = before < 0 ? highWatermark : before;
    return newStart <= start ? texts.nothingToDelete(start) : null;
  },
  broker: ({ change }, world) => checkBrokerChange(change, world),
  postgres: ({ state }, world) => (state === world.postgresState ? texts.postgres[state] : null),
};

/** Finds the environment steps, and the faults, that change nothing. */
export class IneffectiveSteps implements Watcher {
  /** Why the running step changes nothing; undefined if its type is not checked. */
  #whyNone: LocalText | null | undefined;
  /** The `refuse` steps that have not rejected a record yet. */
  #unusedRejections: { readonly watched: WatchedStep; readonly change: BrokerChange & { kind: 'refuse' } }[] = [];

  beforeStep({ step, world }: WatchedStep): void {
    this.#whyNone = isActorStep(step) ? undefined : checkEffect(step.action, step, world);
  }

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    const { step, world } = watched;
    this.#dropUsedRejections(world);
    const whyNone = this.#whyNone ?? findMissingReply(step, events) ?? explainIdleMember(watched, events);
    if (!whyNone && step.action === 'broker' && step.change.kind === 'refuse')
      this.#unusedRejections.push({ watched, change: step.change });
    else if (this.#whyNone !== undefined || step.faults.length > 0) watched.reportEffect(whyNone);
  }

  afterRun(world: World): void {
    this.#dropUsedRejections(world);
    for (const { watched, change } of this.#unusedRejections)
      watched.reportEffect(texts.neverRejected(change.event ?? change.topic ?? ''));
  }

  #dropUsedRejections({ broker }: World): void {
    const used = this.#unusedRejections.filter(({ change }) => broker.outages.hasRejected(change));
    for (const { watched } of used) watched.reportEffect(null);
    if (used.length > 0)
      this.#unusedRejections = this.#unusedRejections.filter((rejection) => !used.includes(rejection));
  }
}

/** `stepType` repeats `step.action` so that TypeScript can match the step to its check. */
function checkEffect<W extends WorldStep>(stepType: W, step: Step & { action: W }, world: World) {
  return effectChecks[stepType]?.(step, world);
}

function checkRebalance(
  { group, without, interrupt = [] }: Step & { action: 'rebalance' },
  world: World,
): LocalText | null {
  const notAnEntry = interrupt.find((name) => !isEntry(world, name));
  if (notAnEntry !== undefined) return texts.interruptsNoEntry(notAnEntry);
  const consumers = listParticipants(world).filter(({ consumer }) => consumer?.group === group);
  if (consumers.some(({ name }) => isEntry(world, name))) return null;
  const members = consumers.filter(({ consumer }) => consumer?.partitions === null).map(({ name }) => name);
  if (members.length === 0) return texts.noMembers(group);
  const rejoins = (name: string) => !without.includes(name) && isRunning(world, name);
  return members.some(rejoins) ? null : texts.nobodyRejoins(group);
}

function checkBrokerChange(change: BrokerChange, world: World): LocalText | null {
  const { broker } = world;
  const { outages } = broker;
  switch (change.kind) {
    case 'down':
    case 'up':
      return outages.isDown === (change.kind === 'down') ? texts.cluster[change.kind] : null;
    case 'refuse':
      return outages.rejectionOf(change) === change.error
        ? texts.alreadyRejected(change.event ?? change.topic ?? '')
        : null;
    case 'accept':
      return outages.rejectionOf(change) === null ? texts.notRejected(change.event ?? change.topic ?? '') : null;
    case 'replication-paused':
    case 'replication-resumed': {
      const isPaused = broker.partition(change.topic, 0).isReplicationPaused;
      return isPaused === (change.kind === 'replication-paused') ? texts[change.kind](change.topic) : null;
    }
    case 'fail-over':
      return null;
    default: {
      const state = nodeStates[change.kind];
      if (broker.nodeState(change.broker) === state) return texts.node[state](change.broker);
      return change.kind === 'stall' && isOnlyLeader(change.broker, world) ? texts.onlyLeader(change.broker) : null;
    }
  }
}

/** Whether the broker leads every partition of which it has a replica. */
function isOnlyLeader(id: number, { broker, options }: World): boolean {
  const views = options.scenario.topics.flatMap(({ name }) =>
    broker.partitions(name).flatMap(({ partition }) => broker.replication(name, partition) ?? []),
  );
  return views.every(({ leader, replicas }) => leader === id || replicas.every((replica) => replica.node !== id));
}

/** With acks=0, a fault of the reply has nothing to hit. */
function findMissingReply({ faults }: Step, events: readonly TraceEvent[]): LocalText | null {
  if (faults.length === 0) return null;
  const kind = eventsOf(events, 'operation')
    .filter(isOneWay)
    .map(({ fault }) => fault?.kind)
    .find((kind) => kind === 'lost-reply' || kind === 'late-reply');
  return kind ? texts.noReply(kind) : null;
}
