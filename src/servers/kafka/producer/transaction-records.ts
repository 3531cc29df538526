import type { KafkaRejection } from '../errors.ts';
import type { BatchIdentity } from '../protocol/record-batch.ts';

interface Entry<Answer> {
  readonly identity: BatchIdentity;
  isSent: boolean;
  outcome?: Answer | KafkaRejection;
}

/** Tracks a transactional producer's records by send number. */
export class TransactionRecords<Queued extends { readonly send: number }, Answer> {
  readonly #entries = new Map<number, Entry<Answer>>();
  readonly #unanswered = new Map<number, Queued>();

  add(queued: Queued, identity: BatchIdentity): void {
    this.#entries.set(queued.send, { identity, isSent: false });
    this.#unanswered.set(queued.send, queued);
  }

  /** A record keeps its transaction's epoch, so that the broker can detect a late arrival (rule X3). */
  identityOf(sendNumber: number): BatchIdentity | undefined {
    return this.#entries.get(sendNumber)?.identity;
  }

  /** Returns the records that need a reply before the open transaction can end, oldest first. */
  unanswered(): Queued[] {
    return [...this.#unanswered.values()];
  }

  isUnanswered(sendNumber: number): boolean {
    return this.#unanswered.has(sendNumber);
  }

  /** Marks a record as answered or abandoned. */
  settle(sendNumber: number): void {
    this.#unanswered.delete(sendNumber);
  }

  isSent(sendNumber: number): boolean {
    return this.#entries.get(sendNumber)?.isSent ?? false;
  }

  markSent(sendNumber: number): void {
    const entry = this.#entries.get(sendNumber);
    if (entry) entry.isSent = true;
  }

  /** A record that has an outcome is not sent again. */
  outcomeOf(sendNumber: number): Answer | KafkaRejection | undefined {
    return this.#entries.get(sendNumber)?.outcome;
  }

  setOutcome(sendNumber: number, outcome: Answer | KafkaRejection): void {
    const entry = this.#entries.get(sendNumber);
    if (entry) entry.outcome = outcome;
  }
}
