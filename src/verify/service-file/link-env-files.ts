// Reads the files in `env-files`. A diagnostic never quotes their contents.

import type { LocalText } from '../../common/model/text.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import type { Located } from '../../common/yaml/reader.ts';
import { parseTemplate } from '../../common/yaml/template.ts';
import { parseEnvFile, type Variables } from './env-file.ts';
import type { ParsedService } from './grammar.ts';
import type { LoaderHost, ServiceFiles } from './service-files.ts';
import { canFill, fillTemplate } from './template.ts';

const problems = {
  path: {
    en: 'its path can use only ${env.NAME} and the variables of earlier env files, and they must be set',
    ru: 'в пути доступны только ${env.NAME} и переменные из предыдущих env-файлов, и они должны быть заданы',
  },
  invalidLine: (line: number) => ({
    en: `line ${line} is not NAME=value, or has an unclosed quote`,
    ru: `строка ${line} не имеет вида NAME=value, или в ней не закрыта кавычка`,
  }),
  noFiles: {
    en: 'there are no env files; add one, as in "env-files: {app: .env}"',
    ru: 'env-файлов нет; добавьте файл, например "env-files: {app: .env}"',
  },
  unknownFile: (names: string) => ({
    en: `write \${env-files.FILE.NAME}, where FILE is one of: ${names}`,
    ru: `напишите \${env-files.FILE.NAME}, где FILE — одно из имён: ${names}`,
  }),
  unset: (name: string, path: string, similar: string | undefined) => ({
    en: `${path} does not set ${name}; ${similar ? `did you mean ${similar}?` : 'add it there, or write a test value here'}`,
    ru: `в ${path} нет переменной ${name}; ${similar ? `возможно, имелось в виду ${similar}?` : 'добавьте её или укажите здесь тестовое значение'}`,
  }),
};

export class EnvFileLinker {
  /** `variables` is undefined if an error was reported for the file. */
  readonly #byName = new Map<string, { readonly path: string; readonly variables: Variables | undefined }>();
  readonly #files: ServiceFiles;
  readonly #host: LoaderHost;
  /** The values of the templates that were checked, by template name. */
  readonly usedValues = new Map<string, string>();

  constructor(parsed: ParsedService, files: ServiceFiles, host: LoaderHost) {
    this.#files = files;
    this.#host = host;
    for (const { name, value } of parsed['env-files'] ?? [])
      this.#byName.set(name.value, { path: value.value, variables: this.#read(value) });
  }

  /** Checks a template name such as `env-files.app.TOKEN`. */
  check(template: string): LocalText | null {
    const [, fileName = '', ...rest] = template.split('.');
    const file = this.#byName.get(fileName);
    if (this.#byName.size === 0) return problems.noFiles;
    if (!file || rest.length === 0) return problems.unknownFile([...this.#byName.keys()].join(', '));
    if (!file.variables) return null;
    const name = rest.join('.');
    const value = file.variables.get(name);
    if (value === undefined)
      return problems.unset(name, file.path, findSimilarNames(name, [...file.variables.keys()])[0]);
    this.usedValues.set(template, value);
    return null;
  }

  readonly #lookup = (template: string): string | undefined => {
    const [root, name = '', ...rest] = template.split('.');
    if (root === 'env' && rest.length === 0) return this.#host.getVariable?.(name);
    return root === 'env-files' ? this.#byName.get(name)?.variables?.get(rest.join('.')) : undefined;
  };

  #read(path: Located<string>): Variables | undefined {
    if (parseTemplate(path.value).kind === 'wrong' || !canFill(path.value, this.#lookup))
      return this.#files.reject(path, problems.path);
    const text = this.#files.textAt(fillTemplate(path.value, this.#lookup), path);
    if (text === undefined) return undefined;
    const earlier = new Map([...this.#byName.values()].flatMap(({ variables = [] }) => [...variables]));
    const file = parseEnvFile(text, { outer: (name) => this.#host.getVariable?.(name), earlier });
    return 'variables' in file ? file.variables : this.#files.reject(path, problems.invalidLine(file.invalidLine));
  }
}
