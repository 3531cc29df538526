import type { RowChange } from '../../model/sql.js';
import type { CommitFaults, CommitRule } from './commit-rule.js';
import type { Gatekeeper, Verdict } from './gatekeeper.js';
import type { ProxyEvent } from './proxy-event.js';
import { type CommitMoment, type InjectedError, injectedError } from './real-errors.js';
import type { AtGate } from './written-rows.js';

export interface CommitHost {
  readonly faults: CommitFaults;
  readonly gatekeeper: Gatekeeper;
  report(event: ProxyEvent): void;
}

/** What a fault does to the session of its commit. */
export interface CommitSession {
  clientWaits(): boolean;
  /** Closes both sides at once. */
  cut(): void;
  /** Sends a FATAL error, and closes both sides. */
  endWith(error: InjectedError): Promise<void>;
  place(): CommitMoment['place'];
}

interface OpenCommit {
  readonly transaction: string;
  readonly rule: CommitRule | null;
  readonly error: InjectedError | null;
  rows: readonly RowChange[];
  /** Null while it is held. */
  verdict: Verdict | null;
}

/** Leads the commits of one session from the gate to their end, each with the fault of the first rule that picks it. */
export class Commits {
  #open: OpenCommit | null = null;

  constructor(
    private readonly host: CommitHost,
    private readonly session: CommitSession,
  ) {}

  /** The transaction that has reached the gate, and whose end is not known yet. */
  get transaction(): string | null {
    return this.#open?.transaction ?? null;
  }

  get isHeld(): boolean {
    return this.#open?.verdict === null;
  }

  /** What the client is to get for the gate's refusal. */
  get injectedError(): InjectedError | null {
    return this.#open?.error ?? null;
  }

  async atGate({ transaction, isolation, rows }: AtGate): Promise<void> {
    const { faults, gatekeeper, report } = this.host;
    // A chain of deferred triggers has written after the gate, and has queued it again.
    if (this.#open) {
      this.#open.rows = rows;
      return;
    }
    const rule = faults.take(() => ({ rows }))?.rule ?? null;
    const error =
      rule?.fault.kind === 'error'
        ? injectedError(rule.fault.code, { rows, isolation, place: this.session.place() })
        : null;
    const open: OpenCommit = { transaction, rule, error, rows, verdict: null };
    this.#open = open;
    if (rule && rule.fault.kind !== 'lost-reply' && rule.fault.kind !== 'late-reply') {
      const { fault } = rule;
      // The hold begins first, so that a listener can count or release it.
      const goesOn = fault.kind === 'delay' ? faults.hold(fault.milliseconds) : error?.severity === 'ERROR';
      report({ kind: 'fault', rule, rows, committed: false, ...(error && { code: error.code }) });
      if (!(await goesOn)) {
        this.#open = null;
        return error ? this.session.endWith(error) : this.session.cut();
      }
    }
    open.verdict = error ? 'refuse' : 'pass';
    await gatekeeper.decide(transaction, open.verdict);
  }

  /** Call it before any reply to the commit goes on. Unless the commit `isCertain`, the server is asked. */
  async end(isCertain: boolean): Promise<void> {
    const { faults, gatekeeper, report } = this.host;
    if (!this.#open?.verdict) return;
    const { transaction, rule, rows, verdict } = this.#open;
    const committed = verdict === 'pass' && (isCertain || (await gatekeeper.hasCommitted(transaction)));
    this.#open = null;
    gatekeeper.forget(transaction, verdict).catch(() => {});
    if (committed) report({ kind: 'committed', rows });
    if (!rule) return;
    const { fault } = rule;
    if (fault.kind === 'lost-reply' || fault.kind === 'late-reply') {
      const goesOn = fault.kind === 'late-reply' && faults.hold(fault.milliseconds);
      report({ kind: 'fault', rule, rows, committed });
      if (!(await goesOn)) return this.session.cut();
    }
    if (fault.kind === 'delay' || fault.kind === 'late-reply') {
      report({ kind: 'released', rule, rows, committed, clientWaits: this.session.clientWaits() });
    }
  }
}
