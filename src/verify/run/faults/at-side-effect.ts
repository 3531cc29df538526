import type { WireFault } from '../../../servers/wire/armed-faults.ts';
import { errorCategories } from '../../../servers/wire/postgres-proxy/real-errors.ts';
import { stubErrors } from '../../harness/stub-server.ts';
import { requestSideEffects } from '../../harness/watched-cluster.ts';
import { matchesCall, pathOf } from '../../model/call-paths.ts';
import { kafkaErrors, type SideEffect, type SideEffectFault } from '../../model/schedule.ts';
import { rowTexts, sideEffectKey, toCommitEffect } from '../../model/side-effect.ts';
import { Injection, type InjectionContext } from './injection.ts';

export interface SideEffectAction {
  /** What happens to the request or the reply. With `delay` and `late-reply`, `afterHit` must end the hold. */
  readonly wireFault: WireFault<string>['kind'];
  /** Ends a `delay` or a `late-reply` after this long. */
  readonly milliseconds?: number;
  /** Whether the fault may hit more than once. */
  readonly isPersistent?: true;
  /** Exempts a commit by the values in its rows, or a call by its body. */
  readonly isExempt?: ((texts: readonly (string | null)[]) => boolean) | undefined;
  /** Starts synchronously at the first hit. The state is not checked until it resolves. */
  afterHit?(): Promise<void>;
  /** Called if the client closes the connection of a held call. */
  onClientGone?(): void;
}

export class SideEffectInjection extends Injection {
  readonly fault: SideEffectFault;
  readonly action: SideEffectAction;
  #occurrences = 0;
  /** The side effect that the rule last matched. */
  #lastMatched: SideEffect;

  constructor(fault: SideEffectFault, context: InjectionContext, action: SideEffectAction) {
    super(context);
    this.fault = fault;
    this.action = action;
    const { servers, journal } = context.harness;
    const { change } = fault.faultPoint;
    const times = action.isPersistent ? Number.POSITIVE_INFINITY : 1;
    this.#lastMatched = change;
    const withListener = <const Rule extends object>(rule: Rule): Rule => {
      servers.onFired.set(rule, (sqlState) => this.#onFired(sqlState));
      return rule;
    };
    switch (change.kind) {
      case 'commit':
        servers.proxy?.faults.arm(
          withListener({
            operation: 'commit',
            times,
            fault: this.#wireFault(action.isPersistent ? errorCategories.lasting : errorCategories.passing),
            shouldInject: (commit) => {
              const rows = journal.periodicRows.filterCommit(commit.rows);
              return rows !== null && !action.isExempt?.(rowTexts(rows)) && this.#matches(toCommitEffect(rows));
            },
          }),
        );
        break;
      case 'confirm':
        servers.proxy?.confirmFaults.arm(
          withListener({
            times,
            fault: this.#wireFault(''),
            shouldInject: ({ source }) => this.#matches({ kind: 'confirm', source }),
          }),
        );
        break;
      case 'call':
        servers.callFaults.arm(
          withListener({
            times,
            fault: this.#wireFault(this.#callError),
            shouldInject: (call) =>
              matchesCall(change, call) && !action.isExempt?.([call.body]) && this.#matches(change),
            onClientGone: () => action.onClientGone?.(),
          }),
        );
        break;
      default:
        servers.port.faults.arm(
          withListener({
            operation: change.kind === 'offset-commit' ? 'commit-offset' : change.kind,
            times,
            fault: this.#wireFault(this.#kafkaError),
            shouldInject: (request) =>
              requestSideEffects(request, journal.kafka).some((sideEffect) => this.#matches(sideEffect)),
          }),
        );
    }
  }

  get #kafkaError() {
    return this.fault.answer === 'retriable' ? kafkaErrors.retriable : kafkaErrors.notRetriable;
  }

  get #callError(): string {
    return String(this.fault.answer === 'rate-limit' ? stubErrors.rateLimited : stubErrors.unavailable);
  }

  #wireFault<Code extends string>(code: Code): WireFault<Code> {
    const kind = this.action.wireFault;
    if (kind === 'error') return { kind, code };
    return kind === 'delay' || kind === 'late-reply'
      ? { kind, milliseconds: this.action.milliseconds ?? null }
      : { kind };
  }

  protected isTarget(effect: SideEffect): boolean {
    return sideEffectKey(effect) === sideEffectKey(this.fault.faultPoint.change);
  }

  /** Whether the fault hits this side effect. Called once for each, before the server applies it. */
  protected shouldHit(effect: SideEffect): boolean {
    const { faultPoint, earlier = 0 } = this.fault;
    if (!this.isTarget(effect)) return false;
    this.#occurrences++;
    // The fault point's position counts the calls to other paths too.
    return this.#occurrences === (pathOf(faultPoint.change) === undefined ? earlier + faultPoint.occurrence : 1);
  }

  protected onHit(_effect: SideEffect): void {
    if (this.recordHit() && this.action.afterHit) this.runInBackground(this.action.afterHit());
  }

  #matches(effect: SideEffect): boolean {
    const isHit = this.shouldHit(effect);
    if (isHit) this.#lastMatched = effect;
    return isHit;
  }

  /** The proxy chooses the `sqlState` of an error, because it depends on the form of the commit. */
  #onFired(sqlState?: string): void {
    const { journal } = this.context.harness;
    const change = this.#lastMatched;
    const fault = this.action.wireFault;
    journal.markActive();
    const code = sqlState ?? (change.kind === 'call' ? this.#callError : this.#kafkaError);
    if (fault === 'error') journal.add({ kind: 'fault', change, fault, code });
    else if (fault !== 'late-reply') journal.add({ kind: 'fault', change, fault: fault === 'delay' ? 'held' : fault });
    this.onHit(change);
  }
}
