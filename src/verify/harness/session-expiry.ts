import type { Cluster } from '../../servers/wire/kafka/cluster.ts';

/**
 * Keeps a delayed consumer in its group. Kafka would otherwise reject its offset commit and redeliver the record, which
 * would hide that the consumer dropped it. This has no effect on a real cluster.
 */
export class SessionExpiry {
  readonly getCluster: () => Cluster;
  #disableCount = 0;

  constructor(getCluster: () => Cluster) {
    this.getCluster = getCluster;
  }

  /** Restarts the session timeout of every member. */
  renew(): void {
    const canExpire = this.#disableCount === 0;
    this.getCluster().restartSessionTimers?.({ canExpire });
  }

  /** Turns expiry off until `reset`. */
  disable(): void {
    this.#disableCount++;
    this.renew();
  }

  reset(): void {
    this.#disableCount = 0;
    this.renew();
  }

  /** If `work` rejects, the run is over, and expiry stays off. */
  async disableDuring(work: () => Promise<unknown>): Promise<void> {
    this.disable();
    await work();
    this.#disableCount--;
    this.renew();
  }
}
