import type { SqlValue } from '../../../common/model/sql.ts';
import type { Recorder } from '../recorder.ts';
import { effectClient } from './client-library.ts';
import { failureResult, type ServerCall, type ServerResult, successResult } from './server-call.ts';

/**
 * A call to an external system, such as sending an email or charging a card. It takes effect on arrival and cannot be
 * rolled back.
 */
export class EffectCall implements ServerCall {
  readonly world: { readonly recorder: Recorder };
  readonly actor: string;
  readonly effect: string;
  readonly event: string | null;
  readonly key: string | null;
  readonly name = 'effect';
  readonly client = effectClient;

  constructor(
    world: { readonly recorder: Recorder },
    actor: string,
    effect: string,
    event: string | null,
    key: string | null = null,
  ) {
    this.world = world;
    this.actor = actor;
    this.effect = effect;
    this.event = event;
    this.key = key;
  }

  get subject(): string {
    return this.event === null ? this.effect : `${this.effect} ${this.event}`;
  }

  get values(): readonly SqlValue[] {
    return this.event === null ? [] : [this.event];
  }

  isServerDown(): boolean {
    return false;
  }

  async apply(): Promise<ServerResult> {
    const { actor, effect, event, key } = this;
    const { recorder } = this.world;
    const isRepeat =
      key !== null && recorder.monitor.world.ledger.some((call) => call.effect === effect && call.key === key);
    if (!isRepeat) recorder.emit({ kind: 'effect-done', actor, effect, event, ...(key !== null && { key }) });
    return successResult({ kind: 'effect', ...(key !== null && { key, isRepeat }) });
  }

  async refuse(code: string): Promise<ServerResult> {
    return failureResult({ code, constraint: null, position: null, message: 'refused' });
  }

  async loseConnection(): Promise<void> {}

  async setInFlight(): Promise<void> {}
}
