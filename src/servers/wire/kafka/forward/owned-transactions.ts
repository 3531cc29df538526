import { randomBytes } from 'node:crypto';
import type { TransactionEndCause, TransactionName } from '../../../kafka/broker/broker-event.ts';
import type { TransactionOutcome } from '../../../kafka/protocol/transactions.ts';
import { ConnectionLost } from '../cluster.ts';
import { type ErrorName, errorName } from '../codec/error-codes.ts';
import { coordinatorTypes } from '../codec/messages.ts';
import type { EmitChange } from './access-decision.ts';
import type { Brokers } from './brokers.ts';
import { forwardLimits } from './forward-limits.ts';

interface Identity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

interface Producer {
  clientId: string;
  identity: Identity | null;
  /** Every producer id that the cluster assigned to this transactional id. */
  readonly producerIds: Set<number>;
  /** Whether a forwarded request may have started a transaction. */
  mayBeOpen: boolean;
  /** The open transaction inferred from replies, and the callbacks to run if it commits. */
  openTransaction: { readonly name: TransactionName; readonly onCommit: Map<string, () => void> } | null;
}

/**
 * Tracks the run's transactional ids. Reusing someone else's id would fence their producer, and ids cannot be deleted,
 * so each id is sent to the cluster with a prefix unique to this run.
 */
export class OwnedTransactions {
  readonly brokers: Brokers;
  readonly emit: EmitChange;
  readonly #prefix = `inbox-sim-${randomBytes(8).toString('hex')}-`;
  readonly #producers = new Map<string, Producer>();
  #transactionCount = 0;

  constructor(brokers: Brokers, emit: EmitChange) {
    this.brokers = brokers;
    this.emit = emit;
  }

  addPrefix(transactionalId: string): string {
    return this.#prefix + transactionalId;
  }

  stripPrefix(name: string): string {
    return name.slice(this.#prefix.length);
  }

  isValid(transactionalId: string): boolean {
    return transactionalId !== '' && transactionalId.length <= forwardLimits.transactionalIdCharacters;
  }

  /** Call this before forwarding InitProducerId. */
  register(transactionalId: string, clientId: string): ErrorName | null {
    if (!this.isValid(transactionalId)) return 'INVALID_REQUEST';
    if (this.#producers.has(transactionalId)) return null;
    if (this.#producers.size >= forwardLimits.transactionalIds) return 'POLICY_VIOLATION';
    this.#producers.set(transactionalId, {
      clientId,
      identity: null,
      producerIds: new Set(),
      mayBeOpen: false,
      openTransaction: null,
    });
    return null;
  }

  /**
   * Call this before forwarding any other transactional request. Older brokers do not check the producer id of a write.
   */
  admit(transactionalId: string, producerId: number): ErrorName | null {
    const producer = this.#producers.get(transactionalId);
    if (!producer?.producerIds.has(producerId)) return 'INVALID_PRODUCER_ID_MAPPING';
    producer.mayBeOpen = true;
    return null;
  }

  /** Handles an InitProducerId reply. */
  onInitialized(
    transactionalId: string,
    clientId: string,
    isNewSession: boolean,
    reply: Identity & { errorCode: number },
  ): void {
    const producer = this.#producers.get(transactionalId);
    const error = errorName(reply.errorCode);
    if (error === null || error === 'CONCURRENT_TRANSACTIONS') this.onEnded(transactionalId, 'abort', 'fenced');
    if (!producer || error !== null) return;
    const previousClientId = isNewSession && producer.identity ? producer.clientId : null;
    const { producerId, producerEpoch } = reply;
    producer.clientId = clientId;
    this.updateIdentity(transactionalId, { producerId, producerEpoch });
    this.emit({ kind: 'producer-initialized', transactionalId, clientId, previousClientId, producerId, producerEpoch });
  }

  updateIdentity(transactionalId: string, identity: Identity): void {
    const producer = this.#producers.get(transactionalId);
    if (!producer) return;
    producer.identity = identity;
    producer.producerIds.add(identity.producerId);
  }

  isCurrent(transactionalId: string, { producerId, producerEpoch }: Identity): boolean {
    const identity = this.#producers.get(transactionalId)?.identity;
    return identity?.producerId === producerId && identity.producerEpoch === producerEpoch;
  }

  /**
   * Records an accepted transactional write and returns its transaction. `onCommit` replaces any callback with the same
   * key.
   */
  recordWrite(
    transactionalId: string,
    onCommit?: { readonly key: string; readonly callback: (name: TransactionName) => void },
  ) {
    const producer = this.#producers.get(transactionalId);
    if (!producer?.identity) return undefined;
    if (!producer.openTransaction) {
      producer.openTransaction = {
        name: { transactionalId, transaction: ++this.#transactionCount },
        onCommit: new Map(),
      };
      this.emit({
        kind: 'transaction-began',
        ...producer.openTransaction.name,
        clientId: producer.clientId,
        ...producer.identity,
      });
    }
    const { name } = producer.openTransaction;
    if (onCommit) producer.openTransaction.onCommit.set(onCommit.key, () => onCommit.callback(name));
    return name;
  }

  onEnded(transactionalId: string, outcome: TransactionOutcome, cause: TransactionEndCause): void {
    const producer = this.#producers.get(transactionalId);
    if (!producer?.openTransaction || !producer.identity) return;
    const { openTransaction, clientId, identity } = producer;
    producer.openTransaction = null;
    producer.mayBeOpen = false;
    this.emit({ kind: 'transaction-ended', ...openTransaction.name, clientId, ...identity, outcome, cause });
    if (outcome === 'commit') for (const callback of openTransaction.onCommit.values()) callback();
  }

  get open(): { readonly transactionalId: string; readonly clientId: string }[] {
    return [...this.#producers].flatMap(([transactionalId, { openTransaction, clientId }]) =>
      openTransaction ? { transactionalId, clientId } : [],
    );
  }

  /** Aborts the run's open transactions. Returns false if any may still be open. */
  async abortAll(): Promise<boolean> {
    const ids = [...this.#producers].filter(([, producer]) => producer.mayBeOpen).map(([id]) => id);
    const results = await Promise.all(ids.map((id) => this.abort(id)));
    return results.every((isAborted) => isAborted);
  }

  /**
   * Aborts by claiming the transactional id, as a new producer would. Returns false if the cluster did not accept the
   * request.
   */
  async abort(transactionalId: string): Promise<boolean> {
    const key = this.addPrefix(transactionalId);
    try {
      const coordinator = await this.brokers.requestFromAny('FindCoordinator', {
        key,
        keyType: coordinatorTypes.transaction,
      });
      if (coordinator.errorCode !== 0) return false;
      const reply = await this.brokers.request(coordinator, 'InitProducerId', {
        transactionalId: key,
        transactionTimeoutMs: 1,
      });
      if (reply.errorCode !== 0 && errorName(reply.errorCode) !== 'CONCURRENT_TRANSACTIONS') return false;
    } catch (error) {
      if (error instanceof ConnectionLost) return false;
      throw error;
    }
    this.onEnded(transactionalId, 'abort', 'timeout');
    return true;
  }
}
