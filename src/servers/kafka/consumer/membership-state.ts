import { KafkaRejection } from '../errors.ts';

/** Corresponds to `AbstractCoordinator.MemberState`. */
export type MembershipState = 'unjoined' | 'joining' | 'syncing' | 'stable';

/**
 * A commit fails locally if the client knows that it is out of its group or rebalancing (rules C10, G17).
 * @throws KafkaRejection CommitFailedException, RebalanceInProgressException
 */
export function checkCanCommit(state: MembershipState, group: string): void {
  if (state === 'unjoined') {
    throw new KafkaRejection(
      'CommitFailedException',
      `the consumer is not part of an active group; it is likely that it was kicked out of group ${group}`,
    );
  }
  if (state !== 'stable')
    throw new KafkaRejection('RebalanceInProgressException', 'the consumer is joining; commit after the next poll');
}
