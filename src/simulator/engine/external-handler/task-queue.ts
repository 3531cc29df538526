import { platform } from '#platform';

export type Task = () => Promise<void>;

interface PostponedTask {
  readonly task: Task;
  readonly isReady: () => boolean;
  remainingMilliseconds: number;
}

/** Queues a program's requests until the engine gives the program its turn. */
export class TaskQueue {
  readonly #tasks: Task[] = [];
  readonly #postponed: PostponedTask[] = [];
  #wake = () => {};

  push(task: Task): void {
    this.#tasks.push(task);
    this.#wake();
  }

  pushFirst(task: Task): void {
    this.#tasks.unshift(task);
    this.#wake();
  }

  /**
   * Defers a task until `isReady` returns true, or until the engine has read the queue for `milliseconds` of real time.
   */
  postpone(task: Task, isReady: () => boolean, milliseconds: number): void {
    this.#postponed.push({ task, isReady, remainingMilliseconds: milliseconds });
  }

  /**
   * Takes the next task. Returns undefined if none arrives within `milliseconds` of real time; null means no timeout.
   */
  async next(milliseconds: number | null): Promise<Task | undefined> {
    const readyIndex = this.#postponed.findIndex((task) => task.remainingMilliseconds <= 0 || task.isReady());
    if (readyIndex >= 0) return this.#postponed.splice(readyIndex, 1)[0]?.task;
    const start = platform.host.milliseconds();
    const limit = Math.min(milliseconds ?? Infinity, ...this.#postponed.map((task) => task.remainingMilliseconds));
    if (this.#tasks.length === 0) await this.#waitForTask(limit);
    // An answer printed just before a statement may still be in the pipe, and it must come first.
    await platform.host.nextTurn();
    const elapsedMilliseconds = platform.host.milliseconds() - start;
    for (const task of this.#postponed) task.remainingMilliseconds -= elapsedMilliseconds;
    const wasFullTimeout = limit === milliseconds;
    if (this.#tasks.length > 0 || wasFullTimeout) return this.#tasks.shift();
    return this.next(milliseconds === null ? null : Math.max(0, milliseconds - elapsedMilliseconds));
  }

  async #waitForTask(milliseconds: number): Promise<void> {
    let cancelTimer = () => {};
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
      if (milliseconds !== Infinity) cancelTimer = platform.host.setTimer(milliseconds, resolve);
    });
    cancelTimer();
  }
}
