import type { SqlValue } from '../../model/sql.js';
import { EffectError } from '../../programs/ports.js';
import type { Recorder } from '../recorder.js';
import type { Failure, ServerCall, ServerResult } from './server-call.js';

/** A call to an outside system, such as a mail or a charge. It happens on arrival and cannot be rolled back. */
export class EffectCall implements ServerCall {
  readonly name = 'effect';

  constructor(
    readonly world: { readonly recorder: Recorder },
    readonly actor: string,
    readonly effect: string,
    readonly event: string | null,
  ) {}

  get subject(): string {
    return this.event === null ? this.effect : `${this.effect} ${this.event}`;
  }

  get values(): readonly SqlValue[] {
    return this.event === null ? [] : [this.event];
  }

  prepare(): null {
    return null;
  }

  isServerDown(): boolean {
    return false;
  }

  async apply(): Promise<ServerResult> {
    const { actor, effect, event } = this;
    this.world.recorder.emit({ kind: 'effect-done', actor, effect, event });
    return { failure: null, summary: { kind: 'effect' }, receive: () => undefined };
  }

  async refuse(code: string): Promise<ServerResult> {
    const failure: Failure = { code, constraint: null, position: null, message: 'refused' };
    return { failure, summary: null, receive: () => undefined };
  }

  async loseConnection(): Promise<void> {}

  async setInFlight(): Promise<void> {}

  errorFor({ code, message }: Failure): Error {
    return new EffectError(code, message);
  }

  noReply(): { readonly error: Error } {
    return { error: new EffectError('NO_REPLY', 'no answer came') };
  }
}
