/**
 * The words of snapshots, of results of `runScenario` and of JSON traces. Users store these and compare them with what a later
 * release prints, so a sentence in this folder never changes: new steps, evidence and variants add theirs. Better wording
 * belongs in `src/report/wording`, which only the report for people uses.
 */
import type { EndWording, SubjectWording } from '../wording/en/end.js';
import type { Wording } from '../wording/wordings.js';

/** The sentences of a trace: evidence, and what keeps a run from being as announced. */
export type TraceWords = Pick<
  Wording,
  | 'evidence'
  | 'furtherRows'
  | 'line'
  | 'nothingJudged'
  | 'skippedStep'
  | 'stoppedStep'
  | 'unexpectedError'
  | 'unfired'
  | 'unmet'
  | 'unmetRows'
> & {
  readonly subjects: Pick<SubjectWording, 'lag' | 'lsn' | 'members' | 'offset'>;
  readonly failure: Pick<Wording['failure'], 'raise' | 'stopped'>;
};

/** The texts that stored output and the report for people both need, each in words of its own. */
export type ReportWords = TraceWords &
  Pick<
    Wording,
    | 'announcedButHolds'
    | 'atStep'
    | 'branch'
    | 'checkpointPasses'
    | 'end'
    | 'furtherCharacters'
    | 'furtherOperations'
    | 'furtherPartitions'
    | 'furtherUnits'
    | 'ledger'
    | 'news'
    | 'noRows'
    | 'notAnnounced'
    | 'notClaimed'
    | 'note'
    | 'notNamed'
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
      'exerciseThem' | 'furtherEvidence' | 'inBranch' | 'notAsked' | 'notExercised' | 'stillBlocked' | 'unmetInStep'
    >;
  };

/** All texts that `src/report/stored` lays out. */
export type StoredWords = ReportWords & {
  readonly again: string;
  readonly announced: string;
  readonly ofProcesses: (names: string) => string;
  readonly checkpointWaits: (partition: string) => string;
  readonly note: { readonly resumed: (rows: number | null) => string };
  readonly atEnd: {
    readonly furtherUnmet: (count: number) => string;
    readonly inBranches: (verdict: 'not-as-announced' | 'inconclusive', names: string) => string;
  };
};
