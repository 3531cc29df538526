import type { Cluster } from './cluster.ts';
import { errorNumber } from './codec/error-codes.ts';
import { encodeReply, type RequestHead } from './codec/frames.ts';
import { type ApiName, apiNames, apis, type Draft, type ReplyBody } from './codec/messages.ts';
import { unsupportedApis } from './unsupported-features.ts';

/** The port answers these APIs itself. */
const portApis = ['ApiVersions', 'SaslHandshake', 'SaslAuthenticate', ...unsupportedApis] as const;

export type ClusterApi = Exclude<ApiName, (typeof portApis)[number]>;

export const isClusterApi = (api: ApiName): api is ClusterApi => !portApis.some((name) => name === api);

export const transactionFeature = 'transaction.version';

export function supportsRequest({ versions }: Pick<Cluster, 'versions'>, { api, version }: RequestHead): boolean {
  const range = versions.get(api);
  return range !== undefined && version >= range.min && version <= range.max;
}

export function versionsReply({
  versions,
  transactionVersion: level,
}: Pick<Cluster, 'versions' | 'transactionVersion'>): Draft<ReplyBody<'ApiVersions'>> {
  const apiKeys = apiNames.flatMap((api) => {
    const { key: apiKey, minVersion, maxVersion, offeredMinVersion } = apis[api];
    const range = isClusterApi(api) ? versions.get(api) : { min: minVersion, max: maxVersion };
    if (!range) return [];
    const supportsOldestVersion = range.min <= minVersion;
    return [{ apiKey, minVersion: supportsOldestVersion ? offeredMinVersion : range.min, maxVersion: range.max }];
  });
  if (level === 0) return { apiKeys };
  return {
    apiKeys,
    supportedFeatures: [{ name: transactionFeature, minVersion: 1, maxVersion: level }],
    finalizedFeaturesEpoch: 1,
    finalizedFeatures: [{ name: transactionFeature, minVersionLevel: level, maxVersionLevel: level }],
  };
}

/** Tells a client that is newer than the port which version of ApiVersions to ask with (KIP-511). */
export function versionsRetryReply(correlationId: number): Uint8Array {
  const { key: apiKey, minVersion, maxVersion } = apis.ApiVersions;
  return encodeReply(
    { api: 'ApiVersions', version: 0, correlationId },
    { errorCode: errorNumber('UNSUPPORTED_VERSION'), apiKeys: [{ apiKey, minVersion, maxVersion }] },
  );
}
