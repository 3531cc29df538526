import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { seededRandom } from '../../../../../../src/common/base/random.ts';
import { BrokenMessage, UnsupportedRequest } from '../../../../../../src/servers/wire/kafka/codec/codec-errors.ts';
import { errorName, errorNumber } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import { errorReply } from '../../../../../../src/servers/wire/kafka/codec/error-reply.ts';
import {
  decodeReply,
  decodeRequest,
  encodeReply,
  encodeRequest,
  maxRequestItems,
} from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import { noUuid } from '../../../../../../src/servers/wire/kafka/codec/messages.ts';
import { decode, digestsOf, encode, mutated, samplesOf } from '../../../../../support/kafka/codec-samples.ts';

const samples = samplesOf();
const frames = samples.map(encode);
const hex = (text: string) => new Uint8Array(Buffer.from(text.replaceAll(' ', ''), 'hex'));
const head = { correlationId: 7, clientId: 'c' };

function thrownBy(run: () => unknown): unknown {
  try {
    run();
  } catch (error) {
    return error;
  }
  return null;
}

describe('every version of every message', () => {
  it("has the bytes that Kafka's classes wrote", () => {
    expect(digestsOf(samples, frames)).toBe(readFileSync(new URL('recorded/messages.txt', import.meta.url), 'utf8'));
  });

  it('round-trips', () => {
    const bodies = samples.map((sample, index) => decode(sample, frames[index]!));
    expect(bodies).toMatchObject(samples.map(({ body }) => body ?? {}));
  });

  it('has an error reply with the error in it', () => {
    const full = samples.filter(({ side }, index) => side === 'request' && samples[index - 1]?.body === undefined);
    const without = full.filter(({ head, body }) => {
      if (body === undefined) return false;
      const request = decodeRequest(encode({ head, side: 'request', body }));
      const reply = decodeReply(request, encodeReply(request, errorReply(request, 'POLICY_VIOLATION')).subarray(4));
      return !JSON.stringify(reply).includes('rrorCode":44');
    });
    expect(without).toEqual([]);
  });

  it('is decoded or rejected with a declared error after any corruption, and can be answered if decoded', () => {
    const random = seededRandom(1);
    const outcomes = new Set<string>();
    for (let round = 0; round < 20_000; round++) {
      const index = random(samples.length);
      const sample = samples[index]!;
      const frame = mutated(frames[index]!, random);
      const error = thrownBy(() => decode(sample, frame));
      let outcome: string;
      if (error === null) outcome = 'read';
      else if (error instanceof UnsupportedRequest) outcome = 'unsupported';
      else outcome = (error as Error).name;
      outcomes.add(outcome);
      if (error !== null || sample.side === 'reply') continue;
      const request = decodeRequest(frame);
      encodeRequest(request);
      encodeReply(request, errorReply(request, 'INVALID_REQUEST'));
    }
    expect([...outcomes].sort()).toEqual(['BrokenMessage', 'read', 'unsupported']);
  });
});

describe('a request', () => {
  it('gets the defaults of the fields that its version lacks, and loses a null client id', () => {
    expect(decodeRequest(hex('0003 0001 00000007 ffff 00000001 0001 61'))).toEqual({
      api: 'Metadata',
      version: 1,
      correlationId: 7,
      clientId: '',
      body: {
        topics: [{ name: 'a', topicId: noUuid }],
        allowAutoTopicCreation: true,
        includeClusterAuthorizedOperations: false,
        includeTopicAuthorizedOperations: false,
      },
    });
  });

  it('may have tags that the codec does not know', () => {
    const frame = hex('000c 0004 00000007 0001 63  01 09 02 abcd  02 67 00000001 02 6d 00  01 05 01 ff');
    expect(decodeRequest(frame).body).toEqual({ groupId: 'g', generationId: 1, memberId: 'm', groupInstanceId: null });
  });

  it.each([
    ['0000 0002', 'Produce', 0, 2],
    ['0012 0063', 'ApiVersions', 18, 99],
    ['0047 0000', 'GetTelemetrySubscriptions', 71, 0],
    ['7fff 0000', 'key 32767', 32767, 0],
  ])('that starts with %s is an unsupported %s', (start, name, apiKey, version) => {
    const error = thrownBy(() => decodeRequest(hex(`${start} 00000007 0001 63`)));
    expect(error).toBeInstanceOf(UnsupportedRequest);
    expect({ ...(error as object) }).toEqual({ name, apiKey, version, ...head });
  });

  it.each([
    ['0003 0001 00000007 0000 7fffffff 00', 'topics has 2147483647 items in 1 bytes'],
    ['0003 0000 00000007 0000 ffffffff', 'topics is null'],
    ['0003 0001 00000007 0000 00000001 7fff', 'unexpected end of data'],
    ['0003 0009 00000007 0000 ffffffffff 00', 'a varint is longer than 5 bytes'],
    ['0003 0009 00000007 0000 ffffffff0f 00 00', 'unexpected end of data'],
    [`0003 0001 00000007 0000 00000001 4000 ${'ff'.repeat(0x4000)}`, 'name is longer than 32767 bytes'],
  ])('is malformed: case %#', (bytes, message) => {
    expect(thrownBy(() => decodeRequest(hex(bytes)))).toEqual(new BrokenMessage(message));
  });

  it('has a limit on the items of its lists', () => {
    const frameOf = (length: number) =>
      encodeRequest({ ...head, api: 'DescribeGroups', version: 5, body: { groups: Array(length).fill('') } });
    expect(thrownBy(() => decodeRequest(frameOf(maxRequestItems).subarray(4)))).toBeNull();
    expect(() => decodeRequest(frameOf(maxRequestItems + 1).subarray(4))).toThrow('more than 100000 items');
  });
});

describe('a reply', () => {
  it('to an ApiVersions that is too new has version 0', () => {
    const request = { ...head, api: 'ApiVersions', version: 3 } as const;
    const draft = { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 2 }] };
    const frame = encodeReply(request, draft);
    expect(frame).toEqual(hex('00000010 00000007 0023 00000001 0012 0000 0002'));
    expect(decodeReply(request, frame.subarray(4))).toMatchObject(draft);
  });

  it('preserves the maximum and minimum int64', () => {
    const request = { ...head, api: 'InitProducerId', version: 0 } as const;
    const frames = ['7fffffffffffffff', '8000000000000000'].map((id) => hex(`00000007 00000000 0000 ${id} 0000`));
    const replies = frames.map((frame) => decodeReply(request, frame));
    expect(replies.map(({ producerId }) => producerId)).toEqual([Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER]);
    expect(replies.map((reply) => encodeReply(request, reply).subarray(4))).toEqual(frames);
  });

  it('to a different request is rejected as malformed', () => {
    const request = { ...head, api: 'Heartbeat', version: 0 } as const;
    expect(() => decodeReply(request, hex('00000008 0000'))).toThrow('the reply is for request 8, not 7');
  });
});

it('errors have numeric codes', () => {
  expect([null, 'OFFSET_OUT_OF_RANGE' as const].map(errorNumber)).toEqual([0, 1]);
  expect([0, 27, 30_000].map(errorName)).toEqual([null, 'REBALANCE_IN_PROGRESS', 'UNKNOWN_SERVER_ERROR']);
});
