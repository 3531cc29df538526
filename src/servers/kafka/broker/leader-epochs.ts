import type { BrokerErrorName } from '../errors.ts';
import type { EpochEnd } from '../protocol/offset-for-leader-epoch.ts';

export const unknownEpoch: EpochEnd = { leaderEpoch: -1, endOffset: -1 };

/** The start offset of each leader epoch in a partition (rule L12, `LeaderEpochFileCache`). */
export class LeaderEpochs {
  #epochStarts = [{ epoch: 0, offset: 0 }];
  #currentEpoch = 0;

  /** The current epoch, which is the number of leader changes. */
  get current(): number {
    return this.#currentEpoch;
  }

  /** Starts a new epoch at `offset`. Epochs left without records are dropped. */
  begin(offset: number): void {
    this.truncate(offset);
    this.#epochStarts.push({ epoch: ++this.#currentEpoch, offset });
  }

  truncate(end: number): void {
    this.#epochStarts = this.#epochStarts.filter(({ offset }) => offset < end);
  }

  /** Records the epoch of a batch that an earlier leader wrote. */
  restore(epoch: number, offset: number): void {
    if (this.#epochStarts.at(-1)?.epoch !== epoch) this.#epochStarts.push({ epoch, offset });
  }

  epochAt(offset: number): number {
    return this.#epochStarts.findLast((start) => start.offset <= offset)?.epoch ?? -1;
  }

  /** The end of `epoch`, or of the latest known epoch before it. */
  endOffsetFor(epoch: number, log: { readonly start: number; readonly end: number }): EpochEnd {
    if (epoch === this.#currentEpoch) return { leaderEpoch: epoch, endOffset: log.end };
    const nextStart = this.#epochStarts.find((start) => start.epoch > epoch);
    if (epoch === -1 || !nextStart) return unknownEpoch;
    const leaderEpoch = this.#epochStarts.findLast((start) => start.epoch <= epoch)?.epoch ?? epoch;
    return { leaderEpoch, endOffset: Math.max(nextStart.offset, log.start) };
  }

  /** Validates the leader epoch that a client sent. The value -1 skips the check. */
  validateClientEpoch(clientEpoch = -1): BrokerErrorName | null {
    if (clientEpoch === -1 || clientEpoch === this.#currentEpoch) return null;
    return clientEpoch < this.#currentEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
  }
}
