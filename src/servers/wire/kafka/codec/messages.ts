import type { Replies, Requests } from './generated/bodies.ts';
import { tables } from './generated/tables.ts';

export type ApiName = keyof Requests;

/**
 * A decoded body has the fields of all versions; those missing from its version get their defaults. An int64 is clamped
 * to the safe integer range when read, and the two safe integer limits are written as the int64 limits.
 */
export type RequestBody<A extends ApiName> = Requests[A];
export type ReplyBody<A extends ApiName> = Replies[A];

/**
 * A body to encode. Missing fields get their defaults, and fields that the version lacks are dropped. Null becomes an
 * empty value if the field is not nullable in that version.
 */
export type Draft<T> = T extends Uint8Array
  ? Uint8Array
  : T extends readonly (infer Item)[]
    ? readonly Draft<Item>[]
    : T extends object
      ? { readonly [Name in keyof T]?: Draft<T[Name]> | undefined }
      : T;

/** The zero UUID. UUIDs use Kafka's string form: 22 characters of URL-safe base64. */
export const noUuid = 'AAAAAAAAAAAAAAAAAAAAAA';

/** The `keyType` of FindCoordinator. */
export const coordinatorTypes = { group: 0, transaction: 1 } as const;

export interface Api {
  readonly key: number;
  readonly minVersion: number;
  readonly maxVersion: number;
  /**
   * The minimum version to advertise in ApiVersions. Like Kafka 4, we advertise Produce from version 0 but reject
   * versions below 3, because librdkafka compresses only if it sees version 0 (KAFKA-18659).
   */
  readonly offeredMinVersion: number;
  /** The minimum version that we decode. It is below `minVersion` for clients that do not negotiate. */
  readonly acceptedMinVersion: number;
}

/** Kafka 4 removed version 0 of these, but kafka-go 0.4.47 always sends it, and Kafka 3 accepts it. */
const acceptedFromVersion0: readonly ApiName[] = ['CreateTopics', 'DeleteTopics'];

export const apiNames = Object.keys(tables) as readonly ApiName[];

export const apis = Object.fromEntries(
  apiNames.map((name): [ApiName, Api] => {
    const { key, minVersion, maxVersion } = tables[name];
    const offeredMinVersion = name === 'Produce' ? 0 : minVersion;
    const acceptedMinVersion = acceptedFromVersion0.includes(name) ? 0 : minVersion;
    return [name, { key, minVersion, maxVersion, offeredMinVersion, acceptedMinVersion }];
  }),
) as Readonly<Record<ApiName, Api>>;
