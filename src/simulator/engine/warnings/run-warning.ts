import type { SettingTrigger } from '../../../common/model/kafka-setting.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { ActorSpec, ConfigValues, ProcessSpec } from '../../scenario/setup.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { World } from '../world/world.ts';

/** Says that a step did not act as on the real thing. It is in no trace, snapshot or stored result. */
export interface RunWarning {
  readonly code: 'no-effect' | 'simplified';
  /** The 1-based step number. */
  readonly step: number;
  readonly line: number;
  readonly text: LocalText;
  /** For `no-effect`: identifies the written step, which may run again and then have an effect. */
  readonly effectKey?: string;
}

/** A setting without which a run gives the same trace. */
export interface UnusedSetting {
  /** The name of its topic or participant; null for a setting of the broker. */
  readonly owner: string | null;
  readonly name: string;
  readonly trigger: SettingTrigger;
}

/** One execution of a step. A watcher may keep it, and warn about it later. */
export interface WatchedStep {
  readonly step: Step;
  readonly world: World;
  /** The steps of the branch that follow it. */
  laterSteps(): Iterable<Step>;
  /** Reports that a simplification overrides what the author wrote. */
  warn(text: LocalText): void;
  /** Reports why the step did nothing, or null if it had an effect. */
  reportEffect(whyNone: LocalText | null): void;
}

/** Looks for one kind of untrue story. It only reads the world. */
export interface Watcher {
  beforeStep?(watched: WatchedStep): void;
  afterStep?(watched: WatchedStep, events: readonly TraceEvent[]): void;
  /** Called after the last step and the drain, with their events. */
  afterRun?(world: World, events: readonly TraceEvent[]): void;
}

export function listParticipants({ options: { scenario } }: World): (ProcessSpec | ActorSpec)[] {
  return [...scenario.processes, ...scenario.actors];
}

/** The producer settings that the scenario gives the participant. */
export function findProducerConfig(world: World, name: string): ConfigValues {
  return listParticipants(world).find((spec) => spec.name === name)?.producer ?? {};
}

/** Whether the participant brings a real Kafka client, to which no simplification of ours applies. */
export function isEntry(world: World, name: string): boolean {
  return world.processes.get(name)?.spec.module?.isEntry === true;
}

/** Whether it is neither dead nor frozen. */
export function isRunning(world: World, name: string): boolean {
  const { state } = world.participant(name);
  return state === 'ready' || state === 'waiting';
}

/** The participant's next step in the branch. */
export function findNextStep({ laterSteps, world }: WatchedStep, name: string): Step | undefined {
  for (const step of laterSteps())
    if ('actor' in step ? step.actor === name : step.action === 'run-all' && world.processes.has(name)) return step;
  return undefined;
}
