import type { World } from '../../simulator/engine/world/world.ts';
import { parseCode } from '../../simulator/programs/inline/code.ts';
import { findErrorSection } from '../../simulator/programs/inline/execution.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import { requestTexts } from '../../simulator/programs/request.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { deadlockDetected } from './failures.ts';

/** An error that the participants cause themselves. `code` is an SQLSTATE, a Kafka error or a 5xx status. */
export type UninjectedError =
  | { readonly kind: 'deadlock' }
  | { readonly kind: 'failed-request'; readonly request: Readonly<Record<string, string>>; readonly code: string };

interface RequestProgress {
  readonly unit: number;
  /** An `on` section runs, so nothing handles another error. */
  isHandlingError: boolean;
  /** The request has failed, or a fault has hit it. */
  isSettled: boolean;
}

const firstServerErrorStatus = 500;

/** Collects each participant's deadlocks and failed requests in a free run. */
export class ErrorTracker {
  readonly world: World;
  readonly #errors = new Map<string, readonly UninjectedError[]>();
  readonly #requests = new Map<string, RequestProgress>();

  constructor(world: World) {
    this.world = world;
  }

  errorsOf(name: string): readonly UninjectedError[] {
    return this.#errors.get(name) ?? [];
  }

  /** `request` is the one that the operation's sender is handling. */
  observe(operation: OperationDone, request: Request | null): void {
    const { actor, error } = operation;
    const errors = this.errorsOf(actor);
    const code = request && this.#findRequestFailure(operation);
    if (error?.code === deadlockDetected) {
      if (errors.every(({ kind }) => kind !== 'deadlock')) this.#errors.set(actor, [...errors, { kind: 'deadlock' }]);
    } else if (request && code)
      this.#errors.set(actor, [...errors, { kind: 'failed-request', request: requestTexts(request), code }]);
  }

  /** Returns a code if this operation makes its request fail. */
  #findRequestFailure({ actor, unit, fault, error, result }: OperationDone): string | null {
    const known = this.#requests.get(actor);
    const progress = known?.unit === unit ? known : { unit, isHandlingError: false, isSettled: false };
    this.#requests.set(actor, progress);
    progress.isSettled ||= fault !== null;
    if (progress.isSettled) return null;
    // Only its response shows whether a module has handled an error.
    if (error && this.world.processes.get(actor)?.spec.module) return null;
    if (error && !progress.isHandlingError && this.#hasErrorSection(actor, error.code)) {
      progress.isHandlingError = true;
      return null;
    }
    const failedStatus =
      result?.kind === 'response' && result.status >= firstServerErrorStatus ? String(result.status) : null;
    const code = error?.code ?? failedStatus;
    progress.isSettled = code !== null;
    return code;
  }

  #hasErrorSection(process: string, errorCode: string): boolean {
    const code = this.world.processes.get(process)?.spec.programOptions.code;
    return code !== undefined && findErrorSection(errorCode, parseCode(code, 'endpoint')) !== undefined;
  }
}
