import { createHash } from 'node:crypto';
import { seededRandom } from '../../../src/common/base/random.ts';
import {
  decodeReply,
  decodeRequest,
  encodeReply,
  encodeRequest,
  type RequestHead,
} from '../../../src/servers/wire/kafka/codec/frames.ts';
import { tables } from '../../../src/servers/wire/kafka/codec/generated/tables.ts';
import { apiNames, apis } from '../../../src/servers/wire/kafka/codec/messages.ts';
import { type Field, hasVersion } from '../../../src/servers/wire/kafka/codec/table.ts';

export type Random = ReturnType<typeof seededRandom>;

export interface Sample {
  readonly head: RequestHead & { readonly clientId: string };
  readonly side: 'request' | 'reply';
  /** The fields of the version. Without a body, all have their defaults. */
  readonly body?: object;
}

/** For each version of each message: one sample of defaults, one without null or empty lists, and `count` others. */
export function samplesOf(count = 3): Sample[] {
  return apiNames.flatMap((api) =>
    (['request', 'reply'] as const).flatMap((side) => {
      const { key, minVersion, maxVersion } = apis[api];
      const samples: Sample[] = [];
      for (let version = minVersion; version <= maxVersion; version++) {
        const random = seededRandom(key * 100 + version);
        const head = { api, version, correlationId: random(2 ** 31), clientId: 'клиент' };
        samples.push({ head, side });
        for (let index = 0; index <= count; index++)
          samples.push({ head, side, body: structOf(tables[api][side], version, random, index === 0) });
      }
      return samples;
    }),
  );
}

export function randomBytes(size: number, random: Random): Uint8Array {
  return Uint8Array.from({ length: size }, () => random(256));
}

function structOf(fields: readonly Field[], version: number, random: Random, isFull: boolean): object {
  const fieldOf = ([, type, , more = {}]: Field): unknown => {
    if (!isFull && hasVersion(more.nullable, version) && random(3) === 0) return null;
    const item = () => (more.fields ? structOf(more.fields, version, random, isFull) : scalarOf(type, random));
    return type.endsWith('[]') ? Array.from({ length: isFull ? 2 : random(3) }, item) : item();
  };
  const present = fields.filter(([, , versions]) => hasVersion(versions, version));
  return Object.fromEntries(present.map((field) => [field[0], fieldOf(field)]));
}

function scalarOf(type: string, random: Random): unknown {
  if (type.startsWith('bool')) return random(2) === 1;
  if (type.startsWith('uuid')) return Buffer.from(randomBytes(16, random)).toString('base64url');
  if (type.startsWith('string'))
    return ['', 'orders', 'заказ 🙂', 'x'.repeat(130)][random(4)] + `${random(1000) || ''}`;
  if (type.startsWith('uint16')) return [0, 2 ** 16 - 1, random(2 ** 16)][random(3)];
  if (type.startsWith('float64')) return random(2 ** 20) + 0.25;
  if (!type.startsWith('int')) return randomBytes([0, 3, 130][random(3)]!, random);
  const bits = Math.min(Number.parseInt(type.slice(3), 10), 52);
  return [0, -1, 2 ** (bits - 1) - 1, -(2 ** (bits - 1)), random(2 ** (bits - 1))][random(5)];
}

/** Excludes the size prefix. */
export function encode({ head, side, body = {} }: Sample): Uint8Array {
  return (side === 'request' ? encodeRequest({ ...head, body }) : encodeReply(head, body)).subarray(4);
}

export function decode({ head, side }: Sample, frame: Uint8Array): object {
  return side === 'request' ? decodeRequest(frame).body : decodeReply(head, frame);
}

/** A line for each message, with a digest of the frames of each version. */
export function digestsOf(samples: readonly Sample[], frames: readonly Uint8Array[]): string {
  const lines = new Map<string, Map<number, ReturnType<typeof createHash>>>();
  for (const [index, { head, side }] of samples.entries()) {
    const versions = lines.get(`${head.api} ${side}`) ?? new Map();
    versions.set(head.version, (versions.get(head.version) ?? createHash('sha256')).update(frames[index]!));
    lines.set(`${head.api} ${side}`, versions);
  }
  return [...lines]
    .map(([name, versions]) => [name, ...[...versions].map(([v, hash]) => `v${v}=${hash.digest('hex').slice(0, 8)}`)])
    .map((words) => `${words.join(' ')}\n`)
    .join('');
}

/** Sets a few bytes to boundary values for lengths and counts, and sometimes truncates the data. */
export function mutated(bytes: Uint8Array, random: Random, from = 0): Uint8Array {
  const copy = bytes.slice();
  for (let left = 1 + random(3); left > 0; left--) {
    const at = from + random(copy.length - from);
    copy.fill([0, 1, 0x7f, 0x80, 0xff, random(256)][random(6)]!, at, at + (random(4) === 0 ? 4 : 1));
  }
  return random(5) === 0 ? copy.subarray(0, from + random(copy.length - from)) : copy;
}
