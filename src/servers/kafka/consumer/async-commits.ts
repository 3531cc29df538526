import type { Instant } from '../../../common/base/time.ts';
import type { SentCommit } from '../client/offset-commit.ts';
import { KafkaRejection } from '../errors.ts';
import type { ConsumerEvent } from './consumer-event.ts';

/** A consumer's asynchronous commits in flight. They reach the broker in call order (rule C10). */
export class AsyncCommits {
  /** Delivers a commit to the broker. `inBackground` means that no caller is waiting for it. */
  readonly send: (commit: SentCommit, now: Instant, options: { readonly inBackground: boolean }) => void;
  readonly emit: (event: ConsumerEvent) => void;
  #pending: SentCommit[] = [];

  constructor(
    send: (commit: SentCommit, now: Instant, options: { readonly inBackground: boolean }) => void,
    emit: (event: ConsumerEvent) => void,
  ) {
    this.send = send;
    this.emit = emit;
  }

  add(commit: SentCommit): SentCommit {
    this.#pending.push(commit);
    return commit;
  }

  /** See `Consumer.deliver`. */
  deliver(commit: SentCommit, now: Instant): boolean {
    const arriving = this.#pending.splice(0, this.#pending.indexOf(commit) + 1);
    const requestedCommit = arriving.pop();
    for (const earlierCommit of arriving) this.trySend(earlierCommit.topic, () => earlierCommit, now);
    if (requestedCommit) this.send(requestedCommit, now, { inBackground: false });
    return requestedCommit !== undefined;
  }

  /** Delivers all commits in flight. A synchronous commit must not overtake them. */
  flush(now: Instant): void {
    for (const earlierCommit of this.#pending.splice(0)) this.trySend(earlierCommit.topic, () => earlierCommit, now);
  }

  /**
   * Sends a commit, and returns false if it fails. A failure is reported as an event, since no caller is waiting for
   * it.
   */
  trySend(topic: string, prepare: () => SentCommit, now: Instant): boolean {
    try {
      this.send(prepare(), now, { inBackground: true });
      return true;
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
      this.emit({ kind: 'commit-failed', topic, code: error.code, exception: error.exception });
      return false;
    }
  }

  /** Drops the request. The client never retries an asynchronous commit. */
  lose(commit: SentCommit): void {
    this.#pending = this.#pending.filter((pending) => pending !== commit);
  }
}
