// Describes the containers that a Compose project starts.

import { basename, dirname, posix } from 'node:path';
import type { Variables } from '../env-file.ts';
import { splitComposeCommand } from './compose-command.ts';
import { ComposeProject } from './compose-project.ts';
import { ComposeError, isMapping, type Mapping, toList, toMapping, toText } from './compose-yaml.ts';
import { type Image, type Mount, readDockerfile } from './dockerfile.ts';
import { type DraftHost, readText } from './host.ts';
import { isPrivate, type PrivateValues } from './private-values.ts';
import { draftTexts } from './texts.ts';
import type { VariableSources } from './variables.ts';

/** The revealed fields may hold private values as text, so they must not be written. The others hold tokens. */
export interface Container {
  readonly name: string;
  /** The names under which other containers reach it. Revealed. */
  readonly hosts: readonly string[];
  /** The image name without its tag. For a container with `build`, the base image. Revealed. */
  readonly image: string;
  readonly shownImage: string;
  readonly build: Image | null;
  /** Set if the image seems to be the project's own, although the compose file does not build it. */
  readonly isOwnImage: boolean;
  readonly env: Variables;
  /** The entrypoint followed by the command. */
  readonly words: readonly string[];
  readonly workdir: string;
  readonly mounts: readonly Mount[];
  readonly ports: Ports;
  readonly publishedPorts: Ports;
  /** The container port for each published port. Revealed. */
  readonly targetPorts: ReadonlyMap<string, string>;
  /** The condition for each container in `depends_on`. Revealed. */
  readonly dependsOn: Variables;
  readonly replicas: string;
  /** The host files of its `secrets`. */
  readonly secretFiles: readonly string[];
  /** The keys that affect the container, but have no counterpart in a draft. */
  readonly ignoredKeys: readonly string[];
}

export interface Project {
  /** Revealed. */
  readonly name: string;
  readonly folder: string;
  readonly model: Mapping;
  /** The services that Compose starts. */
  readonly services: readonly Service[];
}

interface Service {
  readonly name: string;
  readonly keys: Mapping;
}

/** Maps each revealed port to the text that a draft may show for it. */
type Ports = ReadonlyMap<string, string>;

const unsupportedKeys = ['volumes_from', 'extra_hosts', 'external_links', 'network_mode', 'post_start', 'pre_stop'];

/** `path` is absolute. @throws ComposeError */
export function readProject(path: string, host: DraftHost, sources: VariableSources): Project {
  const { model, name: projectName, profiles } = new ComposeProject(path, host, sources).read();
  const services = Object.entries(toMapping(model.services)).map(([name, keys]) => ({ name, keys: toMapping(keys) }));
  if (services.length === 0) throw new ComposeError(draftTexts.notCompose(basename(path)));
  const isActive = (profile: unknown) =>
    profiles.includes('*') || profiles.includes(host.values.reveal(toText(profile)));
  const inactive = services.filter(
    ({ keys }) => toList(keys.profiles).length > 0 && !toList(keys.profiles).some(isActive),
  );
  if (inactive.length > 0) host.mark(draftTexts.profiles(inactive.map(({ name }) => name).join(', ')));
  const started = services
    .filter((service) => !inactive.includes(service))
    .flatMap(({ name, keys }) => {
      const build = keys.build ?? findBuild(toText(keys.image), services, projectName, host.values);
      if (host.values.reveal(readReplicas(keys)) !== '0') return { name, keys: { ...keys, build } };
      host.mark(draftTexts.noReplicas(name));
      return [];
    });
  return { name: projectName, folder: dirname(path), model, services: started };
}

/** Returns the `build` of the service that builds an image. Without `image`, Compose names it `PROJECT-SERVICE`. */
function findBuild(image: string, services: readonly Service[], projectName: string, values: PrivateValues): unknown {
  const normalize = (text: string) => values.reveal(text).replace(/:latest$/, '');
  const builder = services.find(
    ({ name, keys }) => keys.build && normalize(toText(keys.image) || `${projectName}-${name}`) === normalize(image),
  );
  return builder?.keys.build;
}

/** `ownImages` has the services that run an image of the project, each with its build context if one was found. */
export function readContainers(
  { services, model }: Project,
  host: DraftHost,
  ownImages: ReadonlyMap<string, string | undefined> = new Map(),
): Container[] {
  return services.map(({ name, keys }) => {
    const build = keys.build ?? { context: ownImages.get(name) };
    return { ...readContainer(name, { ...keys, build }, model, host), isOwnImage: ownImages.has(name) };
  });
}

const readReplicas = ({ deploy, scale }: Mapping) => toText(toMapping(deploy).replicas ?? scale) || '1';
const withoutTag = (image: string) => image.replace(/@.*|:[^/]*$/, '');

function withoutUnset(variables: unknown): Variables {
  return new Map(
    Object.entries(toMapping(variables)).flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : [])),
  );
}

function readContainer(name: string, service: Mapping, model: Mapping, host: DraftHost): Omit<Container, 'isOwnImage'> {
  const reveal = (value: unknown) => host.values.reveal(toText(value));
  const build = readBuild(name, toMapping(service.build), host);
  const readFiles = (key: string) =>
    Object.entries(toMapping(service[key])).map(([target, source]) => ({
      source: toText(toMapping(toMapping(model[key])[reveal(source)]).file),
      target,
    }));
  const volumes = [...withoutUnset(service.volumes)].map(([target, source]) => ({ source, target }));
  const aliases = Object.values(toMapping(service.networks)).flatMap((network) => toList(toMapping(network).aliases));
  const links = Object.values(toMapping(model.services))
    .flatMap((other) => toList(toMapping(other).links))
    .map((link) => reveal(link).split(':'))
    .flatMap(([target, alias]) => (target === name ? (alias ?? []) : []));
  const ports = toList(service.ports).map((item) =>
    isMapping(item) ? `${toText(item.published)}:${toText(item.target)}` : toText(item),
  );
  const linked = toList(service.links).map((link) => [reveal(link).replace(/:.*/, ''), {}] as const);
  const dependencies = [...linked, ...Object.entries(toMapping(service.depends_on))];
  // An entrypoint in the compose file also discards the image's command.
  const entrypoint = readWords(service.entrypoint);
  const command = readWords(service.command) ?? (entrypoint ? [] : build?.command) ?? [];
  const image = build?.base ?? toText(service.image);
  return {
    name,
    hosts: [name, service.container_name, service.hostname, ...aliases, ...links].map(reveal),
    image: withoutTag(reveal(image)),
    shownImage: withoutTag(image),
    build,
    env: withoutUnset({
      ...Object.fromEntries(build?.env ?? []),
      ...toMapping(service.fileVariables),
      ...toMapping(service.environment),
    }),
    words: [...(entrypoint ?? build?.entrypoint ?? []), ...command],
    workdir: posix.resolve('/', toText(service.working_dir) || (build?.workdir ?? '/')),
    mounts: [...(build?.mounts ?? []), ...volumes, ...readFiles('secrets'), ...readFiles('configs')].filter(
      ({ source }) => source !== '',
    ),
    ports: readPorts([...ports, ...toList(service.expose).map(toText), ...(build?.ports ?? [])], -1, host.values),
    publishedPorts: readPorts(ports, -2, host.values),
    targetPorts: new Map(ports.flatMap((item) => pairPorts(item, host.values))),
    dependsOn: new Map(dependencies.map(([other, options]) => [other, reveal(toMapping(options).condition)])),
    replicas: readReplicas(service),
    secretFiles: readFiles('secrets').flatMap(({ source }) => source || []),
    ignoredKeys: [
      ...unsupportedKeys.filter((key) => key in service),
      ...['secrets', 'configs'].filter((key) => readFiles(key).some(({ source }) => source === '')),
    ],
  };
}

function readWords(command: unknown): string[] | undefined {
  if (Array.isArray(command)) return command.map(toText);
  return typeof command === 'string' ? splitComposeCommand(command) : undefined;
}

function readBuild(name: string, build: Mapping, host: DraftHost): Image | null {
  const context = toText(build.context);
  if (context === '') return null;
  const path = host.values.resolvePath(context, toText(build.dockerfile) || 'Dockerfile');
  const text = toText(build.dockerfile_inline) || readText(path, host);
  if (text === undefined) host.mark(draftTexts.missingFile(host.relativePath(path)));
  return readDockerfile(
    text ?? '',
    { name, context, args: withoutUnset(build.args), target: toText(build.target) },
    host,
  );
}

function pairPorts(item: string, values: PrivateValues): [published: string, target: string][] {
  const targets = [...readPorts([item], -1, values).keys()];
  return [...readPorts([item], -2, values).keys()].map((port, index) => [port, targets[index] ?? targets[0] ?? '']);
}

/** Reads one field of each `HOST:PUBLISHED:TARGET/PROTOCOL`, and expands ranges. */
function readPorts(items: readonly string[], field: number, values: PrivateValues): Ports {
  const ports = new Map<string, string>();
  for (const item of items) {
    const range =
      values
        .reveal(item)
        .replace(/\/\w+$/, '')
        .split(':')
        .at(field) ?? '';
    const [, first, last = first] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(range) ?? [];
    const source = values.excerpt(item, range) ?? item;
    for (let port = Number(first); port <= Number(last); port++)
      ports.set(String(port), isPrivate(source) ? source : String(port));
  }
  return ports;
}
