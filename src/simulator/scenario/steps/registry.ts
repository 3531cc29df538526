import type { ActorStep, WorldStep } from '../../../common/model/names.ts';
import type { StepSubject } from '../../trace/event.ts';
import { ack } from './actor/ack.ts';
import { commitOffset } from './actor/commit-offset.ts';
import { effect } from './actor/effect.ts';
import { enqueue } from './actor/enqueue.ts';
import { fetch } from './actor/fetch.ts';
import { join } from './actor/join.ts';
import { leave } from './actor/leave.ts';
import { nack } from './actor/nack.ts';
import { pause, resume } from './actor/pausing.ts';
import { produce } from './actor/produce.ts';
import { seek } from './actor/seek.ts';
import { sql } from './actor/sql.ts';
import {
  abortTransaction,
  beginTransaction,
  commitTransaction,
  initTransactions,
  sendOffsets,
} from './actor/transactions.ts';
import type { ActorStepType, StepType, WorldStepType } from './step-type.ts';
import { addPartitions } from './world/add-partitions.ts';
import { advance } from './world/advance.ts';
import { broker } from './world/broker.ts';
import { check } from './world/check.ts';
import { crash } from './world/crash.ts';
import { deleteRecords } from './world/delete-records.ts';
import { freeze } from './world/freeze.ts';
import { killSession } from './world/kill-session.ts';
import { postgres } from './world/postgres.ts';
import { rebalance } from './world/rebalance.ts';
import { recreateSlot } from './world/recreate-slot.ts';
import { replay } from './world/replay.ts';
import { resetOffsets } from './world/reset-offsets.ts';
import { restart } from './world/restart.ts';
import { run } from './world/run.ts';
import { runAll } from './world/run-all.ts';
import { say } from './world/say.ts';
import { start } from './world/start.ts';
import { stop } from './world/stop.ts';
import { thaw } from './world/thaw.ts';

// To add a step type, add its name to src/common/model/names.ts, a module with all its texts, and a function in
// src/simulator/engine/steps.

const worldStepTypes = {
  run,
  'run-all': runAll,
  start,
  stop,
  crash,
  restart,
  freeze,
  thaw,
  'kill-session': killSession,
  'recreate-slot': recreateSlot,
  advance,
  replay,
  rebalance,
  'reset-offsets': resetOffsets,
  'add-partitions': addPartitions,
  'delete-records': deleteRecords,
  broker,
  postgres,
  check,
  say,
} satisfies Record<WorldStep, unknown>;

const actorStepTypes = {
  sql,
  produce,
  enqueue,
  ack,
  nack,
  fetch,
  'commit-offset': commitOffset,
  seek,
  join,
  leave,
  effect,
  'init-transactions': initTransactions,
  'begin-transaction': beginTransaction,
  'send-offsets': sendOffsets,
  'commit-transaction': commitTransaction,
  'abort-transaction': abortTransaction,
  pause,
  resume,
} satisfies Record<ActorStep, unknown>;

/** The union of the step types' `link` results, each tagged with its step type as `action`. */
type ActionOf<Words extends Record<string, { link(...args: never[]): unknown }>> = {
  [Word in keyof Words]: Readonly<{ action: Word } & NonNullable<ReturnType<Words[Word]['link']>>>;
}[keyof Words];

export type ActorAction = ActionOf<typeof actorStepTypes>;
export type StepAction = ActionOf<typeof worldStepTypes> | ActorAction;

const allStepTypes = { ...worldStepTypes, ...actorStepTypes };

// These lookups erase the types, so the compiler cannot stop you from passing one step type's action to another.

export function worldStepType(name: WorldStep): WorldStepType<unknown, object, StepSubject> {
  return worldStepTypes[name];
}

export function actorStepType(name: ActorStep): ActorStepType<unknown, object, StepSubject> {
  return actorStepTypes[name];
}

export function stepType(name: WorldStep | ActorStep): StepType<unknown, object, StepSubject, never> {
  return allStepTypes[name];
}

export function toStepSubject(action: StepAction): StepSubject {
  return stepType(action.action).subject?.(action) ?? {};
}
