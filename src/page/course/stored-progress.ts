import { type CourseProgress, isObject, toProgress } from '../../simulator/course/progress.js';

export interface PageProgress extends CourseProgress {
  /**
   * The keys of the correctly answered questions. Stored so that the table of contents does not need the answer key.
   */
  readonly right: readonly string[];
  /** The student name used in the last results file. */
  readonly name: string;
  /** The challenges whose solution the user has opened. */
  readonly solutions?: readonly string[];
}

const probeChars = 200;

type Store = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** The user's progress in one course. All tabs share it, so it is reread before each change. */
export class StoredProgress {
  private readonly key: string;

  /** `storage` is a function because accessing `localStorage` throws if the browser blocks storage. */
  constructor(
    course: string,
    private readonly storage: () => Store = () => localStorage,
  ) {
    this.key = `inbox-sim:progress:${course}`;
  }

  /** Reads the stored progress. Returns empty progress if the storage is blocked or corrupted. */
  read(): PageProgress {
    const stored = this.attempt((storage): unknown => JSON.parse(storage.getItem(this.key) ?? '{}'));
    const { right, name, solutions }: Readonly<Record<string, unknown>> = isObject(stored) ? stored : {};
    return {
      ...toProgress(stored),
      right: Array.isArray(right) ? right.filter((key) => typeof key === 'string') : [],
      name: typeof name === 'string' ? name : '',
      ...(Array.isArray(solutions) && { solutions: solutions.filter((id) => typeof id === 'string') }),
    };
  }

  change(update: (progress: PageProgress) => PageProgress): void {
    const text = JSON.stringify(update(this.read()));
    this.attempt((storage) => storage.setItem(this.key, text));
  }

  clear(): void {
    this.attempt((storage) => storage.removeItem(this.key));
  }

  /** Whether the storage is writable, that is, neither blocked nor full. */
  canStore(): boolean {
    const probe = `${this.key}:probe`;
    const isStored = this.attempt((storage) => {
      storage.setItem(probe, ' '.repeat(probeChars));
      storage.removeItem(probe);
      return true;
    });
    return isStored === true;
  }

  private attempt<Result>(use: (storage: Store) => Result): Result | undefined {
    try {
      return use(this.storage());
    } catch {
      return undefined;
    }
  }
}
