// Reads from a Dockerfile how its image starts, and where the image's files come from.

import { dirname, join, posix, resolve } from 'node:path';
import { parseJson } from '../../../common/model/json.ts';
import { splitShellWords } from '../../../common/text/shell-words.ts';
import type { ReadFile } from '../../../common/yaml/read-file.ts';
import { interpolate, type Variables } from '../env-file.ts';
import type { DraftHost } from './host.ts';
import { replaceTokens } from './private-values.ts';

/** A path in the container (`target`), and the file or folder on the host that it corresponds to. */
export interface Mount {
  readonly source: string;
  readonly target: string;
}

/** A command that installs packages or compiles code. */
interface BuildStep {
  readonly command: string;
  /** The folder of the project in which it runs, if that is known. */
  readonly folder: string | undefined;
  /** Set if the image takes only installed libraries from the step's stage. */
  readonly isLibrary: boolean;
}

export interface Image {
  readonly context: string;
  base: string;
  workdir: string;
  entrypoint: string[];
  command: string[];
  readonly env: Map<string, string>;
  readonly ports: string[];
  readonly mounts: Mount[];
  /** The operands of COPY and ADD. `isAbsolute` is set if the destination is written as an absolute path. */
  readonly copies: (Mount & { readonly isAbsolute: boolean })[];
  /** The folders that are known to exist. */
  readonly folders: string[];
  readonly buildSteps: BuildStep[];
  /** Set once an instruction has named a URL, so that the image may hold sources from outside the project. */
  hasDownloads: boolean;
}

interface BuildOptions {
  readonly name: string;
  readonly context: string;
  readonly args: Variables;
  readonly target: string;
}

export const systemFolders = ['/usr/local/bin', '/usr/bin', '/bin'];

const buildTool =
  /^(?:\S*\/)?(?:npm|npx|yarn|pnpm|bun|pip3?|poetry|uv|mvnw?|gradlew?|cargo|dotnet|make|bundle|mix|sbt|go (?:build|install|generate))(?: |$)/;

const goBuildOutput = /\bgo build\b.*?\s-o[ =]"?([^\s"]+)/g;

/** Returns the host folder into which a draft builds Go programs. */
export const binaryFolder = ({ context }: Image): string => join(context, 'bin');

/** Returns the commands that build the service, without those that build a library in a folder of its own. */
export function listBuildCommands({ buildSteps, context, mounts }: Image): string[] {
  const isServiceFolder = (folder = context) => folder === context || mounts.some(({ source }) => source === folder);
  const steps = buildSteps.filter(({ folder, isLibrary }) => !isLibrary || isServiceFolder(folder));
  return [...new Set(steps.map(({ command }) => command))];
}

/** Returns the host path for a container path. The latest mount wins, and one of the exact path comes first. */
export function toHostPath(path: string, mounts: readonly Mount[]): string | undefined {
  const mount =
    mounts.findLast(({ target }) => target === path) ??
    mounts.findLast(({ target }) => path.startsWith(posix.join(target, '/')));
  return mount && join(mount.source, path.slice(mount.target.length));
}

export function readDockerfile(text: string, options: BuildOptions, { readFile, values }: DraftHost): Image {
  const { context, target } = options;
  const empty: Image = {
    context,
    base: '',
    workdir: '/',
    entrypoint: [],
    command: [],
    env: new Map(),
    ports: [],
    mounts: [],
    copies: [],
    folders: [...systemFolders],
    buildSteps: [],
    hasDownloads: false,
  };
  const stages: { readonly name: string; readonly image: Image }[] = [];
  const findStage = (id: string) =>
    stages.find(({ name }, index) => [name, String(index)].includes(values.reveal(id).toLowerCase()))?.image;
  const args = new Map<string, string>();
  const lines = text.replace(/^\s*#.*\n/gm, '').replace(/\\[ \t]*\n/g, ' ');
  const goOutputs = new Set([...lines.matchAll(goBuildOutput)].map(([, output]) => output));
  let image = structuredClone(empty);
  let hasOwnCommand = false;
  for (const [, keyword = '', source = ''] of lines.matchAll(/^[ \t]*([A-Za-z]+)[ \t]+(.*)/gm)) {
    const expanded = interpolate(source, (name) => image.env.get(name) ?? args.get(name));
    const words = parseExecForm(expanded) ?? splitShellWords(expanded);
    const operands = words.filter((word) => !word.startsWith('--'));
    const [first = ''] = operands;
    const instruction = keyword.toUpperCase();
    if (['RUN', 'ADD'].includes(instruction) && /:\/\/|\bgit@/.test(values.reveal(expanded))) image.hasDownloads = true;
    if (instruction === 'FROM') {
      image = structuredClone(findStage(first) ?? { ...empty, base: first });
      stages.push({ name: operands[2]?.toLowerCase() ?? '', image });
      hasOwnCommand = false;
    } else if (instruction === 'ARG') {
      for (const [name = '', fallback = args.get(name)] of words.map((word) => word.split(/=(.*)/s)))
        args.set(name, options.args.get(name) ?? fallback ?? '');
    } else if (instruction === 'ENV') {
      const pairs = first.includes('=') ? words : [`${first}=${words.slice(1).join(' ')}`];
      for (const [name = '', value = ''] of pairs.map((pair) => pair.split(/=(.*)/s))) image.env.set(name, value);
    } else if (instruction === 'WORKDIR') image.workdir = posix.resolve(image.workdir, first);
    else if (instruction === 'EXPOSE') image.ports.push(...words.map((port) => port.replace('/tcp', '')));
    else if (instruction === 'CMD') {
      image.command = parseExecForm(source) ?? ['sh', '-c', source];
      hasOwnCommand = true;
    } else if (instruction === 'ENTRYPOINT') {
      image.entrypoint = parseExecForm(source) ?? ['sh', '-c', source];
      if (!hasOwnCommand) image.command = [];
    } else if (instruction === 'RUN') addBuildSteps(image, expanded, options.name, goOutputs.size > 1, readFile);
    else if (instruction === 'COPY' || instruction === 'ADD') {
      const from = words.find((word) => word.startsWith('--from='))?.slice('--from='.length);
      const stage = from === undefined ? undefined : findStage(from);
      if (from === undefined || stage) addCopy(image, operands, stage, readFile);
    }
  }
  return (target ? findStage(target) : undefined) ?? image;
}

function parseExecForm(source: string): string[] | undefined {
  const parsed = parseJson(source);
  return Array.isArray(parsed) ? parsed.map(String) : undefined;
}

/** A folder that is filled one file at a time stands for the host folder of those files. */
function findHostFolder(folder: string, mounts: readonly Mount[]): string | undefined {
  const child = mounts.findLast(({ target }) => posix.dirname(target) === folder);
  return toHostPath(folder, mounts) ?? (child && dirname(child.source));
}

function addBuildSteps(
  image: Image,
  script: string,
  name: string,
  hasSeveralOutputs: boolean,
  readFile: ReadFile,
): void {
  const mountsProject = /--mount=(?!\S*type=(?:cache|secret|ssh|tmpfs))/.test(script);
  let workdir = image.workdir;
  for (const part of script.split(/&&|;/)) {
    const step = part.replace(/^(?:\s*(?:--\S+|\w+=\S*))*/, '').trim();
    if (step.startsWith('cd ')) workdir = posix.resolve(workdir, splitShellWords(step)[1] ?? '');
    if (step.startsWith('mkdir '))
      image.folders.push(
        ...splitShellWords(step)
          .slice(1)
          .map((word) => posix.resolve(image.workdir, word)),
      );
    const folder = findHostFolder(workdir, image.mounts);
    const isInProject = mountsProject || (folder !== undefined && readFile.list?.(folder));
    if (image.hasDownloads && !isInProject) continue;
    const addStep = (command: string) => image.buildSteps.push({ command, folder, isLibrary: false });
    const output = step.startsWith('go build') && [...step.matchAll(goBuildOutput)][0]?.[1];
    if (output) {
      const packages = splitShellWords(step.replace(/\s-o[ =]\S+/, '')).filter((word) =>
        /^[\w./*]*[./][\w./*-]*$/.test(replaceTokens(word, './')),
      );
      // The binary often lies outside the copied sources, and several services may give it the same name.
      const program = posix.basename(output);
      const fileName = hasSeveralOutputs && program !== name ? `${name}-${program}` : name;
      const target = posix.resolve(image.workdir, output);
      const isFolder = /(?:^|\/)\.?$/.test(output) || image.folders.includes(target);
      const hostName = isFolder ? '' : fileName;
      image.mounts.push({ source: join(binaryFolder(image), hostName), target });
      addStep(['go build -o', `bin/${hostName}`, ...packages].join(' '));
    } else if (buildTool.test(step) && !/:\/\/|\bconfig\b/.test(step)) addStep(step.replace(/\s+/g, ' '));
  }
}

/** Sources that a stage copies into its root folder do not include what it installs in the system. */
function findStageSource(path: string, { mounts }: Image): string | undefined {
  const isInstalled = /^\/(?:usr|opt)(?:\/|$)/.test(path);
  return toHostPath(path, isInstalled ? mounts.filter(({ target }) => target !== '/') : mounts);
}

function addCopy(image: Image, operands: readonly string[], stage: Image | undefined, readFile: ReadFile): void {
  const destination = operands.at(-1) ?? '';
  const target = posix.resolve(image.workdir, destination);
  for (const operand of operands.slice(0, -1)) {
    const path = posix.resolve('/', operand);
    const source = stage ? findStageSource(path, stage) : resolve(image.context, `.${path}`);
    // A copied folder also brings what was built or copied into it.
    const folder = path.replace(/\/\*$/, '');
    const nested = (stage?.mounts ?? [])
      .filter((mount) => mount.target.startsWith(`${folder}/`))
      .map((mount) => ({ source: mount.source, target: posix.join(target, mount.target.slice(folder.length)) }));
    const isLibrary = source === undefined && nested.length === 0 && !/\/s?bin(?:\/|$)/.test(path);
    for (const step of stage?.buildSteps ?? [])
      image.buildSteps.push({ ...step, isLibrary: step.isLibrary || isLibrary });
    if (source === undefined) {
      image.mounts.push(...nested);
      continue;
    }
    // A build result does not exist yet, so only its name can tell whether it is a file.
    const isGoBinary =
      stage !== undefined &&
      dirname(source) === binaryFolder(image) &&
      !path.includes('*') &&
      stage.buildSteps.some(({ command }) => command.startsWith('go '));
    const isFile =
      !readFile.list?.(source) && (isGoBinary || /.\.\w+$|\*/.test(posix.basename(path)) || 'text' in readFile(source));
    const isIntoFolder = /(?:^|\/)\.?$/.test(destination) || [image.workdir, ...image.folders].includes(target);
    const copy = { source, target: isFile && isIntoFolder ? posix.join(target, posix.basename(path)) : target };
    image.mounts.push(copy, ...nested);
    image.copies.push({ ...copy, isAbsolute: destination.startsWith('/') });
    // Files such as package.json show which folder the destination stands for, unless a whole folder is copied there.
    if (isFile && isIntoFolder && !isGoBinary) image.mounts.unshift({ source: dirname(source), target });
  }
}
