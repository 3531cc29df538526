import { Bug } from '../../../common/base/assert.ts';
import { EngineBroken, LimitExceeded, UnsupportedError } from '../database.ts';
import { DefinitionFailed } from '../definition-failed.ts';
import type { ReplyLimits } from '../reply-reader.ts';
import type { Instance } from './instance.ts';

/** The start options of a worker. Without the archive it runs `initdb`. */
export interface WorkerStart {
  readonly useArchive: boolean;
  readonly limits: ReplyLimits;
}

/** The worker's first reply. */
export interface WorkerStarted {
  readonly fromArchive: boolean;
}

/** The methods of {@link Instance} that another thread may call. */
export type WorkerMethod =
  | 'createDatabase'
  | 'createReplica'
  | 'replay'
  | 'openSession'
  | 'call'
  | 'convert'
  | 'describe'
  | 'cancel'
  | 'uncommitted'
  | 'closeSession'
  | 'tables'
  | 'setClock'
  | 'allowWaits'
  | 'setLimits'
  | 'relocateTransactionIds'
  | 'inspect'
  | 'readSequences'
  | 'save'
  | 'restore'
  | 'reset';

export interface WorkerCall {
  readonly method: WorkerMethod;
  readonly args: readonly unknown[];
}

export interface WorkerRequest extends WorkerCall {
  readonly id: number;
  /** Calls that need no reply, and so no message of their own. They run first. */
  readonly preparations: readonly WorkerCall[];
}

/** An error as plain data, because its class and fields would not survive the transfer between threads. */
export type WorkerFailure =
  | Pick<UnsupportedError, 'name' | 'reason' | 'sessions'>
  | Pick<LimitExceeded, 'name' | 'limit' | 'value' | 'unit'>
  | Pick<DefinitionFailed, 'name' | 'database' | 'problem' | 'statement'>
  | Pick<EngineBroken, 'name' | 'message'>
  | { readonly name: 'Bug'; readonly message: string };

/** A reply has the id of its request. Id 0 reports whether the worker started. */
export type WorkerReply =
  | { readonly id: number; readonly kind: 'done'; readonly value: unknown }
  | { readonly id: number; readonly kind: 'failed'; readonly failure: WorkerFailure };

export type WorkerArguments<M extends WorkerMethod> = Parameters<Instance[M]>;
export type WorkerValue<M extends WorkerMethod> = ReturnType<Instance[M]>;

export function serializeError(error: unknown): WorkerFailure {
  if (error instanceof UnsupportedError) {
    return { name: error.name, reason: error.reason, sessions: error.sessions };
  }
  if (error instanceof LimitExceeded) {
    return { name: error.name, limit: error.limit, value: error.value, unit: error.unit };
  }
  if (error instanceof DefinitionFailed) {
    return { name: error.name, database: error.database, problem: error.problem, statement: error.statement };
  }
  if (error instanceof EngineBroken) return { name: error.name, message: error.message };
  return { name: 'Bug', message: error instanceof Error ? error.message : String(error) };
}

export function deserializeError(failure: WorkerFailure): Error {
  switch (failure.name) {
    case 'UnsupportedError':
      return new UnsupportedError(failure.reason, failure.sessions);
    case 'LimitExceeded':
      return new LimitExceeded(failure.limit, failure.value, failure.unit);
    case 'DefinitionFailed':
      return new DefinitionFailed(failure.database, failure.problem, failure.statement);
    case 'EngineBroken':
      return new EngineBroken(failure.message);
    case 'Bug':
      return new Bug(failure.message);
  }
}
