import { connect } from 'node:tls';
import type { Address, Cluster } from '../cluster.ts';
import { errorName } from '../codec/error-codes.ts';
import { type ApiName, apiNames, apis, type ReplyBody } from '../codec/messages.ts';
import { isClusterApi, transactionFeature } from '../versions.ts';
import { addressText, SocketFailure } from './broker-socket.ts';
import { type Brokers, type InternalApi, internalVersions } from './brokers.ts';
import { ClusterUnavailable } from './cluster-unavailable.ts';

/** The topics and groups that existed before the run. */
export interface ClusterInventory {
  readonly topics: ReplyBody<'Metadata'>['topics'];
  readonly groups: readonly string[];
  readonly transactionVersion: number;
}

const clientSoftware = { clientSoftwareName: 'inbox-sim', clientSoftwareVersion: '1' };
const newestTransactionVersion = 2;
const tlsProbeMilliseconds = 2000;
const tlsErrorCode = /ALERT|CERT|UNABLE_TO_/;

/**
 * APIs that the cluster may lack. Without DeleteGroups, the run's groups are left behind and reported during cleanup.
 */
const optionalApis: readonly ApiName[] = ['SaslHandshake', 'DeleteGroups', 'InitProducerId'];

/** Discovers the brokers and their API versions, and lists topics and groups. Throws `ClusterUnavailable`. */
export async function discoverCluster(brokers: Brokers): Promise<ClusterInventory> {
  try {
    await negotiateVersions(brokers, brokers.addressOf(null));
    const { topics, errorCode } = await brokers.metadata(null);
    if (errorCode !== 0 || brokers.addresses.length === 0)
      throw cannotListError(brokers.addressOf(null), `Metadata: ${errorName(errorCode) ?? 'no brokers'}`);
    const groups = await Promise.all(brokers.addresses.map((address) => listGroups(brokers, address)));
    const { finalizedFeatures } = await brokers.requestFromAny('ApiVersions', clientSoftware);
    const level = finalizedFeatures.find(({ name }) => name === transactionFeature)?.maxVersionLevel ?? 0;
    return { topics, groups: groups.flat(), transactionVersion: Math.min(level, newestTransactionVersion) };
  } catch (error) {
    if (!(error instanceof SocketFailure)) throw error;
    throw new ClusterUnavailable(await diagnose(brokers, error), addressText(error.address), error.message);
  }
}

async function listGroups(brokers: Brokers, address: Address): Promise<string[]> {
  await negotiateVersions(brokers, address);
  const { errorCode, groups } = await brokers.request(address, 'ListGroups', {});
  if (errorCode !== 0) throw cannotListError(address, `ListGroups: ${errorName(errorCode)}`);
  return groups.map(({ groupId }) => groupId);
}

function cannotListError(address: Address, detail: string): ClusterUnavailable {
  return new ClusterUnavailable('cannot-list', addressText(address), detail);
}

/** Narrows the API versions to those that this broker also supports. */
async function negotiateVersions(brokers: Brokers, address: Address): Promise<void> {
  const { apiKeys } = await brokers.request(address, 'ApiVersions', clientSoftware);
  const currentVersions = brokers.versions.size > 0 ? brokers.versions : codecVersions();
  const commonVersions = new Map(
    [...currentVersions].flatMap(([api, currentRange]) => {
      const brokerRange = apiKeys.find(({ apiKey }) => apiKey === apis[api].key);
      if (brokerRange === undefined) return [];
      const range = {
        min: Math.max(currentRange.min, brokerRange.minVersion),
        max: Math.min(currentRange.max, brokerRange.maxVersion),
      };
      return range.min <= range.max ? [[api, range] as const] : [];
    }),
  );
  for (const api of Object.keys(internalVersions) as InternalApi[]) {
    const range = commonVersions.get(api);
    const requiredRange = internalVersions[api];
    const isSupported = range && range.max >= requiredRange.min && range.min <= requiredRange.max;
    if (isSupported || optionalApis.includes(api)) continue;
    throw new ClusterUnavailable('too-old', addressText(address), `no ${api} v${requiredRange.min}`);
  }
  brokers.versions = commonVersions;
}

function codecVersions(): Cluster['versions'] {
  const names = apiNames.filter((api) => api === 'ApiVersions' || isClusterApi(api));
  return new Map(names.map((api) => [api, { min: apis[api].acceptedMinVersion, max: apis[api].maxVersion }]));
}

/**
 * Determines why a connection failed. A SASL listener answers ApiVersions and disconnects on the next request. A TLS
 * listener disconnects immediately.
 */
async function diagnose(brokers: Brokers, { kind, address }: SocketFailure): Promise<ClusterUnavailable['reason']> {
  if (kind === 'unreachable') return kind;
  const handshake = await brokers.request(address, 'SaslHandshake', { mechanism: '' }).catch(() => null);
  if (handshake === null) return (await speaksTls(address)) ? 'tls' : 'not-kafka';
  return errorName(handshake.errorCode) === 'UNSUPPORTED_SASL_MECHANISM' ? 'sasl' : 'cannot-list';
}

/** Probes for TLS. A handshake alert or an untrusted certificate also counts as a TLS response. */
function speaksTls({ host, port }: Address): Promise<boolean> {
  const socket = connect({ host, port, timeout: tlsProbeMilliseconds });
  return new Promise<boolean>((resolve) => {
    socket
      .on('secureConnect', () => resolve(true))
      .on('error', ({ code }: NodeJS.ErrnoException) => resolve(tlsErrorCode.test(code ?? '')))
      .on('timeout', () => resolve(false))
      .on('close', () => resolve(false));
  }).finally(() => socket.destroy());
}
