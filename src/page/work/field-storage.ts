// Browser storage with one key per field. It has no transactions, so two tabs that rewrote one key would lose updates.

import { isReadable, replaceValue } from './unreadable-values.ts';

export type BrowserStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

export const probeKey = 'inbox-sim:probe';
const probeChars = 200;

export type StorageProblem = 'blocked' | 'full';

/** Reads and writes JSON values. A value that the browser rejects stays in memory, and the next write retries it. */
export class FieldStorage {
  private readonly storage: () => BrowserStorage;
  private readonly isValid: (key: string, value: unknown) => boolean;
  private readonly unsaved = new Map<string, string>();

  /** `storage` is a function because accessing `localStorage` throws if the browser blocks storage. */
  constructor(storage: () => BrowserStorage, isValid: (key: string, value: unknown) => boolean) {
    this.storage = storage;
    this.isValid = isValid;
  }

  get isSaved(): boolean {
    return this.unsaved.size === 0;
  }

  isUnsaved(key: string): boolean {
    return this.unsaved.has(key);
  }

  isUnreadable(key: string): boolean {
    return !isReadable(attempt(() => this.storage().getItem(key)) ?? null, (value) => this.isValid(key, value));
  }

  /** Returns null for a missing value, and undefined for a corrupted one. */
  read(key: string): unknown {
    return attempt(() => JSON.parse(this.unsaved.get(key) ?? this.storage().getItem(key) ?? 'null'));
  }

  /** Returns the values of the keys that start with `prefix`, by the rest of the key, in alphabetical order. */
  readAll(prefix: string): Map<string, unknown> {
    return new Map(this.listKeys(prefix).map((key) => [key.slice(prefix.length), this.read(key)]));
  }

  write(key: string, value: unknown): void {
    this.unsaved.set(key, JSON.stringify(value));
    this.retry();
  }

  /** For a value that is not the student's work: if the browser rejects it, it is dropped. */
  tryWrite(key: string, value: unknown): void {
    attempt(() => this.storage().setItem(key, JSON.stringify(value)));
  }

  /** Stores the values that the browser rejected earlier, if it now accepts them. */
  retry(): void {
    for (const [unsavedKey, text] of this.unsaved) {
      attempt(() => {
        replaceValue(this.storage(), unsavedKey, text, (value) => this.isValid(unsavedKey, value));
        this.unsaved.delete(unsavedKey);
      });
    }
  }

  remove(key: string): void {
    this.unsaved.delete(key);
    attempt(() => this.storage().removeItem(key));
  }

  listKeys(prefix: string): string[] {
    const storedKeys = attempt(() => {
      const storage = this.storage();
      return Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
    });
    const keys = new Set([...(storedKeys ?? []), ...this.unsaved.keys()]);
    return [...keys].filter((key) => key.startsWith(prefix)).sort();
  }

  findProblem(): StorageProblem | null {
    try {
      this.storage().setItem(probeKey, ' '.repeat(probeChars));
      this.storage().removeItem(probeKey);
      return null;
    } catch (error) {
      // Some browsers block the storage by giving it a quota of zero.
      const isFull = (error as Error).name === 'QuotaExceededError' && this.storage().length > 0;
      return isFull ? 'full' : 'blocked';
    }
  }
}

function attempt<Result>(use: () => Result): Result | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}
