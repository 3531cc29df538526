import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import { internalClientId } from '../../servers/wire/kafka/internal-client.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { isTlsRejection } from '../../servers/wire/tls/tls-rejection.ts';
import { CannotVerify, type RejectedRequest } from '../model/setup-error.ts';
import { toCommitEffect } from '../model/side-effect.ts';
import type { Call } from '../model/state.ts';
import type { FailedHandshake } from './connection-log.ts';
import {
  fatalKafkaRejections,
  fatalPostgresRejections,
  maxFailedHandshakes,
  preventsReading,
} from './fatal-rejections.ts';
import type { Journal } from './journal.ts';
import type { Registry } from './registry.ts';

export const isFromService = ({ clientId }: { readonly clientId: string }): boolean => clientId !== internalClientId;

interface EventOwner {
  readonly isBaseline: boolean;
  onFired(rule: object, sqlState?: string): void;
  onLogin(): void;
  onTablesChanged(): void;
  onRejected(refused: RejectedRequest): void;
  getRegistry(): Registry | null;
  fail(error: unknown): void;
}

/** Records the events of our servers in the journal, and passes on those that need a reaction. */
export class ServerEvents {
  private readonly journal: Journal;
  private readonly owner: EventOwner;

  constructor(journal: Journal, owner: EventOwner) {
    this.journal = journal;
    this.owner = owner;
  }

  onKafkaEvent(event: PortEvent): void {
    if (event.kind === 'broker') this.#onBrokerEvent(this.owner.getRegistry()?.decodeEvent(event.event) ?? event.event);
    if (event.kind === 'fault') this.owner.onFired(event.rule);
    if (event.kind === 'bug') this.owner.fail(event.error);
    if (event.kind === 'refused')
      this.onRejected(
        { server: 'kafka', rejection: event.rejection },
        { isFatal: fatalKafkaRejections.includes(event.rejection.reason) },
      );
  }

  #onBrokerEvent(event: BrokerEvent): void {
    const { journal } = this;
    journal.version++;
    if (journal.kafka.apply(event)) journal.markActive();
    const isRepeat = event.kind === 'offset-committed' && event.previous === event.offset;
    const isFromHarness = event.kind === 'offset-committed' && !isFromService(event);
    if (!isRepeat && !isFromHarness) journal.add({ kind: 'broker', event });
  }

  onPostgresEvent(event: ProxyEvent): void {
    const { journal } = this;
    if (event.kind === 'login') {
      journal.recordLogin(event.database);
      journal.connections.record('postgres', event.clientPort);
      this.owner.onLogin();
    }
    const rows =
      event.kind === 'committed' &&
      journal.periodicRows.filterCommit(this.owner.getRegistry()?.decodeRows(event.rows) ?? event.rows);
    if (rows) {
      journal.recordSideEffect(toCommitEffect(rows), rows, event.clientPort);
      journal.add({ kind: 'commit', rows });
    }
    if (event.kind === 'tables-changed') {
      journal.version++;
      this.owner.onTablesChanged();
    }
    if (event.kind === 'statement') journal.recordStatementTime(event.text, event.database);
    if (event.kind === 'error') {
      journal.sqlErrors++;
      journal.failures.record({ kind: 'statement', code: event.code, message: event.message }, event.lastSent);
    }
    if (event.kind === 'slot') journal.recordSlotEvent(event);
    if (event.kind === 'fault' || event.kind === 'confirm-fault') this.owner.onFired(event.rule, event.code);
    if (event.kind === 'bug') this.owner.fail(event.error);
    if (event.kind === 'refused')
      this.onRejected(
        { server: 'postgres', rejection: event.rejection },
        { isFatal: fatalPostgresRejections.includes(event.rejection.reason) },
      );
  }

  onRejected(refused: RejectedRequest, { isFatal = false } = {}): void {
    if (refused.server === 'kafka' && preventsReading(refused.rejection)) this.journal.rejectedRead = refused;
    if (isFatal) this.owner.fail(new CannotVerify({ kind: 'refused', ...refused }));
    else if ((refused.server === 'kafka' || refused.server === 'postgres') && isTlsRejection(refused.rejection))
      this.#onFailedHandshake(refused);
    else this.owner.onRejected(refused);
  }

  /** After the baseline, which has shown that the service can connect, the cause is a fault such as a kill. */
  #onFailedHandshake(refused: FailedHandshake): void {
    if (!this.owner.isBaseline) return;
    const count = this.journal.connections.recordFailedHandshake(refused);
    if (count >= maxFailedHandshakes) this.owner.fail(new CannotVerify({ kind: 'refused', ...refused }));
    else if (count > 1) this.owner.onRejected(refused);
  }

  onStubError({ stub, method, path, body }: Call, status: number): void {
    const failure = { kind: 'call', stub, request: `${method} ${path}`, status } as const;
    this.journal.failures.record(failure, { text: `${path} ${body}`, parameters: [] });
  }

  onStubCall(call: Call, clientPort?: number): void {
    this.journal.calls.push(call);
    this.journal.recordSideEffect({ kind: 'call', stub: call.stub, method: call.method }, [], clientPort);
    this.journal.add({ kind: 'call', call });
  }
}
