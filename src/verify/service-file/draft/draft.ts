// Drafts a service file from a compose file. It only reads files, and lists what it cannot know under `todo`.

import { stringify } from 'yaml';
import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { addDatabase, createNetwork, defaultDatabase, type Network, toName } from './addresses.ts';
import { findOtherBrokerPorts } from './broker-ports.ts';
import { type DraftCommand, draftCommand, unknownCommand } from './command.ts';
import { type Container, readProject } from './compose.ts';
import { mapTexts } from './compose-yaml.ts';
import { listBuildCommands } from './dockerfile.ts';
import { createDraftHost, type DraftFiles, type DraftHost, readText, withoutMarks } from './host.ts';
import { readWithOwnImages } from './own-images.ts';
import { isPrivate } from './private-values.ts';
import { findInitScripts, findMigrations, findRoles, findTopics, type Role } from './roles.ts';
import { draftTexts } from './texts.ts';
import { VariableSources } from './variables.ts';

export interface Draft {
  readonly text: string;
  readonly marks: readonly string[];
}

interface SetupItem {
  readonly database: string | undefined;
  readonly step: string | DraftCommand;
}

const databaseReference = /(?<!\$)\$\{databases\.([\w-]+)\./g;
const findDatabase = (command: DraftCommand) => [...JSON.stringify(command).matchAll(databaseReference)][0]?.[1];

/** `path` is absolute. @throws ComposeError */
export function draftService(path: string, files: DraftFiles, lang: Language): Draft {
  const marks = new Set<string>();
  const host: DraftHost = createDraftHost(files, (text) =>
    marks.add(escapeControlChars(host.values.toReferences(text[lang]))),
  );
  const { values } = host;
  const sources = new VariableSources(host);
  const containers = sortByDependencies(readWithOwnImages(readProject(path, host, sources), host));
  const roles = findRoles(containers, host);
  const network = createNetwork(roles, values);
  const withRole = (role: Role) => containers.filter((container) => roles.get(container) === role);
  const processes = draftProcesses(withRole('process'), network, host);
  const setup = draftSetup(withRole('postgres'), withRole('job'), network, host);
  const topics = findTopics(containers, host);
  const helpers = withRole('redis')
    .filter((container) => network.reached.has(container))
    .map(({ name }) => [toName(name), { run: 'redis-server --port ${port} --dir $TMPDIR', helper: true }]);
  const unusedHelpers = withRole('redis').filter((container) => !network.reached.has(container));
  for (const { name, shownImage } of [...withRole('unsupported'), ...unusedHelpers])
    if (!network.stubs.has(toName(name))) host.mark(draftTexts.unsupported(name, shownImage));
  if (network.stubs.size > 0) host.mark(draftTexts.stubs([...network.stubs].join(', ')));
  for (const { name, ignoredKeys } of [...withRole('process'), ...withRole('job'), ...withRole('postgres')])
    if (ignoredKeys.length > 0) host.mark(draftTexts.ignoredKeys(name, ignoredKeys.join(', ')));
  const envFiles = sources.listEnvFiles(JSON.stringify([setup, [...processes]]));
  if (JSON.stringify([...processes]).includes('${registry.')) host.mark(draftTexts.schemas);
  host.mark(draftTexts.input);

  const { databases } = network;
  const hasSeveral = databases.length > 1;
  if (hasSeveral) for (const command of processes.values()) command.database = findDatabase(command) ?? 'none';
  const stepsFor = (key?: string) => {
    const steps = setup.filter(({ database = databases[0]?.key }) => !key || database === key).map(({ step }) => step);
    return steps.length > 0 ? { setup: steps } : {};
  };
  const hasPostgres =
    withRole('postgres').length > 0 || /\$\{(?:postgres|databases)\./.test(JSON.stringify([...processes]));
  const service = {
    todo: [...marks],
    ...(Object.keys(envFiles).length > 0 && { 'env-files': envFiles }),
    ...(hasSeveral ? { databases: Object.fromEntries(databases.map(({ key }) => [key, stepsFor(key)])) } : stepsFor()),
    ...(!hasPostgres && { postgres: 'none' }),
    ...(topics.size > 0 && {
      topics: Object.fromEntries([...topics].map(([name, partitions]) => [name, { partitions }])),
    }),
    ...(network.stubs.size > 0 && { stubs: Object.fromEntries([...network.stubs].map((name) => [name, {}])) }),
    processes: Object.fromEntries([...helpers, ...processes]),
    input: [],
  };
  const withReferences = mapTexts(service, (text) => values.toReferences(text));
  const yaml = stringify(withReferences, { lineWidth: 0, aliasDuplicateObjects: false });
  const tools = withRole('tool').map(({ name }) => name);
  const header = [
    draftTexts.header(host.relativePath(path)),
    draftTexts.literals,
    ...(tools.length > 0 ? [draftTexts.tools(tools.join(', '))] : []),
  ];
  return {
    text: [
      ...header.map((line) => `# ${escapeControlChars(line[lang])}\n`),
      hasSeveral ? yaml : yaml.replace(databaseReference, () => '${postgres.'),
      '#  - send: { topic: orders, key: anna, value: { id: e1 } }\n',
      '#  - http: { post: /orders, json: { customer: anna } }\n',
    ].join(''),
    marks: [...marks],
  };
}

function sortByDependencies(containers: readonly Container[]): Container[] {
  const seen = new Set<Container>();
  const visit = (container: Container): Container[] => {
    if (seen.has(container)) return [];
    seen.add(container);
    return [...containers.filter(({ name }) => container.dependsOn.has(name)).flatMap(visit), container];
  };
  return containers.flatMap(visit);
}

function markBuild({ name, build, isOwnImage }: Container, host: DraftHost): void {
  if (build)
    host.mark(draftTexts.build(toName(name), host.relativePath(build.context), listBuildCommands(build).join(' && ')));
  else if (isOwnImage) host.mark(draftTexts.unknownBuild(toName(name)));
}

function draftProcesses(
  containers: readonly Container[],
  network: Network,
  host: DraftHost,
): Map<string, DraftCommand> {
  const processes = new Map<string, DraftCommand>();
  for (const container of containers) {
    const name = toName(container.name);
    const command = draftCommand(container, network, host);
    const { dependsOn, replicas } = container;
    markBuild(container, host);
    if (host.values.reveal(replicas) !== '1') host.mark(draftTexts.replicas(name, replicas));
    if (command.port !== undefined && [...processes.values()].some(({ port }) => port === command.port)) {
      host.mark(draftTexts.ports(name, String(command.port)));
      delete command.port;
    }
    const needs = [...network.roles].flatMap(([other, role]) => (dependsOn.has(other.name) ? role : []));
    const text = JSON.stringify(command);
    const hasAddress = {
      postgres: /\$\{(?:postgres\.(?:port|address)|databases\.[\w-]+\.(?:url|jdbc))\}/.test(text),
      kafka: /\$\{kafka\.(?:port|brokers)\}/.test(text),
    };
    const hasNone = !hasAddress.postgres && !hasAddress.kafka;
    if (needs.includes('postgres') && !hasAddress.postgres) host.mark(draftTexts.noAddress(name, 'PostgreSQL'));
    if (needs.includes('kafka') && !hasAddress.kafka) host.mark(draftTexts.noAddress(name, 'Kafka'));
    if (hasNone && !needs.includes('postgres') && !needs.includes('kafka')) host.mark(draftTexts.noServers(name));
    processes.set(name, command);
  }
  if (processes.size > 0) return processes;
  host.mark(draftTexts.noProcess);
  const keys = [...network.roles].flatMap(([container, role]) => {
    const otherPorts = role === 'kafka' ? findOtherBrokerPorts(container, host.values) : new Set();
    const ports = [...container.publishedPorts].flatMap(([port, shown]) => (otherPorts.has(port) ? [] : shown));
    return ['postgres', 'kafka'].includes(role) && ports.length > 0 ? `"${role}: {port: ${ports.join(' | ')}}"` : [];
  });
  if (keys.length > 0) host.mark(draftTexts.fixedPorts(['"isolate: true"', ...keys].join(', ')));
  return processes.set('service', { run: unknownCommand });
}

function draftSetup(
  servers: readonly Container[],
  jobs: readonly Container[],
  network: Network,
  host: DraftHost,
): SetupItem[] {
  const jobItems = jobs.flatMap((job): SetupItem[] => {
    const { name, build, isOwnImage, image } = job;
    if (findTopics([job], withoutMarks(host)).size > 0 || /kafka|redpanda/.test(image)) return [];
    const migrations = findMigrations(job, host);
    const isOwnCode = (build !== null || isOwnImage) && !/migrate|flyway|postgres/.test(image);
    // The command of a stock image is needed only to find its database.
    const { port: _, ...command } = draftCommand(job, network, isOwnCode ? host : withoutMarks(host));
    const database = findDatabase(command);
    if (isOwnCode) markBuild(job, host);
    else if (migrations.length === 0) host.mark(draftTexts.job(name));
    const steps = isOwnCode ? [command] : migrations.map((path) => host.relativePath(path));
    return steps.map((step) => ({ database, step }));
  });
  const scripts = servers.flatMap((server) => {
    const paths = findInitScripts(server, host);
    const used = network.databases.filter((database) => database.server === server);
    if (paths.length === 0 && used.length > 0) return [];
    const own =
      used.find(({ name }) => name === host.values.reveal(defaultDatabase(server))) ??
      used[0] ??
      addDatabase(network, server, server.name);
    return paths.map((path) => ({ database: own.key, path }));
  });
  const initItems = scripts.flatMap(({ database, path }) => {
    const sql = (readText(path, host) ?? '').replace(/--.*/g, '');
    const switchesDatabase = network.databases.length > 1 && /^\s*\\c(?:onnect)?\s/m.test(sql);
    if (switchesDatabase) host.mark(draftTexts.severalDatabases(host.relativePath(path)));
    return switchesDatabase ? [] : { database, step: host.relativePath(path) };
  });
  return [...initItems, ...jobItems].filter(({ step }) => {
    const isPrivatePath = typeof step === 'string' && isPrivate(step);
    if (isPrivatePath) host.mark(draftTexts.privateSetup(step));
    return !isPrivatePath;
  });
}
