import type { TraceEvent } from '../trace/event.ts';

/**
 * Which event kinds are passed to the invariants. They see every event's effect on the world regardless. When adding a
 * kind, review `step` and `interest` in every invariant.
 */
const checkedKinds = {
  'world-began': true,
  'step-began': true,
  'step-ended': false,
  operation: true,
  process: true,
  concluded: true,
  'session-ended': false,
  'clock-advanced': true,
  expectation: false,
  'program-failed': false,
  'program-log': false,
  'transaction-left-open': true,
  'stray-rollback': false,
  'rows-committed': true,
  'record-queued': true,
  'record-appended': true,
  'log-start-moved': true,
  'log-truncated': true,
  'partitions-added': false,
  'offset-committed': true,
  'offset-expired': true,
  'effect-done': true,
  'query-answered': true,
  'broker-changed': false,
  'position-moved': true,
  'assignment-changed': false,
  'group-changed': false,
  'member-removed': false,
  'membership-lost': false,
  'commit-refused': false,
  'log-compacted': true,
  'replicas-changed': false,
  'transaction-began': true,
  'transaction-changed': false,
  'marker-appended': true,
  'offset-pending': true,
  'pause-changed': false,
  notified: false,
  'still-asleep': false,
  'step-waited': false,
  'group-waits': false,
  'code-failed': false,
  'step-skipped': true,
  'fault-unfired': false,
  'run-stopped': false,
  'drain-began': true,
  'run-ended': true,
} as const satisfies Record<TraceEvent['kind'], boolean>;

type CheckedKind = {
  [Kind in keyof typeof checkedKinds]: (typeof checkedKinds)[Kind] extends true ? Kind : never;
}[keyof typeof checkedKinds];

export type CheckedEvent = Extract<TraceEvent, { readonly kind: CheckedKind }>;

export function isCheckedEvent(event: TraceEvent): event is CheckedEvent {
  return checkedKinds[event.kind];
}
