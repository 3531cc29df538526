// Writes src/servers/wire/kafka/codec/generated from the message definitions in Kafka's client jar.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { kafkaClassPath, root, runJava } from '../kafka-jars.mjs';

const apiNames = `Produce Fetch ListOffsets Metadata OffsetCommit OffsetFetch FindCoordinator JoinGroup Heartbeat
  LeaveGroup SyncGroup DescribeGroups ListGroups SaslHandshake ApiVersions CreateTopics DeleteTopics DeleteRecords
  InitProducerId OffsetForLeaderEpoch DescribeConfigs CreatePartitions DeleteGroups DescribeCluster
  ConsumerGroupHeartbeat ConsumerGroupDescribe ShareGroupHeartbeat AddPartitionsToTxn AddOffsetsToTxn EndTxn
  TxnOffsetCommit SaslAuthenticate AlterConfigs IncrementalAlterConfigs
  AddRaftVoter AlterClientQuotas AlterPartitionReassignments AlterReplicaLogDirs AlterShareGroupOffsets
  AlterUserScramCredentials CreateAcls CreateDelegationToken DeleteAcls DeleteShareGroupOffsets DescribeAcls
  DescribeClientQuotas DescribeDelegationToken DescribeLogDirs DescribeProducers DescribeQuorum
  DescribeShareGroupOffsets DescribeTransactions DescribeUserScramCredentials ElectLeaders ExpireDelegationToken
  ListConfigResources ListPartitionReassignments ListTransactions OffsetDelete RemoveRaftVoter RenewDelegationToken
  ShareGroupDescribe StreamsGroupDescribe StreamsGroupHeartbeat UnregisterBroker UnregisterController UpdateFeatures
  WriteTxnMarkers`.split(/\s+/);

/** Later versions are only for brokers. */
const lastForClients = { AddPartitionsToTxn: 3 };

const scalarTypes = {
  bool: 'boolean',
  int8: 'number',
  int16: 'number',
  uint16: 'number',
  int32: 'number',
  int64: 'number',
  float64: 'number',
  string: 'string',
  uuid: 'string',
  bytes: 'Uint8Array',
  records: 'Uint8Array',
};

const classPath = kafkaClassPath();
const jar = classPath.split(delimiter).find((path) => /kafka-clients-[\d.]+\.jar$/.test(path));
const [, release] = /([\d.]+)\.jar$/.exec(jar);
const files = unzipSync(readFileSync(jar), { filter: ({ name }) => name.startsWith('common/message/') });
const folder = join(root, 'src/servers/wire/kafka/codec/generated');

function jsonOf(name) {
  return JSON.parse(strFromU8(files[`common/message/${name}.json`]).replace(/^\s*\/\/.*$/gm, ''));
}

function definitionOf(name) {
  const definition = jsonOf(name);
  return { ...definition, fields: fieldsOf(definition.fields, definition.commonStructs ?? []) };
}

function fieldsOf(fields, commonStructs) {
  return fields.map((field) => {
    const item = field.type.replace('[]', '');
    const nested = field.fields ?? commonStructs.find(({ name }) => name === item)?.fields;
    const isTaggedThroughout = (field.taggedVersions ?? field.versions) === field.versions;
    if (!(nested || item in scalarTypes) || field.flexibleVersions || !isTaggedThroughout)
      throw new Error(`The codec cannot express the field ${JSON.stringify(field)}`);
    return {
      ...field,
      name: field.name[0].toLowerCase() + field.name.slice(1),
      item,
      isArray: item !== field.type,
      fields: nested && fieldsOf(nested, commonStructs),
    };
  });
}

/** Undefined for the default of the type itself. */
function defaultOf({ default: given, item }) {
  if (given === undefined) return undefined;
  const text = String(given);
  if (text === 'null') return null;
  if (item === 'string') return text || undefined;
  if (item === 'bool') return text === 'true' || undefined;
  return Math.min(Number(text), Number.MAX_SAFE_INTEGER) || undefined;
}

/** One field a line. */
function tableOf(fields, indent) {
  const literal = (value) => (typeof value === 'string' ? `'${value}'` : value);
  const lines = fields.map((field) => {
    const { name, item, isArray, versions, nullableVersions: nullable, tag } = field;
    const type = (field.fields ? 'struct' : item) + (isArray ? '[]' : '');
    const more = Object.entries({ nullable, tag, default: defaultOf(field) })
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => `${key}: ${literal(value)}`)
      .concat(field.fields ? `fields: ${tableOf(field.fields, `${indent}  `)}` : []);
    const parts = [name, type, versions].map(literal).concat(more.length > 0 ? `{ ${more.join(', ')} }` : []);
    return `${indent}  [${parts.join(', ')}],\n`;
  });
  return `[\n${lines.join('')}${indent}]`;
}

function typeOf(fields) {
  const members = fields.map((field) => {
    const item = field.fields ? typeOf(field.fields) : scalarTypes[field.item];
    const type = field.isArray ? `readonly ${item}[]` : item;
    return `readonly ${field.name}: ${type}${field.nullableVersions ? ' | null' : ''};`;
  });
  return `{\n${members.join('\n')}\n}`;
}

function apiOf({ name, request, reply }) {
  const [minVersion, last] = request.validVersions.split('-').map(Number);
  const table = {
    key: request.apiKey,
    minVersion,
    maxVersion: lastForClients[name] ?? (last ?? minVersion) - (request.latestVersionUnstable ? 1 : 0),
    firstFlexibleVersion: request.flexibleVersions === 'none' ? null : Number.parseInt(request.flexibleVersions, 10),
  };
  const lines = Object.entries(table).map(([key, value]) => `    ${key}: ${value},\n`);
  // As getters, the fields cost nothing at startup.
  const getters = Object.entries({ request, reply }).map(
    ([side, { fields }]) => `    get ${side}(): readonly Field[] { return ${tableOf(fields, '    ')}; },\n`,
  );
  return `  ${name}: {\n${[...lines, ...getters].join('')}  },\n`;
}

function write(file, text, { isLong }) {
  const header = [
    `// Written by \`npm run generate:kafka-codec\` from Apache Kafka ${release} (Apache-2.0, see NOTICE). Do not edit.`,
    ...(isLong ? ['// biome-ignore-all lint/style/noExcessiveLinesPerFile: as long as the protocol'] : []),
  ];
  writeFileSync(join(folder, file), `${header.join('\n')}\n\n${text}\n`);
}

const apis = apiNames.map((name) => ({
  name,
  request: definitionOf(`${name}Request`),
  reply: definitionOf(`${name}Response`),
}));
const bodies = (side) => `{\n${apis.map((api) => `readonly ${api.name}: ${typeOf(api[side].fields)};`).join('\n')}\n}`;
const tables = `{\n${apis.map(apiOf).join('')}}`;
const keys = Object.keys(files)
  .flatMap((file) => /(\w+)Request\.json$/.exec(file)?.[1] ?? [])
  .map((name) => `${jsonOf(`${name}Request`).apiKey}: '${name}'`)
  .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
const errors = runJava(classPath, new URL('ErrorCodes.java', import.meta.url)).map((line) => line.replace(' ', ': '));

write('bodies.ts', `export interface Requests ${bodies('request')}\n\nexport interface Replies ${bodies('reply')}`, {
  isLong: true,
});
write(
  'tables.ts',
  `import type { ApiTable, Field } from '../table.ts';\nimport type { Requests } from './bodies.ts';\n
// biome-ignore format: one field a line
export const tables: Readonly<Record<keyof Requests, ApiTable>> = ${tables};`,
  { isLong: true },
);
write('errors.ts', `export const errorNumbers = {${errors.join(',')}} as const;`, { isLong: false });
write('keys.ts', `export const keyNames: Readonly<Record<number, string>> = {${keys.join(',')}};`, { isLong: false });
execFileSync('npx', ['biome', 'format', '--write', folder], { cwd: root, stdio: 'inherit' });
