import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Replica } from '../../../servers/postgres/database.ts';
import type { ReplicaSpec } from '../../scenario/setup.ts';
import type { RowsCommitted } from '../../trace/store-event.ts';

interface Standby {
  readonly replica: Replica;
  readonly spec: ReplicaSpec;
  /** The number of commits replayed. The primary's definition counts as the first. */
  position: number;
}

/** Decides when each PostgreSQL replica replays the commits of its primary. */
export class Replication {
  readonly now: () => Instant;
  readonly onReplayed: (committed: RowsCommitted) => void;
  /** The commit times of each primary, starting with its definition. */
  readonly #commits = new Map<string, Instant[]>();
  readonly #standbys = new Map<string, Standby>();

  constructor(now: () => Instant, onReplayed: (committed: RowsCommitted) => void) {
    this.now = now;
    this.onReplayed = onReplayed;
  }

  add(replica: Replica, spec: ReplicaSpec): void {
    if (!this.#commits.has(spec.of)) this.#commits.set(spec.of, [this.now()]);
    this.#standbys.set(replica.name, { replica, spec, position: 1 });
  }

  /** Returns the commit's position if the database has a replica. */
  addCommit(database: string): Pick<RowsCommitted, 'position'> {
    const commits = this.#commits.get(database);
    if (!commits) return {};
    commits.push(this.now());
    return { position: commits.length };
  }

  /** When a replica with a fixed lag next replays a commit; null if none does by `limit`. */
  nextInstant(limit: Instant): Instant | null {
    const due = [...this.#standbys.values()].flatMap((standby) => this.#nextReplayOf(standby) ?? []);
    const next = Math.min(...due);
    return due.length > 0 && next <= limit ? next : null;
  }

  /** Replays all commits whose lag has passed, in order of due time. */
  async replayDue(): Promise<void> {
    for (;;) {
      const due = [...this.#standbys.values()].flatMap((standby) => {
        const dueAt = this.#nextReplayOf(standby);
        return dueAt !== null && dueAt <= this.now() ? [{ standby, dueAt }] : [];
      });
      const [first] = due.toSorted((one, other) => one.dueAt - other.dueAt);
      if (!first) return;
      await this.#replayCommits(first.standby, 1);
    }
  }

  /** Replays `commits` commits, or all if null. Returns false and does nothing if none or too few are pending. */
  async replay(name: string, commits: number | null): Promise<boolean> {
    const standby = assertDefined(this.#standbys.get(name), `replica ${name}`);
    const pendingCommits = this.#commitsOf(standby).length - standby.position;
    if (pendingCommits === 0 || (commits ?? 0) > pendingCommits) return false;
    await this.#replayCommits(standby, commits ?? pendingCommits);
    return true;
  }

  async #replayCommits(standby: Standby, count: number): Promise<void> {
    for (const changes of await standby.replica.replay(count)) {
      const position = ++standby.position;
      this.onReplayed({ kind: 'rows-committed', database: standby.replica.name, changes, position });
    }
  }

  /** Returns the time of the replica's next replay; null if it has caught up, or if only `replay` steps advance it. */
  #nextReplayOf(standby: Standby): Instant | null {
    const committedAt = this.#commitsOf(standby)[standby.position];
    const { lagMilliseconds } = standby.spec;
    return committedAt === undefined || lagMilliseconds === null ? null : committedAt + lagMilliseconds;
  }

  #commitsOf({ spec }: Standby): readonly Instant[] {
    return assertDefined(this.#commits.get(spec.of), `commits of ${spec.of}`);
  }
}
