import type { RowChange } from '../../../common/model/sql.ts';
import type { CommitFaults, CommitRule } from './commit-rule.ts';
import type { GateDecision, Gatekeeper } from './gatekeeper.ts';
import type { PreparedTransaction, PreparedTransactions } from './prepared-transactions.ts';
import type { ProxyEvent } from './proxy-event.ts';
import { type CommitContext, type InjectedError, injectedError } from './real-errors.ts';
import type { Slots } from './replication/slots.ts';
import type { GateMessage } from './written-rows.ts';

export interface CommitHost {
  readonly faults: CommitFaults;
  readonly gatekeeper: Gatekeeper;
  readonly prepared: PreparedTransactions;
  readonly slots: Slots;
  report(event: ProxyEvent): void;
}

/** The session operations that a commit fault needs. */
export interface CommitSession {
  isClientWaiting(): boolean;
  /** Closes the client and server connections immediately. */
  cut(): void;
  /** Sends a FATAL error, and closes both sides. */
  endWith(error: InjectedError): Promise<void>;
  commitPlace(): CommitContext['place'];
}

interface OpenCommit {
  /** The object form is a PREPARE TRANSACTION with its name. */
  readonly form: 'commit' | 'commit-prepared' | { readonly name: string };
  readonly transaction: string;
  readonly rule: CommitRule | null;
  readonly error: InjectedError | null;
  rows: readonly RowChange[];
  /** Null while the commit is held. */
  decision: GateDecision | null;
}

/**
 * Manages one session's commits from the commit gate (see gate-sql.ts) to completion, injecting the fault of the first
 * matching rule.
 */
export class CommitInterceptor {
  private readonly host: CommitHost;
  private readonly session: CommitSession;
  #openCommit: OpenCommit | null = null;
  #walPosition = '0/0';

  constructor(host: CommitHost, session: CommitSession) {
    this.host = host;
    this.session = session;
  }

  /** The transaction that reached the gate and whose outcome is not known yet. */
  get transaction(): string | null {
    return this.#openCommit?.transaction ?? null;
  }

  get isHeld(): boolean {
    return this.#openCommit?.decision === null;
  }

  /** The error to send to the client in place of the gate's rejection. */
  get injectedError(): InjectedError | null {
    return this.#openCommit?.error ?? null;
  }

  /** A COMMIT PREPARED bypasses the gate, so only its command tag or an error signals that it finished. */
  get isCommitPrepared(): boolean {
    return this.#openCommit?.form === 'commit-prepared';
  }

  /**
   * Handles a transaction that reached the gate. `name` is set for a PREPARE TRANSACTION, which commits nothing and
   * gets no fault.
   */
  async onGateReached({ transaction, isolation, position, rows }: GateMessage, name: string | null): Promise<void> {
    this.#walPosition = position;
    // Chained deferred triggers wrote more rows after the gate fired, which queued the gate again.
    if (this.#openCommit) {
      this.#openCommit.rows = rows;
      return;
    }
    if (name !== null) {
      this.#openCommit = { form: { name }, transaction, rule: null, error: null, rows, decision: 'pass' };
      await this.host.gatekeeper.decide(transaction, 'pass');
      return;
    }
    const decision = await this.#begin('commit', transaction, { rows, isolation, place: this.session.commitPlace() });
    if (decision) await this.host.gatekeeper.decide(transaction, decision);
  }

  /** Call this before forwarding a COMMIT PREPARED. Resolves to null if a fault closed the session. */
  beforeCommitPrepared({ transaction, rows }: PreparedTransaction): Promise<GateDecision | null> {
    // The isolation checks already ran during PREPARE TRANSACTION.
    return this.#begin('commit-prepared', transaction, { rows, isolation: 'read committed', place: 'commit' });
  }

  async #begin(form: OpenCommit['form'], transaction: string, context: CommitContext): Promise<GateDecision | null> {
    const { faults, gatekeeper, report } = this.host;
    const { rows } = context;
    const match = faults.take(() => (this.session.isClientWaiting() ? { rows } : null));
    const rule = match?.rule ?? null;
    const error = rule?.fault.kind === 'error' ? injectedError(rule.fault.code, context) : null;
    const openCommit: OpenCommit = { form, transaction, rule, error, rows, decision: null };
    this.#openCommit = openCommit;
    if (rule && rule.fault.kind !== 'lost-reply' && rule.fault.kind !== 'late-reply') {
      const { fault } = rule;
      // Start the hold before reporting it, so that a listener can count or release it.
      const shouldContinue =
        fault.kind === 'delay' ? faults.hold(fault.milliseconds, rule) : error?.severity === 'ERROR';
      report({ kind: 'fault', rule, rows, committed: false, ...(error && { code: error.code }) });
      // The empty query reconnects the control session if needed. Without it, the gate would abort the held commit.
      if (fault.kind === 'delay') gatekeeper.query('SELECT').catch(() => {});
      if (!(await shouldContinue)) {
        this.#openCommit = null;
        if (error) await this.session.endWith(error);
        else this.session.cut();
        return null;
      }
    }
    openCommit.decision = error ? 'refuse' : 'pass';
    return openCommit.decision;
  }

  /**
   * Call this before forwarding any reply to the commit. Unless `isSuccessCertain` is set, it queries the server for
   * the outcome.
   */
  async end({ isSuccessCertain }: { readonly isSuccessCertain: boolean }): Promise<void> {
    const { faults, gatekeeper, prepared, slots, report } = this.host;
    if (!this.#openCommit?.decision) return;
    const { form, transaction, rule, rows, decision } = this.#openCommit;
    let committed = decision === 'pass';
    if (committed && !isSuccessCertain) committed = (await gatekeeper.queryStatus(transaction)) === 'committed';
    this.#openCommit = null;
    if (form !== 'commit-prepared') gatekeeper.releaseDecision(transaction, decision).catch(() => {});
    const isPrepareTransaction = typeof form === 'object';
    if (isPrepareTransaction) prepared.add({ name: form.name, transaction, rows });
    if (form !== 'commit') await prepared.reportEnded();
    else if (committed) {
      report({ kind: 'committed', rows });
      slots.recordCommit(rows, this.#walPosition);
    }
    if (!rule) return;
    const { fault } = rule;
    if (fault.kind === 'lost-reply' || fault.kind === 'late-reply') {
      const shouldContinue = fault.kind === 'late-reply' && faults.hold(fault.milliseconds, rule);
      report({ kind: 'fault', rule, rows, committed });
      if (!(await shouldContinue)) return this.session.cut();
    }
    if (fault.kind === 'delay' || fault.kind === 'late-reply') {
      report({ kind: 'released', rule, rows, committed, clientWaits: this.session.isClientWaiting() });
    }
  }
}
