// Finds the project's own images among those that the compose file runs but does not build.

import { join, posix } from 'node:path';
import { createNetwork, readTopicNames } from './addresses.ts';
import { draftCommand, listConfigFiles } from './command.ts';
import { type Container, type Project, readContainers } from './compose.ts';
import { type DraftHost, readText, withoutMarks } from './host.ts';
import { isPrivate } from './private-values.ts';
import { findRole, findRoles, type Role } from './roles.ts';
import { draftTexts } from './texts.ts';

const addressTemplates = [
  ['postgres', /\$\{(?:postgres\.(?:host|address)|databases\.[\w-]+\.(?:url|jdbc))\}/],
  ['kafka', /\$\{kafka\.(?:host|brokers)\}/],
] as const;

/** Reads the project's containers. One with an own image gets the Dockerfile that probably builds the image. */
export function readWithOwnImages(project: Project, host: DraftHost): Container[] {
  const containers = readContainers(project, host);
  const roles = findRoles(containers, host);
  const unbuilt = containers.filter(({ build, image }) => build === null && image !== '');
  const services = unbuilt.filter(
    (container) =>
      roles.get(container) === 'unsupported' &&
      findRole({ ...container, isOwnImage: true }, containers, host) === 'process' &&
      looksLikeOwnService(container, roles, project, host),
  );
  const images = new Set(services.map(({ image }) => image));
  const isRootTaken = containers.some(({ build }) => build?.context === project.folder);
  const contexts = new Map<string, string | undefined>();
  for (const service of services) {
    if (contexts.get(service.image) !== undefined) continue;
    const mayUseRoot = images.size === 1 && !isRootTaken && (isLocal(service) || isNamedAfter(project, service));
    const root = mayUseRoot && hasDockerfile(project.folder, host) ? project.folder : undefined;
    const context = findOwnFolder(service, project, host) ?? root;
    contexts.set(service.image, context);
    if (context !== undefined)
      host.mark(draftTexts.guessedDockerfile(service.shownImage, host.relativePath(join(context, 'Dockerfile'))));
  }
  const own = unbuilt.filter(({ image }) => images.has(image));
  return readContainers(project, host, new Map(own.map(({ name, image }) => [name, contexts.get(image)])));
}

/** Third-party tools also use the servers, and often show one sign of an application, but rarely two. */
function looksLikeOwnService(
  container: Container,
  roles: ReadonlyMap<Container, Role>,
  project: Project,
  host: DraftHost,
): boolean {
  const { env, words, dependsOn } = container;
  // A command that starts with an option only configures the image's own program.
  const namesProgram = words.length > 0 && !host.values.reveal(words.join(' ')).startsWith('-');
  const serverCount = countServers(container, namesProgram, roles, host);
  if (isNamedAfter(project, container) || findOwnFolder(container, project, host) !== undefined)
    return serverCount > 0 || dependsOn.size > 0;
  const buildsService = [...roles].some(([{ build }, role]) => role === 'process' && build !== null);
  if (buildsService && !isLocal(container)) return false;
  const hasTopic = [...env].some(([name, value]) => readTopicNames(name, host.values.reveal(value)).length > 0);
  const signs = [namesProgram, isLocal(container), serverCount === 2, hasTopic];
  return serverCount > 0 && signs.filter(Boolean).length >= 2;
}

/** Counts the kinds of server, PostgreSQL and Kafka, whose address the container gets. */
function countServers(
  container: Container,
  readsConfig: boolean,
  roles: ReadonlyMap<Container, Role>,
  host: DraftHost,
): number {
  const settings = JSON.stringify(draftCommand(container, createNetwork(roles, host.values), withoutMarks(host)));
  const configWords = readsConfig ? listConfigFiles(container, host).flatMap(({ words }) => words ?? []) : [];
  const isInConfig = (server: Role) =>
    [...roles].some(([{ hosts }, role]) => role === server && hosts.some((name) => configWords.includes(name)));
  return addressTemplates.filter(([server, pattern]) => pattern.test(settings) || isInConfig(server)).length;
}

/** An image without a registry or a publisher is built locally, unless it is one of Docker's official images. */
const isLocal = ({ image }: Container) => !image.includes('/');

function isNamedAfter({ name }: Project, container: Container): boolean {
  const { image } = container;
  return image.split('/').includes(name) || (isLocal(container) && image.startsWith(`${name}-`));
}

const hasDockerfile = (folder: string, host: DraftHost) => readText(join(folder, 'Dockerfile'), host) !== undefined;

/** Returns the folder with a Dockerfile that is named after the image or the service. */
function findOwnFolder({ name, shownImage }: Container, { folder }: Project, host: DraftHost): string | undefined {
  return [posix.basename(shownImage), name]
    .filter((folderName) => !isPrivate(folderName))
    .map((folderName) => join(folder, folderName))
    .find((path) => hasDockerfile(path, host));
}
