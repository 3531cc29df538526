import type { ModuleFailed, SourceSite } from '../../common/model/program-module.ts';
import type { Database } from '../../servers/postgres/database.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import type { ServerCall } from '../../simulator/engine/operations/server-call.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { Process } from '../../simulator/engine/participants/process.ts';
import type { ObservedModule } from '../scope/observed-module.ts';

export interface ProgramProcess extends Process {
  readonly database: Database;
  /** Begins a unit of work. */
  countUnit(): void;
}

export interface OperationRequest<Call extends ServerCall, Reply> {
  /** Called after the turn. */
  locate(): SourceSite;
  /** Everything that is sent, as plain data. */
  readonly content: unknown;
  readonly summary: string;
  readonly opening?: ModuleChoice['opening'];
  createCall(): Call;
  /** Returns plain data, which becomes part of the program's history. */
  toReply(result: ClientResult, call: Call): Reply;
}

/** A running program, as the code that issues its operations sees it. */
export interface OperationSource {
  readonly process: ProgramProcess;
  readonly module: ObservedModule;
  /** The number of the current or latest turn. */
  readonly turns: number;
  /** Ends the run after this turn. */
  fail(failure: ModuleFailed): void;
  /** Queues an input. `input` is plain data that determines what `act` does in the sandbox. */
  post(input: unknown, act: () => void): void;
  /** Queues work for the engine, which must not run in the sandbox. */
  defer(work: () => unknown): void;
  /** Issues an operation from inside the sandbox. The promise settles only after the engine has chosen to send it. */
  request<Call extends ServerCall, Reply>(request: OperationRequest<Call, Reply>): Promise<Reply>;
}
