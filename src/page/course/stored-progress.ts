import { type CourseProgress, isObject, toProgress } from '../../simulator/course/progress.js';

export interface PageProgress extends CourseProgress {
  /** The keys of the questions that the reader got right. With them, the contents need no right answers. */
  readonly right: readonly string[];
  /** The name in the last file of results. */
  readonly name: string;
  /** The challenges whose solution the reader has opened. */
  readonly solutions?: readonly string[];
}

type Store = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** The reader's progress in one course. All tabs share it, so each change reads it again. */
export class StoredProgress {
  private readonly key: string;

  /** `storage` is a function, because a browser that forbids storage throws at the mere mention of it. */
  constructor(
    course: string,
    private readonly storage: () => Store = () => localStorage,
  ) {
    this.key = `inbox-sim:progress:${course}`;
  }

  /** Empty if the storage is forbidden or damaged. */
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

  change(change: (progress: PageProgress) => PageProgress): void {
    const text = JSON.stringify(change(this.read()));
    this.attempt((storage) => storage.setItem(this.key, text));
  }

  clear(): void {
    this.attempt((storage) => storage.removeItem(this.key));
  }

  /** False if the storage is forbidden or full. */
  canStore(): boolean {
    const probe = `${this.key}:probe`;
    const isStored = this.attempt((storage) => {
      storage.setItem(probe, ' '.repeat(200));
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
