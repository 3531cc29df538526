// Combines the files of a Compose project, as `docker compose config` does. All host paths in the result are absolute.

import { basename, dirname, join, posix } from 'node:path';
import { interpolate, type Variables } from '../env-file.ts';
import {
  type ComposeDocument,
  isMapping,
  type Mapping,
  mapTexts,
  mapValues,
  merge,
  parseCompose,
  pathsBelow,
  toList,
  toLongSyntax,
  toMapping,
  toText,
} from './compose-yaml.ts';
import { type DraftHost, readText } from './host.ts';
import { isPrivate } from './private-values.ts';
import { draftTexts } from './texts.ts';
import type { VariableSources } from './variables.ts';

type Lookup = (name: string) => string | undefined;

/** What the relative paths and the variables of a file refer to. */
interface Scope {
  readonly folder: string;
  readonly lookup: Lookup;
}

const overrideNames = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

export class ComposeProject {
  readonly #path: string;
  readonly #host: DraftHost;
  readonly #sources: VariableSources;
  readonly #unset = new Set<string>();
  /** The token for `$PWD`. */
  readonly #workingFolder: string;

  constructor(path: string, host: DraftHost, sources: VariableSources) {
    this.#path = path;
    this.#host = host;
    this.#sources = sources;
    this.#workingFolder = host.values.conceal(
      dirname(path),
      `\${folder}/${host.relativePath(dirname(path))}`.replace(/\/\.$/, ''),
    );
  }

  /**
   * Returns `services`, `secrets` and `configs` in their long syntax, the revealed name, and the active profiles.
   * @throws ComposeError
   */
  read(): { readonly model: Mapping; readonly name: string; readonly profiles: readonly string[] } {
    const host = this.#host;
    const folder = dirname(this.#path);
    const hasDefaultName = /^(?:docker-)?compose\.ya?ml$/.test(basename(this.#path));
    const override = overrideNames.map((name) => join(folder, name)).find((path) => readText(path, host) !== undefined);
    const paths = hasDefaultName && override ? [this.#path, override] : [this.#path];
    const variables = this.#addEnvFiles(
      (name) => (name === 'PWD' ? this.#workingFolder : this.#sources.fromShell(name)),
      folder,
    );
    const declaredName = paths.map((path) => toText(parseCompose(path, host).root.name)).findLast(Boolean) ?? '';
    const rawName = this.#interpolate(declaredName, variables) || basename(folder);
    const projectName = isPrivate(rawName) ? rawName : rawName.toLowerCase().replace(/^[^a-z\d]+|[^\w-]/g, '');
    const lookup: Lookup = (name) => variables(name) ?? (name === 'COMPOSE_PROJECT_NAME' ? projectName : undefined);
    const model = this.#load(paths, { folder, lookup }, []);
    for (const name of ['COMPOSE_FILE', 'COMPOSE_ENV_FILES']) if (lookup(name)) host.mark(draftTexts.otherFiles(name));
    if (this.#unset.size > 0) host.mark(draftTexts.unset([...this.#unset].join(', ')));
    return {
      model,
      name: host.values.reveal(projectName),
      profiles: host.values.reveal(lookup('COMPOSE_PROFILES') ?? '').split(/\s*,\s*/),
    };
  }

  /** Without `paths`, reads the folder's `.env`. */
  #addEnvFiles(outer: Lookup, folder: string, paths: readonly string[] = []): Lookup {
    const files =
      paths.length > 0 ? paths.map((path) => ({ path })) : [{ path: join(folder, '.env'), required: 'false' }];
    const variables = this.#readEnvFiles(files, outer);
    return (name) => outer(name) ?? variables.get(name);
  }

  #readEnvFiles(files: readonly Mapping[], outer: Lookup): Variables {
    const earlier = new Map<string, string>();
    for (const { path, required, format } of files) {
      const scope = { outer, earlier, isRaw: format === 'raw' };
      for (const [name, value] of this.#sources.readEnvFile(toText(path), required !== 'false', scope))
        earlier.set(name, value);
    }
    return earlier;
  }

  #interpolate(text: string, lookup: Lookup): string {
    return interpolate(text, (name, isRequired) => {
      const value = lookup(name);
      if (value === undefined && isRequired) this.#unset.add(name);
      return value && this.#host.values.reveal(value) === '' ? '' : value;
    });
  }

  #parse(path: string, { lookup }: Scope): ComposeDocument {
    const { root, replaced } = parseCompose(path, this.#host);
    return { root: toMapping(mapTexts(root, (text) => this.#interpolate(text, lookup))), replaced };
  }

  #resolve(folder: string, path: unknown): string {
    const expanded = toText(path)
      .replace(this.#workingFolder, () => dirname(this.#path))
      .replace(/^~(?=\/|$)/, () => this.#sources.fromShell('HOME') ?? '~');
    return this.#host.values.resolvePath(folder, expanded);
  }

  #load(paths: readonly string[], scope: Scope, parents: readonly string[]): Mapping {
    const withFile = (item: unknown) => {
      const { file } = toMapping(item);
      return file ? { file: this.#resolve(scope.folder, file) } : {};
    };
    let model: Mapping = {};
    for (const path of paths) {
      const id = this.#host.values.revealPath(path);
      if (parents.includes(id)) continue;
      const document = this.#parse(path, scope);
      const { include, services, secrets, configs } = document.root;
      for (const item of toList(include))
        model = merge(model, this.#include(toLongSyntax(item, 'path'), scope, [...parents, id]));
      const own = {
        services: mapValues(services, (_, name) => this.#extend(document, name, scope, [])),
        secrets: mapValues(secrets, withFile),
        configs: mapValues(configs, withFile),
      };
      model = merge(model, own, document.replaced);
    }
    return { ...model, services: mapValues(model.services, (service) => this.#complete(toMapping(service), scope)) };
  }

  #include(item: Mapping, parent: Scope, parents: readonly string[]): Mapping {
    const resolveAll = (paths: unknown) => toList(paths).map((path) => this.#resolve(parent.folder, path));
    const paths = resolveAll(item.path);
    const [folder = this.#host.values.resolvePath(paths[0] ?? this.#path, '..')] = resolveAll(item.project_directory);
    return this.#load(
      paths,
      { folder, lookup: this.#addEnvFiles(parent.lookup, folder, resolveAll(item.env_file)) },
      parents,
    );
  }

  #extend(document: ComposeDocument, name: string, scope: Scope, visited: readonly string[]): Mapping {
    const { values, mark } = this.#host;
    const key = values.reveal(name);
    const definition = toMapping(document.root.services)[key];
    const id = JSON.stringify([values.revealPath(scope.folder), key, definition]);
    if (definition === undefined || visited.includes(id)) {
      mark(draftTexts.missingBase(name));
      return {};
    }
    const own = this.#normalize(toMapping(definition), scope);
    const { file, service } = toLongSyntax(own.extends, 'service');
    if (!service) return own;
    const path = file ? this.#resolve(scope.folder, file) : undefined;
    const baseScope = path ? { ...scope, folder: values.resolvePath(path, '..') } : scope;
    const base = this.#extend(path ? this.#parse(path, scope) : document, toText(service), baseScope, [...visited, id]);
    return merge(base, own, pathsBelow(pathsBelow(document.replaced, 'services'), key));
  }

  /** Gives each key a single syntax, so that definitions can be merged. */
  #normalize(service: Mapping, { folder, lookup }: Scope): Mapping {
    const byName = (value: unknown) =>
      isMapping(value)
        ? value
        : Object.fromEntries(toList(value).map((name) => [this.#host.values.reveal(toText(name)), {}]));
    const byTarget = (items: unknown, parent: string) =>
      Object.fromEntries(
        toList(items).map((item) => {
          const { source, target = source } = toLongSyntax(item, 'source');
          return [posix.resolve(parent, toText(target)), source];
        }),
      );
    const build = toLongSyntax(service.build, 'context');
    const isRemote = /:\/\/|^git@/.test(this.#host.values.reveal(toText(build.context)));
    const context = build.context ? { context: isRemote ? null : this.#resolve(folder, build.context) } : {};
    return {
      ...service,
      ...(service.build ? { build: { ...build, ...context, args: toVariables(build.args, lookup) } } : {}),
      environment: toVariables(service.environment, lookup),
      env_file: toList(service.env_file)
        .map((item) => toLongSyntax(item, 'path'))
        .map((item) => ({ ...item, path: this.#resolve(folder, item.path) })),
      volumes: Object.fromEntries(toList(service.volumes).map((item) => this.#readVolume(item, folder))),
      secrets: byTarget(service.secrets, '/run/secrets'),
      configs: byTarget(service.configs, '/'),
      depends_on: byName(service.depends_on),
      networks: byName(service.networks),
    };
  }

  /** Returns the container path, and the host path of a bind mount. */
  #readVolume(item: unknown, folder: string): [target: string, source: string | null] {
    const { values, mark } = this.#host;
    const parts = isMapping(item)
      ? [item.source, item.target].map(toText)
      : toText(item).split(/(?<!^[A-Za-z](?=:\\)):/);
    const [source = '', target] = parts;
    if (target === undefined && isPrivate(source)) mark(draftTexts.privateVolume(source));
    const isBind = toMapping(item).type === 'bind' || /^[.~]|[/\\]/.test(values.reveal(source));
    return [posix.resolve('/', target ?? source), isBind && target ? this.#resolve(folder, source) : null];
  }

  /** Reads the env files and sets the defaults, which must wait until all definitions are merged. */
  #complete(service: Mapping, { folder, lookup }: Scope): Mapping {
    const own = toMapping(service.environment);
    const outer = (name: string) => lookup(name) ?? (typeof own[name] === 'string' ? own[name] : undefined);
    const fromFiles = this.#readEnvFiles(toList(service.env_file).map(toMapping), outer);
    return {
      ...service,
      ...(isMapping(service.build) && { build: { context: folder, ...service.build } }),
      env_file: [],
      fileVariables: { ...toMapping(service.fileVariables), ...Object.fromEntries(fromFiles) },
    };
  }
}

/** Reads a mapping, or a list of `NAME=value`. A name without a value is looked up, and is null if it is unset. */
function toVariables(value: unknown, lookup: Lookup): Mapping {
  const pairs = isMapping(value)
    ? value
    : Object.fromEntries(toList(value).map((item) => toText(item).split(/=(.*)/s)));
  // A private name is kept, so that the draft reports it.
  return mapValues(pairs, (text, name) => text ?? lookup(name) ?? (isPrivate(name) ? '' : null));
}
