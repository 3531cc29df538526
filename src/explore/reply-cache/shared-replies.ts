// The searches of one scenario send many of the same queries. Each has its own `ReplyCache`, which merges states. This
// store merges nothing: it answers only a query that PostgreSQL has run after the same rows and statements. So a search
// gets the same replies, and runs the same schedules, whichever searches came before it.

import { limits } from '../../common/base/limits.ts';
import type { SavedState } from '../../servers/postgres/database.ts';
import type { RecordedReply } from './equivalent-replies.ts';
import type { Query, ServerState } from './server-state.ts';

export interface ReplyRequest {
  /** The definitions of the databases, and all else that the replies of a server depend on. */
  readonly setup: string;
  readonly baseline: ServerState['baseline'];
  readonly query: Query;
}

export class SharedReplies {
  readonly #replies = new Map<string, RecordedReply>();
  /** A number for each setup and each saved state, which keeps the keys short. */
  readonly #numbers = new Map<string, number>();
  #savedNumbers = new WeakMap<SavedState, number>();
  #characters = 0;

  /** Calls `run` unless the reply is known. */
  async get(request: ReplyRequest, run: () => Promise<RecordedReply>): Promise<RecordedReply> {
    if (this.#characters > limits.explore.sharedReplyCharacters) this.#clear();
    const key = this.#toKey(request);
    const known = this.#replies.get(key);
    if (known) return known;
    const recorded = await run();
    this.#replies.set(key, recorded);
    this.#characters += key.length + JSON.stringify(recorded).length;
    return recorded;
  }

  #toKey({ setup, baseline: { saved, queriesSince }, query }: ReplyRequest): string {
    // The versions only tell a restore what it can skip.
    const savedNumber = this.#savedNumbers.get(saved) ?? this.#toNumber(JSON.stringify({ ...saved, versions: null }));
    this.#savedNumbers.set(saved, savedNumber);
    return JSON.stringify([this.#toNumber(setup), savedNumber, queriesSince, query]);
  }

  #toNumber(text: string): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    this.#characters += text.length;
    const number = this.#numbers.size;
    this.#numbers.set(text, number);
    return number;
  }

  #clear(): void {
    this.#replies.clear();
    this.#numbers.clear();
    this.#savedNumbers = new WeakMap();
    this.#characters = 0;
  }
}
