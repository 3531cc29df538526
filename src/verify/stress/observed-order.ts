// Reads from a stress run's timeline which inputs took effect, and in what order.

import { flattenValue } from '../compare/entries.ts';
import { includesWork } from '../kinds/requirements.ts';
import type { SideEffect } from '../model/schedule.ts';
import { rowTexts, toCommitEffect } from '../model/side-effect.ts';
import { StressUndecided } from '../model/stress.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import type { StressInput } from './input-source.ts';

export interface SentInput {
  readonly input: StressInput;
  /** True for a record, and for a request that got the baseline's response. */
  readonly isAcknowledged: boolean;
  /** The length of the timeline when it was sent. */
  readonly sentAt: number;
}

interface ObservedCommit {
  /** Its index in the timeline. */
  readonly at: number;
  readonly sideEffect: SideEffect & { readonly kind: 'commit' };
  /** The inputs whose markers it wrote, in the order of its rows. */
  readonly owners: readonly StressInput[];
}

export class ObservedCommits {
  private readonly sent: readonly SentInput[];
  readonly #commits: readonly ObservedCommit[];

  constructor(timeline: readonly TimelineEvent[], sent: readonly SentInput[]) {
    this.sent = sent;
    const byMarker = new Map(sent.flatMap(({ input }) => input.markers.map((marker) => [marker, input] as const)));
    this.#commits = timeline.flatMap((event, at) => {
      if (event.kind !== 'commit') return [];
      const values = rowTexts(event.rows).flatMap((text) => flattenValue('', text));
      const owners = values.flatMap(({ text }) => byMarker.get(text ?? '') ?? []);
      return { at, sideEffect: toCommitEffect(event.rows), owners: [...new Set(owners)] };
    });
  }

  /**
   * Returns the inputs that were acknowledged or whose commit we saw. `firstEffectOf` gives an input's first commit in
   * the baseline, or null if it has none.
   * @throws StressUndecided if that is unknown for a failed request.
   */
  findApplied(firstEffectOf: (input: StressInput) => SideEffect | null): StressInput[] {
    const isApplied = ({ input, isAcknowledged }: SentInput) => {
      if (isAcknowledged) return true;
      const effect = firstEffectOf(input);
      if (!effect) throw new StressUndecided('stress-unknown-request');
      const hasCommitted =
        input.markers.length > 0
          ? this.#hasCommittedByMarker(input, effect)
          : this.#hasCommittedByTime(input, effect, firstEffectOf);
      if (hasCommitted === null) throw new StressUndecided('stress-unknown-request');
      return hasCommitted;
    };
    return this.sent.filter(isApplied).map(({ input }) => input);
  }

  /** Returns null if the request left some other trace, such as a row that records its failure. */
  #hasCommittedByMarker(input: StressInput, effect: SideEffect): boolean | null {
    const inputCommits = this.#commits.filter(({ owners }) => owners.includes(input));
    if (inputCommits.length === 0) return false;
    return inputCommits.some(({ sideEffect }) => includesWork(sideEffect, effect)) ? true : null;
  }

  /**
   * Requests without markers are sent one at a time. If every acknowledged one has exactly one such commit before the
   * next is sent, no commit was late, and the same test works for the failed one.
   */
  #hasCommittedByTime(
    input: StressInput,
    effect: SideEffect,
    firstEffectOf: (input: StressInput) => SideEffect | null,
  ): boolean | null {
    const similarCommits = this.#commits.filter(({ sideEffect }) => includesWork(sideEffect, effect));
    const commitCounts = this.sent.map(({ sentAt }, index) => {
      const end = this.sent[index + 1]?.sentAt ?? Number.POSITIVE_INFINITY;
      return similarCommits.filter(({ at }) => at >= sentAt && at < end).length;
    });
    const isRegular = this.sent.every(({ input: other, isAcknowledged }, index) => {
      const otherEffect = firstEffectOf(other);
      const expectedCount = Number(otherEffect !== null && includesWork(otherEffect, effect));
      const count = commitCounts[index] ?? 0;
      return isAcknowledged ? count === expectedCount : count <= expectedCount;
    });
    const index = this.sent.findIndex((sent) => sent.input === input);
    // A commit after the failure of two requests in a row could belong to either.
    const hasFailed = (position: number) => this.sent[position]?.isAcknowledged === false;
    const startsAmbiguousPair = (position: number) => {
      const haveBothFailed = hasFailed(position) && hasFailed(position + 1);
      return haveBothFailed && commitCounts[position] === 0 && commitCounts[position + 1] === 1;
    };
    const isAmbiguous = startsAmbiguousPair(index - 1) || startsAmbiguousPair(index);
    return isRegular && !isAmbiguous ? commitCounts[index] === 1 : null;
  }

  /** Whether each commit that wrote the table shows its input. With null, whether each input has a marker. */
  showsOrderOf(table: string | null): boolean {
    if (this.sent.some(({ input }) => input.markers.length === 0)) return false;
    return table === null || this.#commitsTo(table).every(({ owners }) => owners.length > 0);
  }

  /**
   * Orders the inputs by their first or last commit, counting only the commits that wrote `table` if one is given. An
   * input without such a commit comes last, because it may have been rejected for lack of what the others took.
   */
  order(inputs: readonly StressInput[], commitChoice: 'first' | 'last', table: string | null = null): StressInput[] {
    const owners = (table === null ? this.#commits : this.#commitsTo(table)).flatMap((commit) => commit.owners);
    const position = (input: StressInput) => {
      const at = commitChoice === 'first' ? owners.indexOf(input) : owners.lastIndexOf(input);
      return at < 0 ? owners.length : at;
    };
    return inputs.toSorted((one, other) => position(one) - position(other));
  }

  #commitsTo(table: string): ObservedCommit[] {
    return this.#commits.filter(({ sideEffect }) => sideEffect.writes.some((write) => write.table === table));
  }

  countCommits(table: string): number {
    return this.#commitsTo(table).length;
  }
}
