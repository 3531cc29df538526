// Compares the codec with Kafka's Java classes, and keeps the recordings that CI uses. `-u` rewrites them.

import { describe, expect, it } from 'vitest';
import { kafkaClassPath, runJava } from '../../../scripts/kafka-jars.mjs';
import { errorReply } from '../../../src/servers/wire/kafka/codec/error-reply.ts';
import { decodeReply, decodeRequest, type RequestHead } from '../../../src/servers/wire/kafka/codec/frames.ts';
import { apis } from '../../../src/servers/wire/kafka/codec/messages.ts';
import { decode, digestsOf, encode, type Sample, samplesOf } from '../../support/kafka/codec-samples.ts';

const classPath = kafkaClassPath();
const recordings = '../../integration/servers/wire/kafka/codec/recorded';

function framesOf(tasks: readonly (RequestHead & Record<string, unknown>)[]): Uint8Array[] {
  const base64 = (_key: string, value: unknown) =>
    value instanceof Uint8Array ? Buffer.from(value).toString('base64') : value;
  const lines = tasks.map((task) => JSON.stringify({ ...task, key: apis[task.api].key }, base64));
  return runJava(classPath, new URL('Messages.java', import.meta.url), lines.join('\n')).map(
    (line) => new Uint8Array(Buffer.from(line, 'base64')),
  );
}

const taskOf = ({ head, side, body }: Sample) => ({ ...head, side, body });

describe("Kafka's classes", () => {
  it('write the same bytes for every version of every message, and the codec reads them', async () => {
    const samples = samplesOf(20);
    const frames = framesOf(samples.map(taskOf));
    for (const [index, sample] of samples.entries()) {
      expect({ sample, frame: encode(sample) }).toEqual({ sample, frame: frames[index] });
      expect(decode(sample, frames[index]!)).toMatchObject(sample.body ?? {});
    }
    const recorded = samplesOf();
    await expect(digestsOf(recorded, framesOf(recorded.map(taskOf)))).toMatchFileSnapshot(`${recordings}/messages.txt`);
  });

  it('fail a request as errorReply does', () => {
    const samples = samplesOf(0)
      .filter(({ side }) => side === 'request')
      // Kafka cannot parse these with random values in their enums.
      .filter(({ head }) => !/Acls$/.test(head.api))
      // With acks=0 Kafka makes no reply.
      .map((sample) => ({ ...sample, body: { ...sample.body, acks: 1 } }));
    const frames = framesOf(samples.map((sample) => ({ ...sample.head, failed: encode(sample) })));
    const differences = samples.flatMap((sample, index) => {
      const body = errorReply(decodeRequest(encode(sample)), 'INVALID_REQUEST', 'no');
      const ours = decodeReply(sample.head, encode({ ...sample, side: 'reply', body }));
      return differingPaths(ours, decodeReply(sample.head, frames[index]!), sample.head.api);
    });
    // Kafka often leaves the message out, or puts in the standard one.
    expect([...new Set(differences)].filter((path) => !path.endsWith('.errorMessage')).sort()).toEqual([
      // The top-level error is enough for a request that we never support.
      'CreateDelegationToken.expiryTimestampMs',
      'CreateDelegationToken.issueTimestampMs',
      'CreateDelegationToken.maxTimestampMs',
      'CreateDelegationToken.principalName',
      'CreateDelegationToken.principalType',
      'CreateDelegationToken.tokenRequesterPrincipalName',
      'CreateDelegationToken.tokenRequesterPrincipalType',
      'DescribeClientQuotas.entries',
      'DescribeLogDirs.results.length',
      'DescribeUserScramCredentials.results.length',
      // We fail each partition, not the session.
      'Fetch.errorCode',
      'Fetch.responses.length',
      'Fetch.sessionId',
      'ListPartitionReassignments.topics.length',
      // Kafka has the partitions in a hash map, which reorders them and merges repeated ones.
      'Produce.responses.name',
      'Produce.responses.partitionResponses.index',
      'Produce.responses.partitionResponses.length',
      'WriteTxnMarkers.markers.length',
      'WriteTxnMarkers.markers.topics.name',
      'WriteTxnMarkers.markers.topics.partitions.partitionIndex',
    ]);
  });

  it('build the recorded batches', async () => {
    await expect(`${runJava(classPath, new URL('Batches.java', import.meta.url)).join('\n')}\n`).toMatchFileSnapshot(
      `${recordings}/batches.txt`,
    );
  });
});

function differingPaths(ours: unknown, theirs: unknown, path: string): string[] {
  if (Array.isArray(ours) && Array.isArray(theirs))
    return ours.length === theirs.length
      ? ours.flatMap((item, index) => differingPaths(item, theirs[index], path))
      : [`${path}.length`];
  if (ours && theirs && typeof ours === 'object')
    return Object.entries(ours).flatMap(([name, value]) =>
      differingPaths(value, (theirs as Record<string, unknown>)[name], `${path}.${name}`),
    );
  return ours === theirs ? [] : [path];
}
