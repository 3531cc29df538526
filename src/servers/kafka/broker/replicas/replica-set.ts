import type { Instant } from '../../../../common/base/time.ts';
import type { TopicConfig } from '../../config/broker-config.ts';
import type { StoredBatch } from '../batch-log.ts';
import type { ReplicationView, ReplicaView } from '../broker-event.ts';
import type { LeaderEpochs } from '../leader-epochs.ts';

export type NodeState = ReplicaView['state'];

/** The part of `PartitionLog` that replication uses. */
interface LeaderLog {
  readonly partition: number;
  readonly config: TopicConfig;
  readonly epochs: LeaderEpochs;
  readonly end: number;
  readonly highWatermark: number;
  readonly followerEnd: number | null;
  holdHighWatermark(offset: number | null): void;
  truncate(end: number): readonly StoredBatch[];
  restore(stored: StoredBatch, now: Instant): void;
}

interface Replica {
  readonly node: number;
  state: NodeState;
  /**
   * The offset up to which the replica matches the leader's log. Null while it is fully caught up and receives each new
   * batch immediately.
   */
  end: number | null;
  /** Batches after `end` that came from an earlier leader. The replica drops them on its next fetch (rule N4). */
  divergedBatches: readonly StoredBatch[];
  /** When the replica was last fully caught up; null while `end` is null. */
  caughtUpAt: Instant | null;
  isInSync: boolean;
  isEligible: boolean;
}

/** The effect of a leader election on the log. */
export interface Election {
  readonly kind: 'clean' | 'unclean';
  readonly truncated: { readonly from: number; readonly to: number };
  /** The batches that only the new leader had. */
  readonly restored: readonly StoredBatch[];
}

/**
 * The replicas of one partition, as seen by its leader and the controller (`Partition`, `PartitionChangeBuilder`).
 * Running followers replicate immediately, so only the others need their own log end offset.
 */
export class ReplicaSet {
  readonly log: LeaderLog;
  readonly nodeStates: ReadonlyMap<number, NodeState>;
  /** The replicas, in order of leader preference. */
  readonly all: readonly Replica[];
  #leader: Replica | null;
  /** The log end offset when the current leader was elected. */
  #epochStart = 0;

  /** Preferred leaders are assigned round-robin across a topic's partitions. */
  constructor(log: LeaderLog, nodes: readonly number[], nodeStates: ReadonlyMap<number, NodeState>, now: Instant) {
    this.log = log;
    this.nodeStates = nodeStates;
    const leaderIndex = log.partition % nodes.length;
    this.all = [...nodes.slice(leaderIndex), ...nodes.slice(0, leaderIndex)].map((node) => {
      const state = nodeStates.get(node) ?? 'running';
      return { node, state, end: null, divergedBatches: [], caughtUpAt: null, isInSync: true, isEligible: false };
    });
    this.#leader = this.all.find(isUp) ?? null;
    this.#shrinkInSyncSet((replica) => !isUp(replica));
    this.#replicate(now);
  }

  get leader(): number | null {
    return this.#leader?.node ?? null;
  }

  /** Whether the in-sync set is smaller than `min.insync.replicas`, which is capped at the replica count (rule N2). */
  get isUnderMinInSync(): boolean {
    const minimum = Math.min(this.log.config['min.insync.replicas'], this.all.length);
    return this.all.filter(({ isInSync }) => isInSync).length < minimum;
  }

  /** Whether the leader has records from before its election that are not yet below the high watermark. */
  get isHighWatermarkBelowEpochStart(): boolean {
    return this.log.highWatermark < this.#epochStart;
  }

  view(): ReplicationView {
    const replicas = this.all.map(({ node, end, divergedBatches, isInSync, isEligible, state }) => {
      const lastDivergedBatch = divergedBatches.at(-1)?.batch;
      const logEnd = lastDivergedBatch ? lastDivergedBatch.baseOffset + lastDivergedBatch.lastOffsetDelta + 1 : end;
      return { node, end: logEnd, isInSync, isEligible, state };
    });
    return { leader: this.leader, leaderEpoch: this.log.epochs.current, heldAt: this.log.followerEnd, replicas };
  }

  /** Applies the node states. A stopped node leaves the in-sync set immediately (rules N1, N3). */
  applyNodeStates(now: Instant): Election | null {
    for (const replica of this.all) replica.state = this.nodeStates.get(replica.node) ?? 'running';
    this.#shrinkInSyncSet((replica) => !isUp(replica));
    const hasLiveLeader = this.#leader !== null && isUp(this.#leader);
    const election = hasLiveLeader ? null : this.#electLeader(this.#pickCandidate(), now);
    this.#replicate(now);
    return election;
  }

  /**
   * Returns when the first follower will count as lagging, or null if none will. A fully caught-up follower never does
   * (rule N1).
   */
  nextLagInstant(maxLag: number): Instant | null {
    const lagStarts = this.all.flatMap((replica) => this.#behindSince(replica) ?? []);
    return lagStarts.length === 0 ? null : Math.min(...lagStarts) + maxLag + 1;
  }

  /** Always returns null, because dropping a follower causes no election. */
  dropLagging(maxLag: number, now: Instant): null {
    const lagOf = (replica: Replica) => now - (this.#behindSince(replica) ?? now);
    this.#shrinkInSyncSet((replica) => lagOf(replica) > maxLag);
    this.#replicate(now);
    return null;
  }

  #behindSince({ isInSync, end, caughtUpAt }: Replica): Instant | null {
    return isInSync && end !== null && end < this.log.end ? caughtUpAt : null;
  }

  /**
   * Shrinks the in-sync set. If it falls below the minimum, the removed replicas remain eligible leaders, because the
   * high watermark stops advancing (rule N3).
   */
  #shrinkInSyncSet(shouldLeave: (replica: Replica) => boolean): void {
    const leaving = this.all.filter((replica) => replica.isInSync && shouldLeave(replica));
    for (const replica of leaving) replica.isInSync = false;
    for (const replica of leaving) replica.isEligible = this.isUnderMinInSync;
  }

  #pickCandidate(): Replica | undefined {
    const mayBeUnclean = this.log.config['unclean.leader.election.enable'];
    const liveReplicas = this.all.filter(isUp);
    const cleanCandidate =
      liveReplicas.find((replica) => replica.isInSync) ?? liveReplicas.find((replica) => replica.isEligible);
    if (cleanCandidate) return cleanCandidate;
    return mayBeUnclean ? liveReplicas[0] : undefined;
  }

  /** Makes `newLeader` the leader and adopts its log. If `newLeader` is undefined, the partition goes offline. */
  #electLeader(newLeader: Replica | undefined, now: Instant): Election | null {
    const { log } = this;
    if (!newLeader && !this.#leader) return null;
    const previousEnd = log.end;
    for (const replica of this.all) Object.assign(replica, { end: replica.end ?? previousEnd, caughtUpAt: now });
    log.holdHighWatermark(log.highWatermark);
    this.#leader = newLeader ?? null;
    const election = newLeader ? this.#adoptLog(newLeader, now) : null;
    log.epochs.begin(log.end);
    this.#epochStart = log.end;
    return election;
  }

  #adoptLog(newLeader: Replica, now: Instant): Election {
    const { log } = this;
    const kind = newLeader.isInSync || newLeader.isEligible ? 'clean' : 'unclean';
    const truncated = { from: log.end, to: newLeader.end ?? log.end };
    const lost = truncated.to < truncated.from ? log.truncate(truncated.to) : [];
    const restored = newLeader.divergedBatches;
    for (const stored of restored) log.restore(stored, now);
    for (const replica of this.all) {
      if (kind === 'unclean') replica.isEligible = false;
      const end = replica.end ?? truncated.to;
      if (end > truncated.to) {
        replica.divergedBatches = [...lost.filter(({ batch }) => batch.baseOffset < end), ...replica.divergedBatches];
        replica.end = truncated.to;
      }
    }
    return { kind, truncated, restored };
  }

  /** Lets the running followers catch up, and sets the high watermark (rules N1, N2). */
  #replicate(now: Instant): void {
    const { log } = this;
    for (const replica of this.all) {
      const isCaughtUp = replica === this.#leader || (this.#leader !== null && replica.state === 'running');
      if (isCaughtUp)
        Object.assign(replica, { end: null, divergedBatches: [], caughtUpAt: null, isInSync: true, isEligible: false });
      else if (replica.end === null) Object.assign(replica, { end: log.end, caughtUpAt: now });
    }
    if (this.isUnderMinInSync) {
      log.holdHighWatermark(log.highWatermark);
      return;
    }
    for (const replica of this.all) replica.isEligible = false;
    const inSyncEnds = this.all.flatMap(({ isInSync, end }) => (isInSync && end !== null ? end : []));
    log.holdHighWatermark(inSyncEnds.length === 0 ? null : Math.min(...inSyncEnds));
  }
}

function isUp({ state }: Replica): boolean {
  return state !== 'stopped';
}
