import { expect, test } from 'vitest';
import { commitException, pollException, produceException } from '../../../../src/servers/kafka/client/exceptions.ts';
import { exceptionOf, injectableErrors } from '../../../../src/servers/kafka/errors.ts';

test('each error that a scenario may inject has the name of its Java exception', () => {
  const names = [...new Set(Object.values(injectableErrors).flat())].map((code) => [code, exceptionOf(code)]);
  expect(names.filter(([code, exception]) => code === exception)).toEqual([]);
  expect(Object.fromEntries(names)).toMatchObject({
    CORRUPT_MESSAGE: 'CorruptRecordException',
    GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
    KAFKA_STORAGE_ERROR: 'KafkaStorageException',
    MESSAGE_TOO_LARGE: 'RecordTooLargeException',
    TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
    UNKNOWN_SERVER_ERROR: 'UnknownServerException',
  });
});

test('an application sees what the Java client lets through after its own retries', () => {
  const seen = {
    fetch: injectableErrors.fetch.map((code) => [code, pollException('fetch', code)]),
    join: injectableErrors.join.map((code) => [code, pollException('join', code)]),
    leave: injectableErrors.leave.map((code) => [code, pollException('leave', code)]),
    commit: injectableErrors['commit-offset'].map((code) => [code, commitException(code, 'sync')]),
    produce: injectableErrors.produce.map((code) => [code, produceException(code, 2 ** 31 - 1)]),
  };
  expect(Object.fromEntries(Object.entries(seen).map(([call, errors]) => [call, Object.fromEntries(errors)]))).toEqual({
    fetch: {
      CORRUPT_MESSAGE: 'KafkaException',
      GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
      KAFKA_STORAGE_ERROR: null,
      TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
      UNKNOWN_SERVER_ERROR: null,
    },
    join: {
      COORDINATOR_LOAD_IN_PROGRESS: null,
      COORDINATOR_NOT_AVAILABLE: null,
      GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
      GROUP_MAX_SIZE_REACHED: 'GroupMaxSizeReachedException',
      INVALID_SESSION_TIMEOUT: 'InvalidSessionTimeoutException',
      NOT_COORDINATOR: null,
      UNKNOWN_SERVER_ERROR: 'KafkaException',
    },
    leave: {
      COORDINATOR_LOAD_IN_PROGRESS: null,
      COORDINATOR_NOT_AVAILABLE: null,
      NOT_COORDINATOR: null,
      UNKNOWN_SERVER_ERROR: null,
    },
    commit: {
      COORDINATOR_LOAD_IN_PROGRESS: 'TimeoutException',
      COORDINATOR_NOT_AVAILABLE: 'TimeoutException',
      GROUP_AUTHORIZATION_FAILED: 'GroupAuthorizationException',
      NOT_COORDINATOR: 'TimeoutException',
      OFFSET_METADATA_TOO_LARGE: 'OffsetMetadataTooLarge',
      TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
      UNKNOWN_MEMBER_ID: 'CommitFailedException',
      UNKNOWN_SERVER_ERROR: 'KafkaException',
    },
    produce: {
      CLUSTER_AUTHORIZATION_FAILED: 'ClusterAuthorizationException',
      CORRUPT_MESSAGE: 'TimeoutException',
      INVALID_RECORD: 'InvalidRecordException',
      INVALID_TIMESTAMP: 'InvalidTimestampException',
      KAFKA_STORAGE_ERROR: 'TimeoutException',
      LEADER_NOT_AVAILABLE: 'TimeoutException',
      MESSAGE_TOO_LARGE: 'RecordTooLargeException',
      NOT_ENOUGH_REPLICAS: 'TimeoutException',
      NOT_LEADER_OR_FOLLOWER: 'TimeoutException',
      POLICY_VIOLATION: 'PolicyViolationException',
      RECORD_LIST_TOO_LARGE: 'RecordBatchTooLargeException',
      TOPIC_AUTHORIZATION_FAILED: 'TopicAuthorizationException',
      UNKNOWN_SERVER_ERROR: 'UnknownServerException',
      UNKNOWN_TOPIC_OR_PARTITION: 'TimeoutException',
    },
  });
});

test('a send with few retries fails with the last broker error before delivery.timeout.ms expires', () => {
  expect([0, 3, 121, 122].map((retries) => produceException('NOT_ENOUGH_REPLICAS', retries))).toEqual([
    'NotEnoughReplicasException',
    'NotEnoughReplicasException',
    'NotEnoughReplicasException',
    'TimeoutException',
  ]);
  expect(produceException('INVALID_RECORD', 0)).toBe('InvalidRecordException');
});
