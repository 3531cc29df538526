/** Why a word that users often try as a step or key is not valid. The messages are in `src/simulator/messages`. */
export type InvalidStepReason =
  | 'share-groups'
  | 'consumer-protocol'
  | 'two-phase-commit'
  | 'reassignment'
  | 'election'
  | 'compaction'
  | 'heartbeat'
  | 'flush'
  /** The word takes the actor as its value: `crash: C1`. */
  | 'world-step'
  /** The word is SQL, and the actor has no database. */
  | 'sql-word';

export interface MistypedStep {
  readonly word: string;
  readonly why: InvalidStepReason;
  /** Set for `world-step` and `sql-word`. `right` is the step type or the operation that the author may have meant. */
  readonly actor?: string;
  readonly right?: string;
}

const wordsByReason: Readonly<Partial<Record<InvalidStepReason, readonly string[]>>> = {
  'share-groups': [
    'share',
    'share-group',
    'share-groups',
    'share-fetch',
    'share-acknowledge',
    'acknowledge',
    'acquire',
    'release',
    'reject',
    'renew',
  ],
  'consumer-protocol': ['consumer-group-heartbeat', 'reconcile'],
  'two-phase-commit': ['prepare-transaction', 'complete-transaction'],
  reassignment: ['reassign', 'reassign-partitions'],
  election: ['elect', 'election', 'elect-leader', 'elect-leaders', 'unclean-election'],
  compaction: ['compact', 'compaction'],
  heartbeat: ['heartbeat'],
  flush: ['flush'],
};

export function whyNotAStep(word: string): InvalidStepReason | undefined {
  return (Object.keys(wordsByReason) as InvalidStepReason[]).find((why) => wordsByReason[why]?.includes(word));
}

/** The transactional producer state that makes the client reject a step. */
export type TransactionPhase = 'not-initialized' | 'initialized' | 'not-open' | 'open';
