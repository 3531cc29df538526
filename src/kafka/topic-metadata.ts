import type { Instant } from '../base/time.js';
import type { Cluster } from './broker/cluster.js';

/** A client's cached partition count for a topic, valid for `metadata.max.age.ms` (rule L11). */
export class TopicMetadata {
  #cached: { readonly partitions: number; readonly at: Instant } | null = null;

  constructor(
    readonly cluster: Cluster,
    readonly topic: string,
    /** Milliseconds. */
    readonly maxAge: number,
  ) {}

  /** 0 before the first refresh. */
  get partitions(): number {
    return this.#cached?.partitions ?? 0;
  }

  /** Whether the cached count differs from the real one. */
  isOutdated(): boolean {
    return this.#cached?.partitions !== this.cluster.partitions(this.topic).length;
  }

  /** Returns whether the count changed. */
  refreshIfExpired(now: Instant): boolean {
    return this.#cached && now < this.#cached.at + this.maxAge ? false : this.refresh(now);
  }

  /** Returns whether the count changed. */
  refresh(now: Instant): boolean {
    const changed = this.isOutdated();
    this.#cached = { partitions: this.cluster.partitions(this.topic).length, at: now };
    return changed;
  }

  /** The time of the first periodic refresh after `now`. */
  nextRefresh(now: Instant): Instant {
    const age = Math.max(1, this.maxAge);
    const at = this.#cached?.at ?? now;
    return at + (Math.floor(Math.max(0, now - at) / age) + 1) * age;
  }
}
