// Converts a container's start command and environment for a process on the host.

import { join, posix, relative, sep } from 'node:path';
import { quoteForPosix } from '../../../common/text/visible.ts';
import { AddressMapper, findPossibleHosts, type Network, readTopicNames, removedAddress, toName } from './addresses.ts';
import type { Container } from './compose.ts';
import { binaryFolder, systemFolders, toHostPath } from './dockerfile.ts';
import { type DraftHost, readText, withoutMarks } from './host.ts';
import { findPrivateRoot, isPrivate, replaceTokens } from './private-values.ts';
import { findTopics } from './roles.ts';
import { draftTexts } from './texts.ts';

export interface DraftCommand {
  run: string;
  cwd?: string;
  port?: number;
  database?: string;
  helper?: true;
  env?: Record<string, string>;
}

/** Stands for a start command that the user has to write. */
export const unknownCommand = 'TODO';

/** An init process, or a wait for servers that are already up under verify. */
const wrapper =
  /^(?:exec |sleep \d+s? *(?:&&|;) *|\S*(?:tini|dumb-init)(?: --)? |(?:(?:ba)?sh )?\S*wait-?for\S* .*?(?: --|&&) )+/;
const waitLoop = /\b(?:until|while +!)\s.*?\bsleep\b.*?\bdone\b\s*(?:;|&&)?\s*/gs;
/** These describe the image, and would break the host's toolchain. */
const imageVariable =
  /^(?:PATH|HOME|VIRTUAL_ENV|JAVA_HOME|DEBIAN_FRONTEND|(?:PIP|POETRY|UV|CGO)_\w+|GO(?:OS|ARCH|ARM|AMD64|ROOT|PATH|BIN|(?:MOD)?CACHE|TMPDIR|FLAGS|PROXY|SUMDB|PRIVATE|WORK|TOOLCHAIN|111MODULE))$/;
const configFile = /^(?!.*(?:\*|lock|pyproject)).*\.(?:ya?ml|toml|properties|conf|ini|env)$/;
const systemProgram = /^\/(?:usr\/(?:local\/)?)?bin\/(?=(?:(?:ba)?sh|env|node|java|python[\d.]*)$)/;

function quoteWord(word: string): string {
  if (!isPrivate(word)) return quoteForPosix(word);
  const shape = replaceTokens(word, 'x');
  return quoteForPosix(shape) === shape ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function toScript(words: readonly string[]): string {
  const shell = words.findIndex(
    (word, index) => /(?:^|\/)(?:ba|a)?sh$/.test(word) && /^-\w*c$/.test(words[index + 1] ?? ''),
  );
  const script = shell < 0 ? words.map(quoteWord).join(' ') : (words[shell + 2] ?? '');
  return script.replace(waitLoop, '').trim().replace(wrapper, '');
}

export function draftCommand(container: Container, network: Network, host: DraftHost): DraftCommand {
  const { mounts, workdir, build, ports } = container;
  const name = toName(container.name);
  const mapper = new AddressMapper(container, network);
  const workFolder = toHostPath(workdir, mounts);
  const isProjectFolder = workFolder !== undefined && host.readFile.list?.(workFolder);
  const cwd = isProjectFolder && !(build && workFolder === binaryFolder(build)) ? workFolder : build?.context;
  const env = draftEnv(container, mapper, host);
  const knownNames = new Set([
    ...findTopics([...network.roles.keys()], withoutMarks(host)).keys(),
    ...Object.entries(env).flatMap(([variable, value]) => readTopicNames(variable, value)),
  ]);
  const mapPath = (word: string) => {
    const path = toHostPath(posix.resolve(workdir, word), mounts);
    if (path === undefined && word.startsWith('/')) host.mark(draftTexts.containerPath(name, word));
    if (path === undefined) return word;
    if (readText(path, host)?.startsWith('#!') || word.endsWith('.sh'))
      host.mark(draftTexts.script(name, host.relativePath(path)));
    if (cwd === undefined) return host.relativePath(path);
    const local = relative(cwd, path).replaceAll(sep, '/');
    return local === word ? word : (findPrivateRoot(local) ?? `./${local}`);
  };
  let previous = '';
  let position = 0;
  const run = resolvePrograms(toScript(container.words), container).replace(
    /(?:"[^"]*"|'[^']*'|[^\s;&|])+/g,
    (word) => {
      const [, prefix = '', quote = '', value = ''] = /^(-*[\w.-]+=)?(["']?)(.*?)\2$/s.exec(word) ?? [];
      const option = (prefix || (previous.startsWith('-') ? previous : '')).replace(/^-+|=$/g, '');
      const isFirstOperand = position++ === 1;
      previous = prefix ? '' : word;
      if (systemProgram.test(word)) return word.replace(systemProgram, '');
      const isPath = /^(?:\.{0,2}\/[\w./*-]+|[\w./*-]+\.(?:jar|[cm]?js|ts|py|sh|dll|ya?ml|json|toml))$/.test(
        replaceTokens(value, 'x'),
      );
      const isFile = cwd !== undefined && readText(join(cwd, value), host) !== undefined;
      if (isFile || (isPath && isFirstOperand)) knownNames.add(value);
      for (const topic of readTopicNames(option, value)) knownNames.add(topic);
      if (isPath && value !== '/dev/null') return prefix + quote + mapPath(value) + quote;
      if (ports.has(host.values.reveal(value))) return prefix + mapper.map('PORT', value);
      // A shell variable has been mapped in the environment, and another option is not a value.
      if (/^\$\w+$|^-[\w-]+$/.test(value)) return word;
      if (/^[\w.]*:?\$\{?\w+(?::-\d+)?\}?$/.test(value)) return word.replace('${', () => '$${');
      return prefix + quote + mapper.map(option, value) + quote;
    },
  );
  const hosts = [...network.roles].flatMap(([other, role]) =>
    role === 'process' || role === 'job' ? [] : other.hosts,
  );
  const leftHost = run.match(/(?<=(?:-[hHz]|--host)[ =])[\w.-]+/g)?.find((word) => hosts.includes(word));
  if (leftHost) host.mark(draftTexts.containerPath(name, leftHost));
  for (const { source, words } of listConfigFiles(container, host)) {
    if (!words || words.some((word) => hosts.includes(word)))
      host.mark(draftTexts.config(name, host.relativePath(source)));
  }
  const searchPath = listProgramFolders(container)
    .map((folder) => `$PWD/${relative(cwd ?? folder, folder).replaceAll(sep, '/')}:`)
    .join('');
  if (run === '') host.mark(draftTexts.noCommand(name));
  if (cwd !== undefined) markCopiedData(container, cwd, [run, ...Object.values(env)], host);
  markSettings(name, { ...env, run }, (word) => knownNames.has(word) || isModule(word, cwd, host), host);
  if (mapper.shortened.size > 0) host.mark(draftTexts.shortened(name, [...mapper.shortened].join(', ')));
  for (const file of container.secretFiles) host.mark(draftTexts.secretFile(name, host.relativePath(file)));
  const unmappedPorts = [...new Set([...ports].flatMap(([port, shown]) => (port === mapper.ownPort ? [] : shown)))];
  const fixedPort =
    mapper.ownPort === undefined && !isPrivate(unmappedPorts[0] ?? '') ? unmappedPorts.shift() : undefined;
  if (unmappedPorts.length > 10) unmappedPorts.splice(9, unmappedPorts.length - 10, '…');
  if (unmappedPorts.length > 0) host.mark(draftTexts.ports(name, unmappedPorts.join(', ')));
  const folder = cwd === undefined ? '.' : host.relativePath(cwd);
  return {
    run: (searchPath && `export PATH="${searchPath}$PATH"; `) + (run || unknownCommand),
    ...(folder !== '.' && { cwd: folder }),
    ...(fixedPort !== undefined && { port: Number(fixedPort) }),
    ...(Object.keys(env).length > 0 && { env }),
  };
}

/** `words` is undefined if the file is empty or unreadable. */
export function listConfigFiles(
  { mounts }: Container,
  host: DraftHost,
): { source: string; words: string[] | undefined }[] {
  return mounts
    .filter(({ source }) => configFile.test(source))
    .map(({ source }) => ({ source, words: readText(source, host)?.match(/[\w.-]+/g) ?? undefined }));
}

const readSearchPath = ({ env }: Container) => (env.get('PATH') ?? '').split(':');

/** Replaces the name of each program that the image copies into its search path with the program's container path. */
function resolvePrograms(script: string, container: Container): string {
  const folders = [...readSearchPath(container), ...systemFolders];
  return script.replace(/(?<=^|(?:&&|;) *(?:exec )?)[\w.-]+(?=[\s;]|$)/g, (program) => {
    const paths = folders.map((folder) => posix.join(folder, program));
    return paths.find((path) => container.mounts.some(({ target }) => target === path)) ?? program;
  });
}

/** The image may find its programs in the project, as with a Python virtual environment or a folder of Go binaries. */
function listProgramFolders(container: Container): string[] {
  const { mounts, build } = container;
  const folders = readSearchPath(container).flatMap((folder) => toHostPath(folder, mounts) ?? []);
  if (build && mounts.some(({ source, target }) => source === binaryFolder(build) && systemFolders.includes(target)))
    folders.push(binaryFolder(build));
  return [...new Set(folders)];
}

/** Marks the copied folders and SQL files whose container path the service's code may contain. */
function markCopiedData(container: Container, cwd: string, mappedSettings: readonly string[], host: DraftHost): void {
  const { build, workdir, words, env } = container;
  if (!build) return;
  for (const { source, target, isAbsolute } of build.copies) {
    const isData = source.endsWith('.sql') || host.readFile.list?.(source);
    if (!isData || [cwd, build.context, binaryFolder(build)].includes(source)) continue;
    const keepsRelativePath = !isAbsolute && join(cwd, posix.relative(workdir, target)) === source;
    const isMapped = [...words, ...env.values()].some(
      (text) => text.startsWith(target) && !mappedSettings.includes(text),
    );
    if (!keepsRelativePath && !isMapped) host.mark(draftTexts.copiedData(host.relativePath(source), target));
  }
}

function draftEnv(container: Container, mapper: AddressMapper, host: DraftHost): Record<string, string> {
  const name = toName(container.name);
  const env: Record<string, string> = {};
  for (const [variable, value] of container.env) {
    if (imageVariable.test(variable)) {
      if (container.build?.env.get(variable) !== value) host.mark(draftTexts.imageVariable(name, variable));
      continue;
    }
    const revealed = host.values.reveal(value);
    const isPath = /^\/\w/.test(revealed) && /(?:PATH|FILE|DIR|CONFIG|LOCATION)$/i.test(variable);
    const path = isPath ? toHostPath(value, container.mounts) : undefined;
    const isFileOrFolder =
      /\.\w+$|DIR=/.test(`${variable}=${revealed}`) || toHostPath(revealed, container.mounts) !== undefined;
    if (isPath && path === undefined && isFileOrFolder) host.mark(draftTexts.containerPath(name, value));
    if (!/^[A-Za-z_]\w*$/.test(variable)) host.mark(draftTexts.variableName(name, variable));
    else if (path === undefined) env[variable] = mapper.map(variable, value);
    else env[variable] = findPrivateRoot(path) ?? `\${folder}/${posix.normalize(host.relativePath(path))}`;
  }
  return env;
}

/** A dotted name such as `shop.settings` may be the path of a Python module or package in the project. */
function isModule(word: string, cwd: string | undefined, host: DraftHost): boolean {
  if (cwd === undefined) return false;
  const path = join(cwd, ...word.split('.'));
  return readText(`${path}.py`, host) !== undefined || Boolean(host.readFile.list?.(path));
}

/** Marks the mapped values that the user must check. `isKnownName` accepts the words that are not hosts. */
function markSettings(
  name: string,
  settings: Readonly<Record<string, string>>,
  isKnownName: (word: string) => boolean,
  host: DraftHost,
): void {
  const entries = Object.entries(settings);
  const removed = entries.flatMap(([key, value]) => (value.includes(removedAddress) ? key : []));
  if (removed.length > 0) host.mark(draftTexts.addresses(name, removed.join(', ')));
  const doubtful = entries.flatMap(([key, value]) => {
    const words = findPossibleHosts(value).filter((word) => !isKnownName(word));
    return words.length > 0 ? `${key}: ${[...new Set(words)].join(' ')}` : [];
  });
  if (doubtful.length > 0) host.mark(draftTexts.possibleHosts(name, doubtful.join(', ')));
  for (const { value, template } of host.values.find(settings.run ?? ''))
    if (/[\s"']/.test(value)) host.mark(draftTexts.oneWord(name, template));
  for (const [key, value] of entries)
    if (replaceTokens(value, '\0').includes('$\0')) host.mark(draftTexts.dollar(name, key));
}
