// Reads a compose file as the Compose specification describes it. All host paths in the result are absolute.

import { basename, dirname, resolve } from 'node:path';
import { parseDocument, visit } from 'yaml';
import type { LocalText } from '../../../common/model/text.js';
import type { ReadFile } from '../../../common/yaml/read-file.js';
import { type Image, type Mount, readDockerfile } from './dockerfile.js';
import { draftTexts } from './texts.js';
import { conceal, interpolate, parseEnvFile, splitWords, type VariableLookup, type Variables } from './variables.js';

export interface DraftHost {
  /** Takes absolute paths. */
  readonly readFile: ReadFile;
  readonly shell: Readonly<Record<string, string | undefined>>;
  /** Formats an absolute path for the draft, relative to its folder. */
  relativePath(path: string): string;
  /** Adds an item to the draft's `todo` list. */
  mark(text: LocalText): void;
}

export interface Container {
  readonly name: string;
  /** The names under which other containers reach it. */
  readonly hosts: readonly string[];
  /** The image name without its tag. For a container with `build`, the base image. */
  readonly image: string;
  readonly build: Image | null;
  readonly env: Variables;
  /** The entrypoint followed by the command. */
  readonly words: readonly string[];
  readonly workdir: string;
  readonly mounts: readonly Mount[];
  readonly ports: readonly string[];
  readonly publishedPorts: readonly string[];
  /** The condition for each container in `depends_on`. */
  readonly dependsOn: Variables;
  readonly hasProfile: boolean;
}

/** The compose file cannot be used at all. */
export class ComposeError extends Error {
  readonly text: LocalText;

  constructor(text: LocalText) {
    super(text.en);
    this.text = text;
  }
}

type Mapping = Readonly<Record<string, unknown>>;
/** One definition of a service. `extends` and an override file add more of them. */
type Layer = { readonly keys: Mapping; readonly folder: string };

const isMapping = (value: unknown): value is Mapping =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const toMapping = (value: unknown): Mapping => (isMapping(value) ? value : {});
const toList = (value: unknown): unknown[] => [value ?? []].flat();
/** Expands the short syntax of a key, in which a string stands for `{key: string}`. */
const toLongSyntax = (value: unknown, key: string): Mapping => (isMapping(value) ? value : { [key]: value });

export function readText(path: string, host: DraftHost): string | undefined {
  const file = host.readFile(path);
  return 'text' in file ? file.text : undefined;
}

export class ComposeReader {
  readonly #host: DraftHost;
  readonly #path: string;
  readonly #unset = new Set<string>();
  #dotEnv: Variables = new Map();

  constructor(path: string, host: DraftHost) {
    this.#path = path;
    this.#host = host;
  }

  /** @throws ComposeError */
  read(): Container[] {
    this.#dotEnv = this.#readEnvFile(resolve(this.#path, '../.env'), false);
    const override = this.#path.replace(/(?<=[/\\](?:docker-)?compose)(?=\.ya?ml$)/, '.override');
    const hasOverride = override !== this.#path && readText(override, this.#host) !== undefined;
    const files = [...this.#withIncludes(this.#path, []), ...(hasOverride ? [override] : [])];
    const names = new Set(files.flatMap((file) => Object.keys(toMapping(this.#parse(file).services))));
    if (names.size === 0) throw new ComposeError(draftTexts.notCompose(basename(this.#path)));
    const containers = [...names].map((name) => {
      const layers = files.flatMap((file) => this.#findLayers(file, name, []));
      return this.#readContainer(name, layers);
    });
    if (this.#unset.size > 0) this.#host.mark(draftTexts.unset([...this.#unset].join(', ')));
    return containers;
  }

  #parse(path: string): Mapping {
    const text = readText(path, this.#host);
    if (text === undefined) this.#host.mark(draftTexts.missingFile(this.#host.relativePath(path)));
    const document = parseDocument(text ?? '', { merge: true, logLevel: 'silent' });
    // Keep `1.10` and `0900` as they are written.
    visit(document, {
      Scalar: (_, node) => {
        if (['number', 'boolean'].includes(typeof node.value)) node.value = node.source;
      },
    });
    // The parser's message quotes the source, which may contain a secret.
    const [error] = document.errors;
    if (error) throw new ComposeError(draftTexts.invalidYaml(basename(path), error.linePos?.[0].line ?? 1));
    try {
      return toMapping(document.toJS({ maxAliasCount: 10_000 }));
    } catch {
      throw new ComposeError(draftTexts.invalidAlias(basename(path)));
    }
  }

  #withIncludes(path: string, parents: readonly string[]): string[] {
    if (parents.includes(path)) return [];
    const included = toList(this.#parse(path).include).flatMap((item) => toList(toLongSyntax(item, 'path').path));
    const paths = included.map((name) => resolve(path, '..', this.#text(name)));
    return [...paths.flatMap((other) => this.#withIncludes(other, [...parents, path])), path];
  }

  #findLayers(path: string, name: string, visited: readonly string[]): Layer[] {
    const keys = toMapping(this.#parse(path).services)[name];
    const id = `${path}:${name}`;
    if (!isMapping(keys) || visited.includes(id)) return [];
    const { file, service } = toLongSyntax(keys.extends, 'service');
    const basePath = file ? resolve(path, '..', this.#text(file)) : path;
    const base = service ? this.#findLayers(basePath, this.#text(service), [...visited, id]) : [];
    return [...base, { keys, folder: dirname(path) }];
  }

  readonly #lookup: VariableLookup = (name, isRequired) => {
    if (name === 'PWD') return dirname(this.#path);
    const own = Object.hasOwn(this.#host.shell, name) ? this.#host.shell[name] : undefined;
    const value = own === undefined ? this.#dotEnv.get(name) : conceal(name, own, true);
    if (value === undefined && isRequired) this.#unset.add(name);
    return value;
  };

  #text(value: unknown): string {
    return typeof value === 'string' ? interpolate(value, this.#lookup) : '';
  }

  /** A fresh clone often has only a sample of the env file. */
  #readEnvFile(path: string, isRequired: boolean, isRaw = false): Variables {
    const host = this.#host;
    const candidates = ['', '.example', '.sample', '.template', '.dist'].map((ending) => path + ending);
    const found = candidates.find((candidate) => readText(candidate, host) !== undefined);
    if (found === undefined && isRequired) host.mark(draftTexts.missingFile(host.relativePath(path)));
    if (found === undefined) return new Map();
    if (found !== path) host.mark(draftTexts.sampleFile(host.relativePath(found)));
    return parseEnvFile(readText(found, host) ?? '', this.#lookup, isRaw);
  }

  /** Reads a mapping, or a list of `NAME=value`. A name without a value takes it from the shell or from `.env`. */
  #readVariables(value: unknown): [string, string][] {
    const splitItem = (item: unknown) => this.#text(item).split(/=(.*)/s);
    const pairs = isMapping(value)
      ? Object.entries(value).map(([name, text]) => [name, text === null ? undefined : this.#text(text)])
      : toList(value).map(splitItem);
    return pairs.flatMap(([name = '', text = this.#lookup(name, false)]) =>
      text === undefined ? [] : [[name, conceal(name, text, false)] as [string, string]],
    );
  }

  #readBuild(name: string, layers: readonly Layer[]): Image | null {
    const builds = layers.flatMap(({ keys, folder }) =>
      keys.build ? [{ keys: toLongSyntax(keys.build, 'context'), folder }] : [],
    );
    const origin = builds.findLast(({ keys }) => keys.context) ?? builds[0];
    if (!origin) return null;
    const build: Mapping = Object.assign({}, ...builds.map(({ keys }) => keys));
    const location = this.#text(build.context);
    if (/:\/\/|^git@/.test(location)) return null;
    const context = resolve(origin.folder, location);
    const path = resolve(context, this.#text(build.dockerfile) || 'Dockerfile');
    const text = this.#text(build.dockerfile_inline) || readText(path, this.#host);
    if (text === undefined) this.#host.mark(draftTexts.missingFile(this.#host.relativePath(path)));
    const args = new Map(builds.flatMap(({ keys }) => this.#readVariables(keys.args)));
    return readDockerfile(text ?? '', { name, context, args, target: this.#text(build.target) }, this.#host.readFile);
  }

  #readContainer(name: string, layers: readonly Layer[]): Container {
    const last = (key: string) => layers.findLast(({ keys }) => key in keys)?.keys[key] ?? undefined;
    const all = (key: string) =>
      layers.flatMap(({ keys, folder }) => toList(keys[key]).map((item) => ({ item, folder })));
    const texts = (key: string) => all(key).map(({ item }) => this.#text(item));
    const words = (key: string) => {
      const value = last(key);
      if (Array.isArray(value)) return value.map((word) => this.#text(word));
      return value === undefined ? undefined : splitWords(this.#text(value));
    };
    const build = this.#readBuild(name, layers);
    const fileVariables = all('env_file').flatMap(({ item, folder }) => {
      const { path, required, format } = toLongSyntax(item, 'path');
      return [...this.#readEnvFile(resolve(folder, this.#text(path)), required !== 'false', format === 'raw')];
    });
    const ownVariables = layers.flatMap(({ keys }) => this.#readVariables(keys.environment));
    const volumes = all('volumes').flatMap(({ item, folder }): Mount[] => {
      const parts = isMapping(item) ? [item.source, item.target].map((part) => this.#text(part)) : [];
      const [source = '', target] = isMapping(item) ? parts : this.#text(item).split(/(?<!^[A-Za-z](?=:\\)):/);
      const isBind = toMapping(item).type === 'bind' || /^\.|[/\\]/.test(source);
      return isBind && target ? [{ source: resolve(folder, source), target: target.replace(/(?<=.)\/$/, '') }] : [];
    });
    const ports = all('ports').map(({ item }) =>
      isMapping(item)
        ? [this.#text(item.published), this.#text(item.target)]
        : this.#text(item)
            .replace(/\/\w+$/, '')
            .split(':'),
    );
    const ownPorts = [...ports.map((parts) => parts.at(-1) ?? ''), ...texts('expose'), ...(build?.ports ?? [])];
    const aliases = all('networks').flatMap(({ item }) =>
      Object.values(toMapping(item)).flatMap((network) => toList(toMapping(network).aliases)),
    );
    const dependencies = all('depends_on').flatMap(({ item }) =>
      Object.entries(isMapping(item) ? item : { [this.#text(item)]: {} }),
    );
    // An entrypoint in the compose file also discards the image's command.
    const entrypoint = words('entrypoint');
    const command = words('command') ?? (entrypoint ? [] : build?.command) ?? [];
    return {
      name,
      hosts: [name, ...[last('container_name'), last('hostname'), ...aliases].map((host) => this.#text(host))],
      image: (build?.base ?? this.#text(last('image'))).replace(/@.*|:[^/]*$/, ''),
      build,
      env: new Map([...(build?.env ?? []), ...fileVariables, ...ownVariables]),
      words: [...(entrypoint ?? build?.entrypoint ?? []), ...command],
      workdir: this.#text(last('working_dir')) || (build?.workdir ?? '/'),
      mounts: [...(build?.mounts ?? []), ...volumes],
      ports: [...new Set(ownPorts.filter((port) => /^\d+$/.test(port)))],
      publishedPorts: ports.flatMap((parts) => parts.at(-2) ?? []),
      dependsOn: new Map(dependencies.map(([other, options]) => [other, this.#text(toMapping(options).condition)])),
      hasProfile: texts('profiles').length > 0,
    };
  }
}
