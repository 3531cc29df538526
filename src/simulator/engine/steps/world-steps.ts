import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import type { WorldStep } from '../../../common/model/names.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import { Admin } from '../../../servers/kafka/client/admin.ts';
import type { Step } from '../../scenario/scenario.ts';
import { type BrokerChange, brokerText } from '../../scenario/steps/world/broker.ts';
import type { BrokerChanged } from '../../trace/store-event.ts';
import type { ExpectationChecker } from '../expectations/expectation-checker.ts';
import type { FaultPlan } from '../operations/fault-plan.ts';
import type { World } from '../world/world.ts';
import { awaitAssignment, startProcess, stopProcess } from './lifecycle.ts';
import { resetOffsets } from './reset-offsets.ts';
import { runAllUntilIdle } from './run-all.ts';
import { runOneUnit, runUntilIdle } from './run-process.ts';
import { currentStepOrigin, skipParticipant, skipStep } from './skip-step.ts';

interface Context {
  readonly world: World;
  readonly checker: ExpectationChecker;
  readonly plan: FaultPlan;
}

type StepCompletion = void | Promise<void>;

/** One function per step type in `WORLD_STEPS`. */
const worldSteps: { readonly [W in WorldStep]: (step: Step & { action: W }, context: Context) => StepCompletion } = {
  async run(step, { world, plan }) {
    const process = assertDefined(world.processes.get(step.actor), `process ${step.actor}`);
    if (process.state !== 'ready') return skipParticipant(process, process.state);
    const origin = currentStepOrigin(world.recorder, step);
    if (world.options.branch.recoveryMilliseconds !== undefined) process.keepPolling();
    if (process.isAsleep) world.recorder.emit({ kind: 'still-asleep', actor: step.actor });
    process.submitRequest(step.request);
    const { until } = step;
    const stopsBeforePoll =
      until !== 'idle' && until?.operation === 'fetch' && until.occurrence === 1 && !process.isInUnit;
    if (!stopsBeforePoll) await awaitAssignment(process, world);
    for (let round = 0; round < limits.drainRounds; round++) {
      if (process.spec.module) await world.modules?.runStep(process, step, plan, origin);
      else if (until === 'idle') await runUntilIdle(process, plan, origin);
      else await runOneUnit(process, plan, until, origin);
      // A member that had to rejoin after its batch is not idle yet.
      if (until !== 'idle' || !(await awaitAssignment(process, world))) return;
    }
  },

  'run-all': (_, { world }) => runAllUntilIdle(world),

  start: ({ actor }, { world }) => startProcess(assertDefined(world.processes.get(actor), `process ${actor}`), world),

  stop: ({ actor }, { world }) => stopProcess(assertDefined(world.processes.get(actor), `process ${actor}`), world),

  async crash({ actor }, { world }) {
    const participant = world.participant(actor);
    if (participant.state === 'dead') skipParticipant(participant, 'dead');
    else await participant.end('crashed');
  },

  async restart({ actor }, { world }) {
    await world.participant(actor).restart();
  },

  freeze({ actor }, { world }) {
    const participant = world.participant(actor);
    const { state } = participant;
    if (state === 'dead' || state === 'frozen') skipParticipant(participant, state);
    else participant.freeze();
  },

  async thaw({ actor }, { world }) {
    const participant = world.participant(actor);
    if (participant.state === 'frozen') await participant.thaw();
    else skipStep(world.recorder, { why: 'not-frozen', subject: actor });
  },

  async 'kill-session'({ actor, session }, { world }) {
    if (await world.participant(actor).killSession(session))
      world.recorder.emit({ kind: 'session-ended', actor, session });
    else skipStep(world.recorder, { why: 'no-session', subject: sessionName(actor, session) });
  },

  'recreate-slot'({ actor }, { world }) {
    world.slots.recreate(actor);
  },

  async advance({ milliseconds }, { world }) {
    await world.advance(milliseconds);
  },

  async replay({ replica, commits }, { world }) {
    const replayed = await world.replication.replay(replica, commits);
    if (!replayed) skipStep(world.recorder, { why: 'nothing-to-replay', subject: replica });
  },

  async rebalance({ group, without, interrupt = [] }, { world }) {
    const names = [...new Set([...without, ...interrupt])];
    world.rebalance(group, names);
    for (const name of names)
      await world.modules?.rebalance(name, {
        isEvicted: without.includes(name),
        failsHeartbeat: interrupt.includes(name),
      });
  },

  'reset-offsets': (step, { world }) => resetOffsets(step, world),

  'add-partitions'({ topic, partitions }, { world }) {
    new Admin(world.network).createPartitions(topic, partitions, world.now());
    world.recordKafkaEvents();
  },

  'delete-records'({ topic, partition, before }, { world }) {
    new Admin(world.network).deleteRecords(topic, partition, before, world.now());
    world.recordKafkaEvents();
  },

  broker({ change }, { world }) {
    const replication = changeBroker(world, change);
    world.recorder.emit({ kind: 'broker-changed', text: brokerText(change), ...(replication ? { replication } : {}) });
    world.recordKafkaEvents();
  },

  async postgres({ state }, { world }) {
    if (state !== 'up') world.modules?.prepareForRestart();
    await world.setPostgresState(state);
  },

  async check({ state }, { world, checker }) {
    const canCheckAll = !state.violates || (await world.queryInvariants('step'));
    checker.checkState(canCheckAll ? state : { ...state, violates: null });
  },

  say() {
    // The text is already in the `step-began` event.
  },
};

/** `stepType` repeats `step.action` so that TypeScript can match the step to its function. */
export function runWorldStep<W extends WorldStep>(
  stepType: W,
  step: Step & { action: W },
  context: Context,
): StepCompletion {
  return worldSteps[stepType](step, context);
}

export const nodeStates = { stall: 'stalled', 'catch-up': 'running', stop: 'stopped', start: 'running' } as const;

/** Returns the topic's new replication state, or null if the change does not concern replication. */
function changeBroker(world: World, change: BrokerChange): BrokerChanged['replication'] | null {
  const { broker } = world;
  switch (change.kind) {
    case 'replication-paused':
      broker.pauseReplication(change.topic);
      return { topic: change.topic, isPaused: true };
    case 'replication-resumed':
      broker.resumeReplication(change.topic, world.now());
      return { topic: change.topic, isPaused: false };
    case 'fail-over':
      broker.failOver(change.topic, world.now());
      return { topic: change.topic, isPaused: false };
    case 'down':
      broker.stop(world.now());
      return null;
    case 'up':
      broker.start(world.now());
      // The members that could not join during the outage do it now.
      world.network.tick(world.now());
      return null;
    case 'refuse':
      broker.outages.refuse(change, change.error);
      return null;
    case 'accept':
      broker.outages.accept(change);
      return null;
    default:
      broker.setNode(change.broker, nodeStates[change.kind], world.now());
      return null;
  }
}
