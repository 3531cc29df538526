import { Bug, unreachable } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { acceptsProcess, type ProcessStep } from '../../../common/model/actor-step-traits.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { ActorAction } from '../../scenario/steps/registry.ts';
import type { ExpectationChecker } from '../expectations/expectation-checker.ts';
import { FaultPlan } from '../operations/fault-plan.ts';
import { Actor } from '../participants/actor.ts';
import { ActorMemory, evaluateNumber, type Scope } from '../participants/memory.ts';
import type { Process } from '../participants/process.ts';
import type { World } from '../world/world.ts';
import { isActorStep } from './actor-steps.ts';
import { awaitAssignment } from './lifecycle.ts';
import { runUnits } from './run-process.ts';
import { skipParticipant } from './skip-step.ts';
import { runWorldStep } from './world-steps.ts';

/** Expressions cannot read the memory of a program. */
const emptyScope: Scope = { memory: new ActorMemory({}), item: null, lastFetched: null, eventIdOf: () => null };

/** Dispatches a step to its function in world-steps.ts or actor-steps.ts. `StepRunner` and the explorer both use it. */
export class StepExecutor {
  readonly world: World;
  readonly checker: ExpectationChecker;

  constructor(world: World, checker: ExpectationChecker) {
    this.world = world;
    this.checker = checker;
  }

  async execute(step: Step, plan: FaultPlan): Promise<void> {
    const { world, checker } = this;
    if (step.action === 'run' || step.action === 'fetch') this.setFirstPartition(step.actor, step.firstPartition);
    if (isActorStep(step)) await this.#executeActorStep(step, plan);
    else await runWorldStep(step.action, step, { world, checker, plan });
  }

  /** Applies the `first-partition` modifier: the participant's next fetches read this partition first. */
  setFirstPartition(name: string, partition: number | null): void {
    const { consumer } = this.world.participant(name);
    if (consumer) consumer.firstPartition = partition;
  }

  /** Drains the remaining work: every process finishes its work, restarts once and runs until all are idle. */
  async drain(absent: readonly string[] = []): Promise<void> {
    const processes = this.world.deployedProcesses().filter(({ name }) => !absent.includes(name));
    this.world.recorder.emit({ kind: 'drain-began' });
    for (const { name } of processes) this.setFirstPartition(name, null);
    // A live consumer first continues from its position in memory, which the restart discards.
    for (const process of processes) {
      // With `latest`, a member that is still joining would skip its first records.
      if (process.group?.reset === 'latest') await awaitAssignment(process, this.world);
      await runUnits(process, new FaultPlan([]));
    }
    await this.#finishModules();
    for (const process of processes) await this.#restartUnlessAsleep(process);
    await this.world.settleGroups();
    for (let round = 0; round < limits.drainRounds; round++) {
      let foundWork = false;
      for (const process of processes) {
        if ((await runUnits(process, new FaultPlan([]))) === 'busy') foundWork = true;
      }
      if (!foundWork) break;
    }
    await this.#finishModules();
  }

  async #finishModules(): Promise<void> {
    await this.world.modules?.runTimers();
    this.world.modules?.checkFinished();
  }

  /** A restart would hide a lost wake-up, or that a module's loop or consumer has died. */
  async #restartUnlessAsleep(process: Process): Promise<void> {
    await process.expireIdleHandles();
    const isAsleep = process.notificationWait?.isAsleepWithoutTimeout;
    if (process.state === 'dead' || !(isAsleep || process.isLeftRunning)) return process.restart();
    if (process.state === 'frozen') await process.thaw();
    if (isAsleep) this.world.recorder.emit({ kind: 'still-asleep', actor: process.name });
  }

  async #executeActorStep(step: Step & ActorAction, plan: FaultPlan): Promise<void> {
    const participant = this.world.participant(step.actor);
    const state = participant instanceof Actor ? participant.stateFor(step) : participant.state;
    if (state !== 'ready') skipParticipant(participant, state);
    else if (participant instanceof Actor) await participant.runStep(step, plan);
    else if (isProcessStep(step)) await runProcessStep(participant, step, this.world);
    else throw new Bug(`process ${step.actor} cannot take the actor step ${step.action}`);
  }
}

function isProcessStep(step: ActorAction): step is ActorAction & { readonly action: ProcessStep } {
  return acceptsProcess(step.action);
}

async function runProcessStep(
  process: Process,
  step: ActorAction & { readonly action: ProcessStep },
  world: World,
): Promise<void> {
  await awaitAssignment(process, world);
  process.consumer?.finishImpliedJoin(Number.POSITIVE_INFINITY);
  switch (step.action) {
    case 'seek':
      process.seek(step.partition, evaluateNumber(step.offset, emptyScope), step.topic);
      break;
    case 'pause':
    case 'resume':
      process.consumer?.setPaused(step.action, step);
      break;
    default:
      unreachable(step);
  }
}
