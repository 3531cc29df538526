// Reads the shell and the env files for a draft. Their values leave this module only as tokens.

import { basename, dirname } from 'node:path';
import { type EnvFileScope, parseEnvFile, type Variables } from '../env-file.ts';
import { escapeTemplate } from '../template.ts';
import { type DraftHost, readText } from './host.ts';
import { replaceTokens } from './private-values.ts';
import { draftTexts } from './texts.ts';

interface ReadEnvFile {
  /** Its key in `env-files`. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

/** A fresh clone often has only a sample of the env file. */
const sampleEndings = ['.example', '.sample', '.template', '.dist'];

export class VariableSources {
  readonly #host: DraftHost;
  readonly #files: ReadEnvFile[] = [];

  constructor(host: DraftHost) {
    this.#host = host;
  }

  readonly #readShell = (name: string) => (Object.hasOwn(this.#host.shell, name) ? this.#host.shell[name] : undefined);

  fromShell(name: string): string | undefined {
    const value = this.#readShell(name);
    return value === undefined ? undefined : this.#host.values.conceal(value, `\${env.${name}}`);
  }

  readEnvFile(wantedPath: string, isRequired: boolean, scope: EnvFileScope): Variables {
    const host = this.#host;
    const candidates = [wantedPath, ...sampleEndings.map((ending) => wantedPath + ending)];
    const path = candidates.find((candidate) => readText(candidate, host) !== undefined);
    if (path === undefined && isRequired) host.mark(draftTexts.missingFile(host.relativePath(wantedPath)));
    if (path === undefined) return new Map();
    if (path !== wantedPath) host.mark(draftTexts.sampleFile(host.relativePath(path)));
    const text = readText(path, host) ?? '';
    const outer = (name: string) => {
      const value = scope.outer(name);
      return value && host.values.reveal(value);
    };
    const earlier = new Map([...scope.earlier].map(([name, value]) => [name, host.values.reveal(value)]));
    const file = parseEnvFile(text, { ...scope, outer, earlier });
    if ('invalidLine' in file) {
      host.mark(draftTexts.invalidEnvFile(host.relativePath(path), file.invalidLine));
      return new Map();
    }
    // The name of the unset variable is not shown: it may be the part of a password after a `$`.
    if (file.incomplete.length > 0)
      host.mark(draftTexts.incomplete(host.relativePath(path), file.incomplete.join(', ')));
    const prefix = `env-files.${this.#register(path, text)}`;
    return new Map(
      [...file.variables].map(([name, value]) => [name, host.values.conceal(value, `\${${prefix}.${name}}`)]),
    );
  }

  #register(path: string, text: string): string {
    const known = this.#files.find((file) => file.path === path);
    if (known) return known.name;
    const shown = replaceTokens(this.#host.relativePath(path), '');
    const toKey = (segment: string) =>
      segment
        .match(/[A-Za-z\d]+/g)
        ?.filter((word) => word !== 'env')
        .join('-')
        .slice(0, 60);
    const stem = toKey(basename(shown)) || toKey(basename(dirname(shown))) || 'main';
    const name = this.#files.some((file) => file.name === stem) ? `${stem}_${this.#files.length + 1}` : stem;
    this.#files.push({ name, path, text });
    return name;
  }

  /** Returns the `env-files` that the text of a draft needs, and marks its references. */
  listEnvFiles(draft: string): Record<string, string> {
    const { values, mark, relativePath } = this.#host;
    const used = [...new Set(values.find(draft))];
    const namesWith = (prefix: string) =>
      used.flatMap(({ template }) =>
        template.startsWith(`\${${prefix}.`) ? template.slice(prefix.length + 3, -1) : [],
      );
    const allValues = this.#readAsVerify(this.#files);
    let files = this.#files;
    for (const file of this.#files.toReversed()) {
      const others = files.filter((other) => other !== file);
      const without = this.#readAsVerify(others);
      const needed = [...used, ...others.flatMap(({ path }) => values.find(path))];
      const isUnused = namesWith(`env-files.${file.name}`).length === 0;
      if (isUnused && needed.every(({ template }) => without.get(template) === allValues.get(template))) files = others;
    }
    const sources = [
      ...files.map(({ name, path }) => ({ path: relativePath(path), names: namesWith(`env-files.${name}`) })),
      { path: null, names: namesWith('env') },
    ].filter(({ names }) => names.length > 0);
    if (sources.length > 0) mark(draftTexts.references(sources));
    const changed = used.filter(
      ({ template, value }) => template.startsWith('${env-files.') && allValues.get(template) !== value,
    );
    if (changed.length > 0)
      mark(draftTexts.otherValues([...new Set(changed.map(({ template }) => template))].join(', ')));
    return Object.fromEntries(files.map(({ name, path }) => [name, escapeTemplate(relativePath(path))]));
  }

  /** `verify` does not know the compose file, which can change what a line of an env file means. */
  #readAsVerify(files: readonly ReadEnvFile[]): Variables {
    const earlier = new Map<string, string>();
    const byTemplate = new Map<string, string>();
    for (const file of files) {
      const parsed = parseEnvFile(file.text, { outer: this.#readShell, earlier });
      for (const [name, value] of 'variables' in parsed ? parsed.variables : []) {
        earlier.set(name, value);
        byTemplate.set(`\${env-files.${file.name}.${name}}`, value);
      }
    }
    return byTemplate;
  }
}
