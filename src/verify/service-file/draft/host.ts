import type { LocalText } from '../../../common/model/text.ts';
import type { ReadFile } from '../../../common/yaml/read-file.ts';
import { findPrivateRoot, PrivateValues } from './private-values.ts';

export interface DraftFiles {
  /** Takes absolute paths. */
  readonly readFile: ReadFile;
  readonly shell: Readonly<Record<string, string | undefined>>;
  /** Formats an absolute path for the draft, relative to its folder. */
  relativePath(path: string): string;
}

/** Its paths and texts may contain the tokens of `values`. */
export interface DraftHost extends DraftFiles {
  readonly values: PrivateValues;
  /** Adds an item to the draft's `todo` list. */
  mark(text: LocalText): void;
}

export function createDraftHost(files: DraftFiles, mark: DraftHost['mark']): DraftHost {
  const values = new PrivateValues();
  const read: ReadFile = (path) => files.readFile(values.revealPath(path));
  const list = (path: string) => files.readFile.list?.(values.revealPath(path)) ?? null;
  const relativePath = (path: string) => findPrivateRoot(path) ?? files.relativePath(path);
  return { shell: files.shell, readFile: Object.assign(read, { list }), relativePath, values, mark };
}

/** For a subtest whose `todo` items the draft does not need. */
export const withoutMarks = (host: DraftHost): DraftHost => ({ ...host, mark: () => {} });

export function readText(path: string, host: DraftHost): string | undefined {
  const file = host.readFile(path);
  return 'text' in file ? file.text : undefined;
}
