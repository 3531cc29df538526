/**
 * The texts of snapshots, `runScenario` results and JSON traces. Users store this output and compare it with the output
 * of later releases, so never reword a sentence in this folder. You may add sentences, for example for new evidence or
 * variants.
 *
 * More stored texts live elsewhere and must not change either:
 * - the `storedHeading` of each step word, in `src/scenario/steps`
 * - the `serverHas.en` of each operation, in `src/model/operations.ts`
 * - the warnings and error notes of `runScenario`, which comments in `src/wording/en` mark
 *
 * Improve the other texts in `src/wording` instead.
 */
import type { EndWording, SubjectWording } from '../../wording/en/end.js';
import type { Wording } from '../../wording/wordings.js';

/** The texts of a JSON trace: evidence and problems. */
export type TraceWords = Pick<
  Wording,
  | 'evidence'
  | 'furtherItems'
  | 'line'
  | 'nothingJudged'
  | 'skippedStep'
  | 'stoppedStep'
  | 'unexpectedError'
  | 'unfired'
  | 'unmet'
  | 'unmetRows'
> & {
  /** Stored output lacks this text, and prints the plain difference instead. */
  readonly unmetInRebalance?: Wording['unmetInRebalance'];
  /** Snapshots and `runScenario` never run an own program, so they lack these texts. */
  readonly programReport?: Wording['programReport'];
  readonly subjects: Pick<SubjectWording, 'lag' | 'lsn' | 'members' | 'offset'>;
  readonly failure: Pick<Wording['failure'], 'raise' | 'stopped'>;
};

/** The keys that both `storedWords` and `Wording` have, so that one function can render with either set of texts. */
export type ReportWords = TraceWords &
  Pick<
    Wording,
    | 'expectedViolationMissing'
    | 'atStep'
    | 'branch'
    | 'checkpointPasses'
    | 'end'
    | 'furtherCharacters'
    | 'furtherOperations'
    | 'furtherPartitions'
    | 'furtherUnits'
    | 'ledger'
    | 'background'
    | 'noRows'
    | 'notExpected'
    | 'notClaimed'
    | 'note'
    | 'noExpectationsFor'
    | 'nothingCommitted'
    | 'outcome'
    | 'question'
    | 'reply'
    | 'rowsAbove'
    | 'run'
    | 'step'
    | 'uncommitted'
    | 'variant'
    | 'verdict'
    | 'wrongOnPurpose'
  > & {
    readonly atEnd: Pick<
      EndWording,
      | 'howToExercise'
      | 'furtherEvidence'
      | 'inBranch'
      | 'queryNeverRan'
      | 'notExercised'
      | 'stillBlocked'
      | 'unmetInStep'
    >;
  };

/** All texts that `src/report/stored` uses. */
export type StoredWords = ReportWords & {
  readonly again: string;
  readonly asExpected: string;
  readonly parked: (group: string, record: string, event: string | null, copy: string) => string;
  readonly ofProcesses: (names: string) => string;
  readonly checkpointWaits: (partition: string) => string;
  readonly note: { readonly resumed: (rows: number | null) => string };
  readonly atEnd: {
    readonly furtherUnmet: (count: number) => string;
    readonly inBranches: (verdict: 'not-as-announced' | 'inconclusive', names: string) => string;
  };
};
