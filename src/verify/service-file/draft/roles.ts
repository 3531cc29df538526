// Recognizes what each container is, and what it sets up on the servers.

import { join, posix } from 'node:path';
import { splitShellWords } from '../../../common/text/shell-words.ts';
import { interpolate } from '../env-file.ts';
import type { Container } from './compose.ts';
import { toHostPath } from './dockerfile.ts';
import { type DraftHost, readText } from './host.ts';
import { draftTexts } from './texts.ts';

/** A `job` prepares a server and exits. A `tool` only observes or supports one. */
export type Role = 'postgres' | 'kafka' | 'redis' | 'registry' | 'process' | 'job' | 'tool' | 'unsupported';

/** These match the last part of an image name, or with a slash its last two parts. */
const serverImages: readonly (readonly [RegExp, Role])[] = [
  [/(?:^|\/)(?:postgres(?:ql)?|postgis|timescaledb(?:-ha)?|pgvector|example-postgres|pgbouncer)$/, 'postgres'],
  [/(?:^|\/)(?:(?:cp-|cp-enterprise-)?kafka(?:-native)?|cp-server|confluent-local|redpanda)$/, 'kafka'],
  [/(?:^|\/)(?:redis|valkey)$/, 'redis'],
  [/(?:^|\/)(?:(?:cp-)?schema-registry|apicurio-registry[\w-]*|karapace)$/, 'registry'],
];
const toolImage =
  /zookeeper|[-/]ui$|kafdrop|akhq|kowl|console|control-center|manager|pgadmin|adminer|pgweb|exporter|prometheus|grafana|kibana|loki|promtail|insight/;
const clientCommand = /kafka-topics|\brpk (?:\S+ )*topic|\bpsql\b/;
const serverCommand = /kafka-server-start|docker\/run|redpanda start|run\.sh|docker-entrypoint/;
const jobName = /migrat|flyway|liquibase|goose|dbmate|(?:^|[-_])(?:init|setup|seed)(?:$|[-_])/;

/** The container's command, followed by the scripts from the host that it runs. */
function readScripts({ words, mounts, workdir }: Container, host: DraftHost): string {
  const command = words.join(' ');
  const scripts = (command.match(/[\w./-]+\.sh\b/g) ?? []).flatMap((name) => {
    const path = toHostPath(posix.resolve(workdir, name), mounts);
    return (path && readText(path, host)) ?? [];
  });
  return [command, ...scripts].join('\n').replace(/^\s*#.*|\\\n/gm, ' ');
}

export function findRoles(containers: readonly Container[], host: DraftHost): Map<Container, Role> {
  return new Map(containers.map((container) => [container, findRole(container, containers, host)]));
}

export function findRole(container: Container, all: readonly Container[], host: DraftHost): Role {
  const { name, image, build, isOwnImage, words, mounts, workdir, env, ports } = container;
  const isAwaited = all.some(({ dependsOn }) => dependsOn.get(name) === 'service_completed_successfully');
  const server = serverImages.find(([pattern]) => pattern.test(image))?.[1];
  if (server) {
    const script = host.values.reveal(readScripts(container, host));
    const isBroker = [...env.keys()].some((key) => key.includes('LISTENERS')) && ports.size > 0;
    const isClient = clientCommand.test(script) && !serverCommand.test(script) && !isBroker;
    return isAwaited || isClient || (jobName.test(name) && words.length > 0) ? 'job' : server;
  }
  if (isAwaited || (jobName.test(`${name} ${image}`.replace(' ', '-')) && ports.size === 0)) return 'job';
  const isIdle = /(?:sleep infinity|tail -f \/dev\/null)$/.test(words.join(' '));
  if (toolImage.test(image) || isIdle) return 'tool';
  // A stock image such as `node` can run the sources from a volume.
  const runsSources = words.length > 0 && mounts.some(({ target }) => target === workdir);
  const isServerImage = /nginx|httpd|caddy|connect|debezium/.test(image);
  return (build || isOwnImage || runsSources) && !isServerImage ? 'process' : 'unsupported';
}

/** Returns the number of partitions for each topic that the containers create. */
export function findTopics(containers: readonly Container[], host: DraftHost): Map<string, number> {
  const variables = containers.flatMap(({ env }) => [...env]);
  const declared = variables.find(([name]) => /^KAFKA_(?:CFG_)?NUM_PARTITIONS$/.test(name))?.[1] ?? '';
  const hasSeveral = Number(host.values.reveal(declared)) > 1;
  if (hasSeveral) host.mark(draftTexts.defaultPartitions(declared));
  const fallback = hasSeveral ? declared : '1';
  const topics = new Map<string, number>();
  for (const container of containers) {
    const add = (topic: string, partitions = fallback) => {
      if (/^[\w.-]+$/.test(topic) && /^\d*$/.test(partitions)) topics.set(topic, Number(partitions) || 1);
      else host.mark(draftTexts.unknownTopics(container.name));
    };
    for (const item of container.env.get('KAFKA_CREATE_TOPICS')?.match(/[^,\s]+/g) ?? []) {
      const [topic = '', partitions] = item.split(':');
      add(topic, partitions);
    }
    for (const command of expandScript(readScripts(container, host), container)) {
      const option = (name: string) => new RegExp(`\\s(?:${name})[\\s=]+(\\S+)`).exec(command)?.[1];
      const partitions = option('--partitions|-p');
      const rpkOperands = /\brpk .*?topic create (.*)/.exec(command)?.[1]?.replace(/(?:^| )-[^\s=]+[ =]\S+/g, '');
      if (/\s--create\b/.test(command)) add(option('--topic') ?? '', partitions);
      for (const topic of splitShellWords(rpkOperands ?? '')) add(topic, partitions);
    }
  }
  return topics;
}

/** Splits a script into commands without quotes. Fills in variables, functions and loops over fixed words. */
function expandScript(script: string, { env }: Container): string[] {
  const assignments = [...script.matchAll(/(?:^|[\s;])(\w+)=(?:\(([^)]*)\)|"([^"]*)"|(\S+))/g)];
  const own = new Map(assignments.map(([, name, list, quoted, bare]) => [name, list ?? quoted ?? bare ?? '']));
  const fromEnv = (name: string, isRequired: boolean) => env.get(name) ?? (isRequired ? `$${name}` : undefined);
  const filled = interpolate(script.replaceAll('[@]', ''), (name, isRequired) =>
    own.has(name) ? interpolate(own.get(name) ?? '', fromEnv) : fromEnv(name, isRequired),
  );
  const unrolled = filled
    .replace(/["']/g, '')
    .replace(/\bfor (\w+) in ([^;]*?)[;\s]+do\b(.*?)\bdone\b/gs, (_, name: string, items: string, body: string) =>
      splitShellWords(items)
        .map((item) => body.replace(new RegExp(`\\$${name}\\b`, 'g'), () => item))
        .join('\n'),
    );
  return inlineFunctions(unrolled)
    .replace(/\n\s*(?=--)/g, ' ')
    .split(/[\n;|&>]+|(?=kafka-topics)/);
}

function inlineFunctions(script: string): string {
  const definition = /(\w+) *\(\) *\{(.*?)[;\s]\}/s.exec(script);
  if (!definition) return script;
  const [source, name, body = ''] = definition;
  const call = new RegExp(`(?<=(?:^|[;&])\\s*)${name} +([^\\n;&]*)`, 'gm');
  const inline = (_: string, operands: string) =>
    body.replace(/\$(\d)/g, (parameter, position) => splitShellWords(operands)[position - 1] ?? parameter);
  return script.replace(source, '').replace(call, inline);
}

/** Returns the SQL files that PostgreSQL's image runs at its first start, in order. */
export function findInitScripts({ mounts }: Container, host: DraftHost): string[] {
  const scripts = mounts
    .filter(({ target }) => /^\/+docker-entrypoint-initdb\.d/.test(host.values.reveal(target)))
    .flatMap(({ source, target }) => {
      const folder = host.readFile.list?.(source);
      if (!folder || !('names' in folder)) return [{ source, target }];
      const names = folder.names.filter((name) => /\.(?:sh|sql(?:\.\w+)?)$/.test(name));
      return names.map((name) => ({ source: join(source, name), target: `${target}/${name}` }));
    })
    // A mounted file hides the file with the same name in a mounted folder or in the image.
    .filter(({ source, target }) => toHostPath(target, mounts) === source)
    .sort((one, other) => (one.target < other.target ? -1 : 1));
  return scripts.flatMap(({ source }) => {
    const path = host.relativePath(source);
    if (readText(source, host) === undefined) host.mark(draftTexts.missingFile(path));
    else if (host.values.reveal(source).endsWith('.sql')) return source;
    else host.mark(draftTexts.initScript(path));
    return [];
  });
}

/** Returns the SQL files and migration folders that a job mounts. */
export function findMigrations({ mounts }: Container, host: DraftHost): string[] {
  return mounts
    .map(({ source }) => source)
    .filter((source) => {
      const folder = host.readFile.list?.(source);
      return (folder && 'names' in folder ? folder.names : [source]).some((name) =>
        host.values.reveal(name).endsWith('.sql'),
      );
    });
}
