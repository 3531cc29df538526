import type { Instant } from '../../base/time.js';
import type { MemberIdentity } from '../broker/group.js';
import { KafkaRefusal } from '../errors.js';
import type { ConsumerEvent } from './consumer-event.js';

/** An OffsetCommit request. */
export interface SentCommit {
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
  /** The consumer's identity at the time of sending. */
  readonly member: MemberIdentity;
}

/** A consumer's asynchronous commits in flight. They reach the broker in call order (rule C10). */
export class AsyncCommits {
  #pending: SentCommit[] = [];

  constructor(
    /** Delivers a commit to the broker and returns the previously committed offset. */
    readonly send: (commit: SentCommit, now: Instant) => number | null,
    readonly emit: (event: ConsumerEvent) => void,
  ) {}

  add(commit: SentCommit): SentCommit {
    this.#pending.push(commit);
    return commit;
  }

  /** See `Consumer.deliver`. Does nothing if the commit was already delivered or lost. */
  deliver(commit: SentCommit, now: Instant): number | null {
    const arriving = this.#pending.splice(0, this.#pending.indexOf(commit) + 1);
    const last = arriving.pop();
    for (const earlier of arriving) this.trySend(() => earlier, now);
    return last ? this.send(last, now) : null;
  }

  /** Delivers all commits in flight. A synchronous commit must not overtake them. */
  flush(now: Instant): void {
    for (const earlier of this.#pending.splice(0)) this.trySend(() => earlier, now);
  }

  /** Reports the result as an event, since no caller waits for it. Returns false if the commit fails. */
  trySend(prepare: () => SentCommit, now: Instant): boolean {
    try {
      const commit = prepare();
      const { partition, offset } = commit;
      const previous = this.send(commit, now);
      if (previous !== offset) this.emit({ kind: 'offset-committed', partition, previous, offset });
      return true;
    } catch (error) {
      if (!(error instanceof KafkaRefusal)) throw error;
      this.emit({ kind: 'commit-failed', code: error.code, exception: error.exception });
      return false;
    }
  }

  /** Drops the request. The client never retries an asynchronous commit. */
  lose(commit: SentCommit): void {
    this.#pending = this.#pending.filter((pending) => pending !== commit);
  }
}
