import type { PolicyWarning } from '../model/policy.ts';
import type { OffsetJump } from '../model/resumption.ts';

const toSeconds = (milliseconds: number) => Math.round(milliseconds / 1000);

/** Messages for behavior that may be intended. */
export const policies = {
  observed(warning: PolicyWarning): string {
    switch (warning.name) {
      case 'head-of-line':
        return `During the ${toSeconds(warning.milliseconds)} s stall, a database session waited for a lock, and no other message was sent. Nothing was lost.`;
      case 'long-session':
        return `In production, the dead member of group ${warning.group} would keep its partitions for up to ${toSeconds(warning.milliseconds)} s. verify skipped that wait.`;
      case 'skips-records':
        return `${policies.jump(warning.jump)} The final state is correct, but any work that verify cannot see is lost.`;
      case 'gives-up':
        if (warning.isPending) return 'A status is still pending after the recovery timeout and a restart.';
        return 'The service did not repeat the call. Nothing else differs.';
      case 'drops-refused':
        return 'The service stopped retrying the request, and neither its tables nor its topics show the failure.';
      case 'ignores-refusal':
        return 'The tables and events are the same as when the call succeeds.';
      case 'not-idempotent':
        return 'The request has its own id, so its sender may repeat it, as a webhook does.';
      case 'affects-others':
        return 'They may depend on the bad input, so this is a warning.';
      case 'overwritten':
        if (warning.isRestored) return 'The copy restored a value or a row that a later input had changed or deleted.';
        return 'The state differs from the baseline, but verify sees no duplicated work.';
      case 'stops-on-fetch-error':
        if (warning.process === null) return 'The consumer stopped instead of retrying the fetch.';
        return `The process ${warning.process} exited instead of retrying the fetch.`;
      case 'stops-after-retention':
        if (warning.process === null) return 'The consumer stopped, so the remaining records are not processed.';
        return `The process ${warning.process} exits at every start, so the remaining records are not processed.`;
    }
  },
  jump({ group, topic, partition, offset, resumedAt, committed }: OffsetJump): string {
    const position =
      committed === null
        ? 'had no committed offset that the log still contains, and'
        : `had committed offset ${committed}, but`;
    return `Group ${group} ${position} resumed at offset ${resumedAt} of ${topic} (partition ${partition}). It never processed the record at offset ${offset}.`;
  },
  fixes: {
    'head-of-line':
      'If senders share a table, select its rows with FOR UPDATE SKIP LOCKED, and set a timeout on the delivery.',
    'long-session':
      'Lower session.timeout.ms, and allow for slow processing with max.poll.interval.ms or heartbeats. Or set a stable group.instance.id.',
    'skips-records':
      'Resume from the committed offset: do not seek to the end at startup, and set auto.offset.reset=earliest for a group that has no offset yet.',
    'gives-up':
      'If the call matters, retry it after a 429 or a timeout, with the same idempotency key. If a webhook or a later job settles the status, make sure that it does so in this case too.',
    'drops-refused':
      'Wait for the result of each send. After an error that no retry can fix, mark the work as failed, or save it as a dead letter.',
    'ignores-refusal': 'Check the status of each response. After a 4xx that no retry can fix, record the failure.',
    'not-idempotent':
      'Store the id under a unique key, in the same transaction as the work, and skip a repeat. Add "idempotent: true" to the input, so that duplicated work fails. If the sender never repeats it, add "idempotent: false".',
    'affects-others': 'Reject a bad input before it changes anything that other inputs rely on.',
    overwritten:
      'Store a version or a timestamp of the input with the row, and skip an older input. Or remember the ids of all processed inputs, and keep a marker for a deleted row.',
    'stops-on-fetch-error': 'Retry the fetch with a backoff. Brokers return such errors during routine leader changes.',
    'stops-after-retention':
      'Handle OFFSET_OUT_OF_RANGE: raise an alert, and continue from the earliest offset (auto.offset.reset=earliest).',
  } satisfies Record<PolicyWarning['name'], string>,
};
