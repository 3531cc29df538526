import { type Instant, scenarioStart } from '../../common/base/time.ts';
import { effectOnRequest } from '../../common/model/fault.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { BranchSpec, Scenario, Step } from '../scenario/scenario.ts';
import type { ConfigValues, TopicSpec } from '../scenario/setup.ts';
import { FaultPlan } from './operations/fault-plan.ts';
import { Actor } from './participants/actor.ts';
import { NoValue } from './participants/memory.ts';
import { Recorder } from './recorder.ts';
import { describeParticipants } from './world/participant-info.ts';
import { Servers } from './world/servers.ts';

/** The broker's contents before the first real client connects. */
export interface KafkaContents {
  readonly settings: ConfigValues;
  readonly topics: readonly Pick<TopicSpec, 'name' | 'partitions' | 'replicas' | 'config'>[];
  /** The records, in append order. */
  readonly records: readonly LogRecord[];
  readonly offsets: readonly {
    readonly group: string;
    readonly topic: string;
    readonly partition: number;
    readonly offset: number;
  }[];
}

/**
 * Sets up a scenario's Kafka without PostgreSQL, and runs the initial steps that need only producers. Timestamps are
 * shifted as if the scenario started at `now`, which preserves each record's age.
 */
export async function buildInitialContents(
  scenario: Scenario,
  { groups, steps, actors: actorSpecs = scenario.actors }: BranchSpec,
  now: Instant,
  onRecord: (count: number) => void = () => {},
): Promise<{ readonly contents: KafkaContents; readonly executedSteps: number }> {
  const { broker, topics } = scenario;
  const records: LogRecord[] = [];
  const recorder = new Recorder({}, (event) => {
    if (event.kind !== 'record-appended') return;
    const timestamp = Math.max(0, event.record.timestamp - scenarioStart + now);
    records.push({ ...event.record, timestamp });
    onRecord(records.length);
  });
  const servers = await Servers.start({
    recorder,
    broker,
    topics,
    groups,
    clients: describeParticipants(scenario, undefined),
  });
  const actors = new Map(actorSpecs.map((spec) => [spec.name, new Actor(servers, spec, new Map(), null)]));
  for (const actor of actors.values()) actor.start();
  let executedSteps = 0;
  for (const step of steps) {
    if (!(await runWithoutDatabase(step, actors))) break;
    executedSteps++;
  }
  servers.recordKafkaEvents();
  const offsets = groups.flatMap(({ name, topic, committed }) =>
    committed.map((offset) => ({ group: name, topic, ...offset })),
  );
  return { contents: { settings: broker, topics, records, offsets }, executedSteps };
}

/** Returns false if the step needs more than a producer: a database, a consumer, a program or the clock. */
async function runWithoutDatabase(step: Step, actors: ReadonlyMap<string, Actor>): Promise<boolean> {
  if (step.action === 'say' || step.action === 'check') return true;
  if (step.action !== 'produce' && step.action !== 'crash' && step.action !== 'restart') return false;
  const actor = actors.get(step.actor);
  if (!actor) return false;
  // `KafkaContents` cannot represent transactions, and a transactional producer sends only inside one.
  if (actor.spec.producer['transactional.id'] !== undefined) return false;
  if (step.faults.some(({ fault }) => effectOnRequest(fault.kind) === 'delayed')) return false;
  try {
    if (step.action === 'crash') await actor.end('crashed');
    else if (step.action === 'restart') await actor.restart();
    else if (actor.stateFor(step) === 'ready') await actor.runStep(step, new FaultPlan(step.faults));
    return true;
  } catch (error) {
    if (error instanceof NoValue) return false;
    throw error;
  }
}
