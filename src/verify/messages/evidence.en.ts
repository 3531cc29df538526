import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { NotTestedReason } from '../model/evidence.ts';
import { stress } from './stress.en.ts';

const fixedPort = 'Two instances cannot share a fixed port. Read the port from PORT, or on Linux add --isolate.';

export const evidence = {
  /** Each text gives the reason, and then says what to change. */
  notTested(reason: NotTestedReason): string {
    switch (reason.name) {
      case 'slow-sweeper':
        return `Unfinished work waits on ${reason.columns.join(', ')}, and the query that looks for expired rows did not run again in time. Run that sweeper more often in tests, or set --recovery-timeout above its interval.`;
      case 'cannot-age':
        return `Unfinished work waits on ${reason.columns.join(', ')}, which could not be moved back because of CDC, a trigger or a constraint. Shorten the lease or backoff in tests, or set --recovery-timeout above it.`;
      case 'aging-interferes':
        return `Moving ${reason.columns.join(', ')} back may itself have changed the result, as it would for a business deadline. Make sure that unfinished work is retried within --recovery-timeout.`;
      case 'not-fired':
        return 'The operation that the fault targets did not occur. If the service is slow, increase --recovery-timeout. Otherwise, use inputs that it handles the same way in every run.';
      case 'not-delivered':
        return 'The service did not fetch the added record. Check that its consumer keeps polling, or increase --recovery-timeout.';
      case 'no-overlap':
        return 'The second input neither finished nor waited for the first, so they did not race. Increase --recovery-timeout, or use a less busy machine.';
      case 'no-backlog':
        return 'A request took much longer than in the baseline, so no backlog built up. Use a less busy machine, or reduce --workers.';
      case 'copy-rejected':
        return `Copy ${reason.copy} of input ${reason.input + 1} got ${reason.status === null ? 'no response' : `status ${reason.status}`}. Put \${n} in each value that must be unique, or reduce "repeat".`;
      case 'copies-ignored':
        return `Repeating input ${reason.input + 1} changed nothing. Put \${n} in its id, so that the copies are not duplicates.`;
      case 'copies-unfinished':
        return `The service did not finish the copies of input ${reason.input + 1} even without a backlog. Check that each value of \${n} makes a valid input, or increase --recovery-timeout.`;
      case 'no-second-instance':
        return 'The second instance exited or did not start working. If it starts slowly, increase --recovery-timeout. If you only ever run one instance, set "instances: 1".';
      case 'restart-unnoticed':
        return 'The service did not try to reach the restarting server. Set --recovery-timeout above its reconnect backoff.';
      case 'outage-too-short':
        return 'The outage ended between two retries. Set --recovery-timeout above the longest retry backoff.';
      case 'no-control-run':
        return 'Different requests failed in each run, so there was no fault-free run to compare with. Use fewer inputs, or a less busy machine.';
      case 'baseline-varies':
        return 'The state differed, but it also differs between runs without faults, so that shows no bug.';
      case 'not-refuted':
        return 'The final state differed once, and the reruns could not inject the same fault. Run this schedule again with --replay.';
    }
  },
  serialized: (operation: string) =>
    `No overlap was observed while ${operation} was held. The service continued after its release.`,
  cannotApply: {
    batched: 'The service batched its work, so the targeted operation did not occur separately.',
    'not-needed': 'The service finished the input without the targeted operation.',
    synchronous:
      'A request was blocked until verify ended its own pause, so no backlog can build up. The request may use a paused table, or wait for the paused work or its locks.',
    compacted: 'The topic is compacted, so retention does not delete its records.',
    standby: 'The second instance waits for a database lock before it takes any work.',
    dependent: 'The service cannot process these inputs in a different order: one waits for the other.',
    'not-held': 'The work that follows the acknowledgment could not be held back.',
    'refusal-evaded':
      'The refusal did not last: the service sent the call or event again in another form, and verify accepted that one.',
    'not-spread': 'The producer put the events into one partition in every run, so none could overtake another.',
    'not-stale':
      'With a lagging partition the state differs, but holds no stale value. The additional partitions may have caused that, so it is not reported.',
    'fixed-partitions': 'The service did not work when its topic had more partitions.',
    'not-aged':
      'The heartbeats could not be moved into the past: there were none, or a trigger, a constraint or CDC would have seen the update.',
    'other-difference':
      'The state differs, but no work stayed unfinished. Moving the heartbeats into the past may have caused that, so it is not reported.',
    'single-instance':
      'Two instances were not tested, because the second one exited or did not start working. If you only ever run one, set "instances: 1".',
    'fixed-port': fixedPort,
    ...stress.problems,
  },
  outOfTime: 'The time budget ran out first.',
  fixedPort,
  watchTimes: (schedule: string, baseline: string) =>
    `Watched for late work for ${schedule} after each schedule, and ${baseline} after the baseline. If the service has longer timers, increase "watch-time".`,
  heldFor: (duration: string) => `The operation was held for ${duration}. A longer delay was not tested.`,
  noTimeout: (duration: string) =>
    `No timeout was seen: the service waited ${duration} for the reply to a call, and then got it. A longer delay was not tested.`,
  outageLasted: (duration: string, attempts: number) =>
    `The outage lasted ${duration}, with ${pluralize(attempts, 'failed attempt')}. The service may give up in a longer one.`,
};
