// Finds the settings that made no difference in a run, by running its branch again without each of them.

import { limits } from '../../common/base/limits.ts';
import { declaredName } from '../../common/model/instance-name.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../engine/run.ts';
import type { UnusedSetting } from '../engine/warnings/run-warning.ts';
import { resolveBranch } from '../scenario/consumer-defaults.ts';
import { type ConfigOwner, findSetting } from '../scenario/link/config.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { ActorSpec, ConfigValues, ProcessSpec } from '../scenario/setup.ts';
import type { TraceEvent } from '../trace/event.ts';
import { canRerun, rerun } from './rerun.ts';

/** The settings of the broker, of a topic, or of one client of a participant and its other instances. */
interface ConfigPlace {
  readonly kind: ConfigOwner;
  readonly owner: string | null;
  readonly config: ConfigValues;
}

export async function findUnusedSettings(
  scenario: Scenario,
  run: Run,
  server: DatabaseServer,
  variant: string | undefined,
): Promise<UnusedSetting[]> {
  const isTooCostly =
    run.trace.length > limits.unusedSettings.events || run.trace.some(({ kind }) => kind === 'run-stopped');
  if (isTooCostly || !canRerun(scenario)) return [];
  const setup = resolveBranch(scenario, run.branch);
  const { topics, processes, actors, byVariant, ...branch } = run.branch;
  const candidates = listConfigPlaces(setup, run).flatMap((place) =>
    Object.keys(place.config).flatMap((name) => {
      const { trigger, offValue } = findSetting(place.kind, name) ?? {};
      const config = place.config[name] === offValue ? null : withoutSetting(place, name);
      return trigger && config ? { setting: { owner: place.owner, name, trigger }, changed: { ...place, config } } : [];
    }),
  );
  const story = describeStory(run.trace);
  const unused: UnusedSetting[] = [];
  for (const { setting, changed } of candidates.slice(0, limits.unusedSettings.settings)) {
    const other = await rerun(withConfig(setup, changed), branch, server, { variant });
    if (other && describeStory(other.trace) === story) unused.push(setting);
  }
  return unused;
}

/** Omits the participants that take no part in the run, such as those of another branch. */
function listConfigPlaces({ broker, topics, processes, actors }: Scenario, { branch }: Run): ConfigPlace[] {
  const takesPart = ({ name }: ProcessSpec | ActorSpec) =>
    branch.steps.some((step) => 'actor' in step && step.actor === name);
  const byOwner = new Map([...processes, ...actors].filter(takesPart).map((spec) => [declaredName(spec), spec]));
  return [
    ...[...byOwner].flatMap(([owner, { consumer, producer }]): ConfigPlace[] => [
      { kind: 'consumer', owner, config: consumer?.config ?? {} },
      { kind: 'producer', owner, config: producer },
    ]),
    ...topics.map(({ name, config }): ConfigPlace => ({ kind: 'topic', owner: name, config })),
    { kind: 'broker', owner: null, config: broker },
  ];
}

/** Removing a default value would prove nothing, so it is replaced. Returns null if there is nothing to compare with. */
function withoutSetting({ kind, config }: ConfigPlace, name: string): ConfigValues | null {
  const { [name]: value, ...others } = config;
  if (typeof value === 'boolean') return { ...others, [name]: !value };
  const setting = findSetting(kind, name);
  if (setting?.offValue !== undefined) return { ...others, [name]: setting.offValue };
  if (value !== setting?.default) return others;
  return setting?.contrast === undefined ? null : { ...others, [name]: setting.contrast };
}

function withConfig(setup: Scenario, { kind, owner, config }: ConfigPlace): Scenario {
  if (kind === 'broker') return { ...setup, broker: config };
  if (kind === 'topic')
    return { ...setup, topics: setup.topics.map((topic) => (topic.name === owner ? { ...topic, config } : topic)) };
  const change = <Spec extends ProcessSpec | ActorSpec>(spec: Spec): Spec => {
    if (declaredName(spec) !== owner) return spec;
    return kind === 'producer'
      ? { ...spec, producer: config }
      : { ...spec, consumer: spec.consumer && { ...spec.consumer, config } };
  };
  return { ...setup, processes: setup.processes.map(change), actors: setup.actors.map(change) };
}

/** Estimates and advice for a report. They can differ although the same things happened. */
const withoutAdvice = { rebalanceTime: null, rebalances: null, details: null };

/** What happened and when. The setup repeats the settings, and a timer that does nothing only stops the clock. */
function describeStory(trace: readonly TraceEvent[]): string {
  const lines: string[] = [];
  let clock = 0;
  for (const event of trace) {
    if (event.kind === 'clock-advanced') clock = event.clock;
    else if (event.kind !== 'world-began' && event.kind !== 'expectation')
      lines.push(`${clock} ${JSON.stringify({ ...event, ...withoutAdvice })}`);
  }
  return lines.join('\n');
}
