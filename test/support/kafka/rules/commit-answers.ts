import { commitException } from '../../../../src/servers/kafka/client/exceptions.ts';
import { injectableErrors, KafkaRejection } from '../../../../src/servers/kafka/errors.ts';
import { eventsOf, groupLab, groupSummary, member, pair, rejoin } from './group-lab.ts';
import { answer, type Lab, labWith, type Rule, reader, rejection, topic } from './lab.ts';

const committed = (lab: Lab) => lab.committed('history', topic, 0);

export const commitAnswerRules: readonly Rule[] = [
  {
    rule: 'C10',
    says: 'asynchronous commits arrive in the order of the calls, and before a later synchronous one',
    seen: () => {
      const lab = labWith(9);
      const consumer = reader(lab);
      const first = consumer.commitAsync(0, 3);
      consumer.commitAsync(0, 5);
      const third = consumer.commitAsync(0, 4);
      const delivered = [consumer.deliver(third, 0), consumer.deliver(first, 0)];
      consumer.commitAsync(0, 7);
      const before = committed(lab);
      consumer.commit(0, 8, 0);
      return [delivered, before, lab.take('offset-committed').map(({ offset }) => offset), committed(lab)];
    },
    expected: [[true, false], 4, [3, 5, 4, 7, 8], 8],
  },
  {
    rule: 'C10',
    says: 'one that is lost is never tried again by the client, and the next one makes up for it',
    seen: () => {
      const lab = labWith(9);
      const consumer = reader(lab);
      consumer.loseCommit(consumer.commitAsync(0, 5));
      const before = committed(lab);
      consumer.deliver(consumer.commitAsync(0, 8), 0);
      return [before, committed(lab)];
    },
    expected: [null, 8],
  },
  {
    rule: 'C10',
    says: 'an application that sends a failed one again after a newer one puts the group back',
    seen: () => {
      const lab = labWith(9);
      const consumer = reader(lab);
      const failed = consumer.commitAsync(0, 5);
      consumer.loseCommit(failed);
      consumer.deliver(consumer.commitAsync(0, 8), 0);
      consumer.deliver(consumer.commitAsync(failed.partition, failed.offset), 0);
      return committed(lab);
    },
    expected: 5,
  },
  {
    rule: 'C10',
    says: 'its callback gets RetriableCommitFailedException for what a synchronous commit would have tried again',
    seen: () => {
      const consumer = reader(labWith(1));
      try {
        return consumer.deliver(consumer.commitAsync(7, 0), 0);
      } catch (error) {
        return error instanceof KafkaRejection && [error.code, error.exception];
      }
    },
    expected: ['UNKNOWN_TOPIC_OR_PARTITION', 'RetriableCommitFailedException'],
  },
  {
    rule: 'C10',
    says: 'each error of the broker ends in the exception that the Java consumer throws, by the kind of the commit',
    seen: () =>
      injectableErrors['commit-offset'].map((code) =>
        [code, commitException(code, 'sync'), commitException(code, 'async')].join(' '),
      ),
    expected: [
      'COORDINATOR_LOAD_IN_PROGRESS TimeoutException RetriableCommitFailedException',
      'COORDINATOR_NOT_AVAILABLE TimeoutException RetriableCommitFailedException',
      'GROUP_AUTHORIZATION_FAILED GroupAuthorizationException GroupAuthorizationException',
      'NOT_COORDINATOR TimeoutException RetriableCommitFailedException',
      'OFFSET_METADATA_TOO_LARGE OffsetMetadataTooLarge OffsetMetadataTooLarge',
      'TOPIC_AUTHORIZATION_FAILED TopicAuthorizationException TopicAuthorizationException',
      'UNKNOWN_MEMBER_ID CommitFailedException CommitFailedException',
      'UNKNOWN_SERVER_ERROR KafkaException KafkaException',
    ],
  },
  {
    rule: 'C10',
    says: 'after UNKNOWN_MEMBER_ID the client counts itself out, and refuses the next commit itself until it has polled',
    seen: () => {
      const lab = groupLab(1, 3);
      const one = member(lab, 'one');
      one.poll(0);
      one.handleCommitError(one.prepareCommit(0, 1), 'sync', 'UNKNOWN_MEMBER_ID');
      const next = [answer(() => one.commit(0, 1, 0)), answer(() => one.commitAsync(0, 1))];
      one.poll(0);
      return [next, eventsOf(one).at(-1)];
    },
    expected: [['CommitFailedException', 'CommitFailedException'], 'lost 0'],
  },
  {
    rule: 'C10',
    says: 'a refused commit of an older generation takes the member out of this one, until it has polled',
    seen: () => {
      const lab = groupLab(1, 3);
      const one = member(lab, 'one');
      one.poll(0);
      const late = one.prepareCommit(0, 1);
      rejoin(one, 0);
      const refused = [rejection(() => one.sendCommit(late, 0)), rejection(() => one.commit(0, 1, 0))];
      one.poll(0);
      return [refused, groupSummary(lab), answer(() => one.commit(0, 1, 0))];
    },
    expected: [
      [
        ['ILLEGAL_GENERATION', 'CommitFailedException'],
        ['CommitFailedException', 'CommitFailedException'],
      ],
      'Stable 3 one-1[0]',
      'accepted',
    ],
  },
  {
    rule: 'C10',
    says: 'while the member waits for the answer to its JoinGroup, such a rejection changes nothing',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one, two] = pair(lab);
      const late = two.prepareCommit(1, 1);
      rejoin(two, 0);
      rejoin(one, 0);
      rejoin(two, 0);
      const refused = rejection(() => two.sendCommit(late, 0));
      rejoin(one, 0);
      return [refused, two.assignment(), answer(() => two.commit(1, 1, 0))];
    },
    expected: [['ILLEGAL_GENERATION', 'RebalanceInProgressException'], [1], 'accepted'],
  },
];
