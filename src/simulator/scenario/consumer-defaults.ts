// Decides how the consumer of a process behaves where the scenario sets nothing: like the Java client. A report shows its
// group and its batches only if the scenario could tell the difference.

import { sum } from '../../common/base/sum.ts';
import { brokerSettings } from '../../servers/kafka/config/broker-config.ts';
import { consumerSettings } from '../../servers/kafka/config/client-config.ts';
import { configure } from '../../servers/kafka/config/settings.ts';
import { listProcessInstructions } from '../programs/inline/programs.ts';
import { topicsOf } from '../trace/world-event.ts';
import { findSetting } from './link/config.ts';
import { type BranchSpec, type Scenario, type Step, withBranchCode } from './scenario.ts';
import type { ActorSpec, ConfigValues, ConsumerDefaults, ConsumerSpec, ProcessSpec } from './setup.ts';

const defaultBatchSize = consumerSettings.simulated['max.poll.records'].default;

/** The commit errors after which a member rejoins its group. */
const membershipErrors = ['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'REBALANCE_IN_PROGRESS', 'FENCED_INSTANCE_ID'];

/** The steps with which an actor changes its group, or its group's offsets. */
const groupActions: readonly Step['action'][] = ['join', 'commit-offset', 'send-offsets'];

/** The scenario as one of its branches runs it: with that branch's code and settings, and with the consumers' `defaults`. */
export function resolveBranch(scenario: Scenario, branch: BranchSpec): Scenario {
  const setup = withBranchCode(scenario, branch);
  const processes = setup.processes.map((spec) =>
    spec.consumer && !spec.consumer.defaults
      ? { ...spec, consumer: applyDefaults({ ...scenario, broker: setup.broker }, spec, spec.consumer) }
      : spec,
  );
  return { ...setup, processes };
}

function applyDefaults(scenario: Scenario, spec: ProcessSpec, consumer: ConsumerSpec): ConsumerSpec {
  const isMember = isGroupMember(scenario, spec);
  const needsGroup = usesAutoCommit(scenario, spec) || (isMember && couldTellMembership(scenario, spec, consumer));
  const defaults: ConsumerDefaults = {
    autoCommit: autoCommitsByDefault(scenario, spec),
    batchSize: choosesEachPoll(scenario) ? 1 : defaultBatchSize,
    isLone: !needsGroup,
    impliesMembership: isMember && !needsGroup && consumer.partitions !== null && !spec.module?.isEntry,
  };
  return { ...consumer, ...(isMember && needsGroup && { partitions: null }), defaults };
}

/** Whether the participant subscribes. A process does so unless it says otherwise, and an actor only if it says so. */
export function isGroupMember(scenario: Scenario, participant: ProcessSpec | ActorSpec): boolean {
  const { consumer } = participant;
  if (consumer?.partitions === null) return true;
  return 'program' in participant && consumer?.isImplicit === true && !choosesEachPoll(scenario);
}

/**
 * Whether a search or a student decides who gets each record, as in a fix challenge or with `interleave`. Instances can
 * then read the same partition, as during a rebalance, and each poll returns one record.
 */
export function choosesEachPoll({ challenge }: Scenario): boolean {
  return challenge !== undefined && challenge.kind !== 'break';
}

export function usesAutoCommit(scenario: Scenario, participant: ProcessSpec | ActorSpec): boolean {
  const setting = participant.consumer?.config['enable.auto.commit'];
  return setting === undefined ? autoCommitsByDefault(scenario, participant) : setting === true;
}

/** Whether it is inline code that commits no offset in any branch, and that does not set `enable.auto.commit`. */
export function autoCommitsByDefault(scenario: Scenario, participant: ProcessSpec | ActorSpec): boolean {
  if (!('program' in participant) || scenario.challenge || participant.externalHandler) return false;
  if (!participant.consumer || 'enable.auto.commit' in participant.consumer.config) return false;
  return scenario.branches.every(({ processes = scenario.processes }) =>
    processes.filter(({ name }) => name === participant.name).every(lacksCommit),
  );
}

/** Whether the process is inline code without `commit offset`. */
export function lacksCommit(spec: ProcessSpec): boolean {
  const isInline = spec.programOptions.code !== undefined && !spec.module;
  return isInline && !listProcessInstructions(spec).some(({ kind }) => kind === 'commit-offset');
}

/** The client notices a pause beyond `max.poll.interval.ms` by itself; see `ImpliedMembership`. */
function couldTellMembership(scenario: Scenario, spec: ProcessSpec, consumer: ConsumerSpec): boolean {
  if (hasMemberSetting('consumer', consumer.config) || hasMemberSetting('broker', scenario.broker)) return true;
  const branches = scenario.branches.flatMap((branch) => [branch, ...(branch.byVariant?.values() ?? [])]);
  return branches.some(
    (branch) =>
      hasOtherConsumer(scenario, branch, spec, consumer.group) ||
      changesGroup(branch, spec, consumer.group) ||
      outlastsOffsets(scenario, branch) ||
      outlastsSession(branch, spec) ||
      skipsRecordsInOutage(branch, spec, consumer.group),
  );
}

function hasMemberSetting(owner: 'consumer' | 'broker', config: ConfigValues): boolean {
  const memberNeeds = ['membership', 'partition-discovery', 'some-member'];
  return Object.keys(config).some((name) =>
    findSetting(owner, name)?.needs?.some((need) => memberNeeds.includes(need)),
  );
}

function hasOtherConsumer(scenario: Scenario, branch: BranchSpec, spec: ProcessSpec, group: string): boolean {
  const { processes = scenario.processes, actors = scenario.actors, steps } = branch;
  const isOther = ({ name, consumer }: ProcessSpec | ActorSpec) => name !== spec.name && consumer?.group === group;
  const usesGroup = ({ name }: ActorSpec) =>
    steps.some((step) => groupActions.includes(step.action) && 'actor' in step && step.actor === name);
  return processes.some(isOther) || actors.filter(isOther).some(usesGroup);
}

/** Whether a step acts on the group, or looks at its members. An entry handles a `rebalance` step by itself. */
function changesGroup({ groups, steps, end }: BranchSpec, spec: ProcessSpec, group: string): boolean {
  const topics = groups.filter(({ name }) => name === group).flatMap(topicsOf);
  const states = [end, ...steps.flatMap((step) => (step.action === 'check' ? step.state : (step.expect?.state ?? [])))];
  if (states.some(({ assignment }) => assignment.some((expected) => expected.group === group))) return true;
  return steps.some((step) => {
    if (step.action === 'reset-offsets') return step.group === group;
    if (step.action === 'rebalance') return step.group === group && !spec.module?.isEntry;
    if (step.action === 'add-partitions') return topics.includes(step.topic);
    if (step.action !== 'run' || step.actor !== spec.name || spec.module?.isEntry) return false;
    return step.faults.some(({ fault }) => 'code' in fault && membershipErrors.includes(fault.code));
  });
}

/** Whether enough time passes to expire the offsets of a group without members. */
export function outlastsOffsets(scenario: Scenario, { steps, broker = scenario.broker }: BranchSpec): boolean {
  const elapsed = sum(steps.map((step) => (step.action === 'advance' ? step.milliseconds : 0)));
  return elapsed >= configure(brokerSettings, broker)['offsets.retention.minutes'] * 60_000;
}

/** Whether the process stays frozen until its session expires. Running all processes waits for that. */
function outlastsSession({ steps }: BranchSpec, spec: ProcessSpec): boolean {
  if (spec.module?.isEntry) return false;
  const { simulated } = consumerSettings;
  const shortestSilence = simulated['session.timeout.ms'].default - simulated['heartbeat.interval.ms'].default;
  let silence: number | null = null;
  for (const step of steps) {
    const action = 'actor' in step && step.actor !== spec.name ? null : step.action;
    if (action === 'freeze') silence ??= 0;
    if (action === 'thaw' || action === 'crash' || action === 'restart') silence = null;
    if (silence === null) continue;
    if (step.action === 'advance') silence += step.milliseconds;
    if (action === 'run-all' || silence >= shortestSilence) return true;
  }
  return false;
}

/** Whether it starts in a branch with an outage. That delays its join, and `latest` skips what arrives meanwhile. */
function skipsRecordsInOutage({ groups, steps }: BranchSpec, spec: ProcessSpec, group: string): boolean {
  return (
    groups.some(({ name, reset }) => name === group && reset === 'latest') &&
    steps.some((step) => step.action === 'broker' && step.change.kind === 'down') &&
    steps.some((step) => (step.action === 'start' || step.action === 'restart') && step.actor === spec.name)
  );
}
