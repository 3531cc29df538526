/** What happened to the data, as the feedback of a challenge words it. A code has at most one of these. */
type Harm = 'duplicated' | 'missing' | 'wrong' | 'unexpected' | 'stuck';

export type EvidenceTrait =
  | Harm
  /**
   * Missing work cannot cause it, so more work cannot repair it, as with a duplicate. It matters only for an invariant
   * that has `waitsForWork` or is `toleratedBy` something.
   */
  | 'irreparable'
  /**
   * The first of two writes happened, but the second did not. A fault-free run also passes through this state, so
   * reports blame the step at which the second write failed.
   */
  | 'partial-write'
  /** It can come from a record that no consumer ever read, so reports blame the step that skipped the record. */
  | 'skipped-record'
  /** It has nothing to do with the records that a group reads, so `toleratedBy` does not apply to it. */
  | 'unrelated-to-reads';

/** What each evidence code means. A new code fails the type check until it has a row. A "fact" is an event. */
export const evidenceTraits = {
  'rows-of-one-event': ['duplicated'],
  'marker-without-row': ['partial-write'],
  'row-without-marker': ['partial-write'],
  'lost-behind-offset': ['missing', 'partial-write'],
  'lost-behind-reset': ['partial-write', 'skipped-record'],
  'lost-without-position': [],
  'lost-with-record': [],
  'lost-by-compaction': [],
  'lost-in-election': [],
  'lost-in-transaction': ['unrelated-to-reads'],
  'lost-unparked': ['partial-write'],
  'lost-after-parking': [],
  'lost-tombstone': ['unrelated-to-reads'],
  'lost-part': ['unrelated-to-reads'],
  'lost-before-publish': ['missing', 'partial-write', 'unrelated-to-reads'],
  'never-published': ['missing', 'partial-write', 'unrelated-to-reads'],
  'event-without-fact': ['partial-write'],
  'row-of-aborted': [],
  'call-of-aborted': [],
  'record-of-aborted': [],
  'effect-again': ['duplicated'],
  'later-before-earlier': [],
  'overtaken-in-retry': [],
  'own-write-unseen': [],
  'read-went-back': [],
  'offset-over-unresolved': [],
  'write-of-unknown-record': [],
  'claim-without-row': [],
  'contract-unexpected-call': [],
  'contract-rollback-after-commit': [],
  'contract-no-clean-up': [],
  'contract-wrong-outcome': [],
  'contract-other-error': [],
  'record-unresolved': ['stuck'],
  'no-position': [],
  'offset-behind': [],
  'row-pending': ['stuck', 'unrelated-to-reads'],
  unfinished: ['unrelated-to-reads'],
  'copy-differs': ['wrong', 'skipped-record'],
  'copy-lacks-row': ['missing', 'partial-write', 'skipped-record'],
  'copy-has-extra-row': ['unexpected', 'partial-write'],
  'copy-repeats-row': ['duplicated', 'irreparable'],
  'source-lacks-values': [],
  'source-repeats-key': [],
  'no-shared-columns': [],
  'rows-of-one-fact': ['duplicated', 'irreparable'],
  'calls-for-one-fact': ['duplicated', 'irreparable'],
  'fact-without-row': ['missing', 'partial-write', 'skipped-record'],
  'response-without-row': ['missing'],
  'request-without-fact': [],
  'fact-without-call': ['missing', 'partial-write', 'skipped-record'],
  'records-of-one-fact': ['irreparable'],
  'fact-without-record': ['partial-write', 'skipped-record'],
  'fact-of-aborted': ['irreparable'],
  'no-record-with-fact': [],
  'call-of-unknown-fact': [],
  'no-event-with-fact': [],
  'no-row-with-fact': [],
  'no-call-with-fact': [],
  'counter-differs': ['skipped-record'],
  'no-event-to-count': [],
  'counter-not-a-number': [],
  'waits-for-offset': [],
  'waits-for-relay': [],
  'waits-for-replica': [],
  'waits-for-client': [],
  'row-differs': [],
  'row-without-event': [],
  'invalid-accepted': [],
  'valid-rejected': [],
  'built-in-cannot-run': [],
  'built-in-fails-record': [],
  'query-found-rows': [],
} as const satisfies Record<string, readonly EvidenceTrait[]>;
