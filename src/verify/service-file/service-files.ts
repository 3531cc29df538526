import type { FileProblem } from '../../common/model/diagnostic.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { ReadFile } from '../../common/yaml/read-file.ts';
import type { Located, Reader } from '../../common/yaml/reader.ts';
import { filesAt, plainPath } from '../../servers/postgres/migrations/files.ts';
import { serviceLimits } from './limits.ts';
import type { SetupFile, SetupStep } from './service.ts';
import { fileProblems, otherFileProblems, skipAdvice } from './texts.ts';

/** The loader's access to files and the environment. Paths are absolute or relative to the service's folder. */
export interface LoaderHost {
  readonly readFile: ReadFile;
  readBytes(name: string): { readonly bytes: Uint8Array } | { readonly problem: FileProblem };
  absolutePath(name: string): string;
  /** Whether the user has this environment variable. */
  hasVariable(name: string): boolean;
  /** Returns the user's environment variable, which an env file may refer to. */
  getVariable?(name: string): string | undefined;
}

/** Reads the files that a service names, and reports those that it cannot use. */
export class ServiceFiles {
  readonly #host: LoaderHost;
  readonly #reader: Reader;
  readonly #sources = new Set<string>();
  #totalChars = 0;

  constructor(host: LoaderHost, reader: Reader) {
    this.#host = host;
    this.#reader = reader;
  }

  /** The absolute paths of the service's source files. */
  get sources(): string[] {
    return [...new Set([...this.#sources].map((name) => this.#host.absolutePath(name)))];
  }

  reject({ value, span }: Located<string>, why: FileProblem | LocalText): undefined {
    const override = typeof why === 'string' ? fileProblems[why] : undefined;
    return this.#reader.report('unusable-file', span, { file: value, why: override ?? why });
  }

  /** Reads a text file. `ifMissing` overrides the error message for a missing file. */
  text(path: Located<string>, ifMissing?: LocalText): string | undefined {
    return this.#read(path, (name) => this.#host.readFile(name), ifMissing)?.text;
  }

  /** Reads the file that a path with templates stands for. An error shows the path as it is written. */
  textAt(name: string, path: Located<string>): string | undefined {
    this.#sources.add(name);
    return this.#read(path, () => this.#host.readFile(name))?.text;
  }

  /** Returns the absolute path of a file or a folder, which may start with `~/`. */
  existingPath(path: Located<string>): string | undefined {
    const name = path.value.replace(/^~(?=\/)/, () => this.#host.getVariable?.('HOME') ?? '~');
    const file = this.#host.readBytes(name);
    const isMissing = 'problem' in file && file.problem === 'missing';
    return isMissing ? this.reject(path, otherFileProblems.notCreated) : this.#host.absolutePath(name);
  }

  bytes(path: Located<string>): Uint8Array | undefined {
    return this.#read(path, (name) => this.#host.readBytes(name))?.bytes;
  }

  #read<File extends { readonly text: string } | { readonly bytes: Uint8Array }>(
    path: Located<string>,
    read: (name: string) => File | { readonly problem: FileProblem },
    ifMissing?: LocalText,
  ): File | undefined {
    // The error was already reported for the file that exceeded the limit.
    if (this.#totalChars > serviceLimits.filesChars) return undefined;
    const file = read(path.value);
    if ('problem' in file) return this.reject(path, file.problem === 'missing' && ifMissing ? ifMissing : file.problem);
    this.#sources.add(path.value);
    this.#totalChars += 'text' in file ? file.text.length : file.bytes.length;
    return this.#totalChars > serviceLimits.filesChars ? this.reject(path, otherFileProblems.tooMuch) : file;
  }

  /** Reads an SQL file or a migrations folder. `listedPaths` contains all paths in the setup. */
  sql(path: Located<string>, listedPaths: readonly string[]): SetupStep | undefined {
    const { value, span } = path;
    const plan = filesAt(value, this.#host.readFile);
    if ('problem' in plan) return this.reject({ value: plan.file, span }, plan.problem);
    for (const { file, why, tool } of plan.skipped) {
      const isListed = listedPaths.some((listedFile) => plainPath(listedFile) === plainPath(file));
      if (!isListed) this.#reader.report('skipped-migration', span, { file, why, advice: skipAdvice(tool)[why] });
    }
    if (plan.applied.length === 0) return this.reject(path, 'no-migrations');
    // Down migrations do not run, but list them as sources so that a report cannot overwrite them.
    const listing = this.#host.readFile.list?.(value);
    for (const name of listing && 'names' in listing ? listing.names.toSorted() : [])
      this.#sources.add(`${value}/${name}`);
    const files: SetupFile[] = [];
    for (const { name, hasTool, toSql } of plan.applied) {
      const text = this.text({ value: name, span }, /\.sql$/i.test(name) ? undefined : otherFileProblems.notSql);
      if (text === undefined) return undefined;
      if (text.startsWith('#!')) return this.reject({ value: name, span }, otherFileProblems.program);
      const sql = toSql(text);
      if (typeof sql !== 'string') return this.reject({ value: sql.file, span }, sql.problem);
      const session = files.at(-1)?.session ? 'same' : 'new';
      files.push({ path: this.#host.absolutePath(name), text: sql, ...(hasTool && { session }) });
    }
    return { kind: 'sql', files };
  }

  requireFolder(path: Located<string>): void {
    if (!this.#host.readFile.list?.(path.value)) this.reject(path, otherFileProblems.noFolder);
  }
}
