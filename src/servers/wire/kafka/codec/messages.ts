import type { Replies, Requests } from './generated/bodies.js';
import { tables } from './generated/tables.js';

export type ApiName = keyof Requests;

/**
 * A decoded body has the fields of all versions; one that its version lacks has its default. An int64 beyond the safe
 * integers is read as the greatest or least of them, and those two are written as the greatest and least int64.
 */
export type RequestBody<A extends ApiName> = Requests[A];
export type ReplyBody<A extends ApiName> = Replies[A];

/**
 * A body to encode. A missing field gets its default, and a field that the version lacks is dropped. Null becomes
 * empty in a version that has no null there.
 */
export type Draft<T> = T extends Uint8Array
  ? Uint8Array
  : T extends readonly (infer Item)[]
    ? readonly Draft<Item>[]
    : T extends object
      ? { readonly [Name in keyof T]?: Draft<T[Name]> | undefined }
      : T;

/** A uuid is a string as Kafka prints it: 22 characters of URL-safe base64. This one is all zeros. */
export const noUuid = 'AAAAAAAAAAAAAAAAAAAAAA';

/** The `keyType` of FindCoordinator. */
export const coordinatorTypes = { group: 0, transaction: 1 } as const;

export interface Api {
  readonly key: number;
  readonly minVersion: number;
  readonly maxVersion: number;
  /**
   * What ApiVersions should say in place of `minVersion`. Like Kafka 4, we offer Produce from version 0 and refuse the
   * versions before 3, because librdkafka compresses only if it sees version 0 (KAFKA-18659).
   */
  readonly offeredMinVersion: number;
}

export const apiNames = Object.keys(tables) as readonly ApiName[];

export const apis = Object.fromEntries(
  apiNames.map((name): [ApiName, Api] => {
    const { key, minVersion, maxVersion } = tables[name];
    return [name, { key, minVersion, maxVersion, offeredMinVersion: name === 'Produce' ? 0 : minVersion }];
  }),
) as Readonly<Record<ApiName, Api>>;
