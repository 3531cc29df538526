import { platform } from '#platform';

/** Holds what a program asks for until the engine gives the program its turn. */
export class TaskQueue<Task> {
  readonly #tasks: Task[] = [];
  #wake = () => {};

  push(task: Task): void {
    this.#tasks.push(task);
    this.#wake();
  }

  pushFirst(task: Task): void {
    this.#tasks.unshift(task);
    this.#wake();
  }

  /** Returns undefined if no task comes within `milliseconds` of real time. Null waits without a limit. */
  async next(milliseconds: number | null): Promise<Task | undefined> {
    if (this.#tasks.length === 0) {
      let cancelTimer = () => {};
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        if (milliseconds !== null) cancelTimer = platform.host.setTimer(milliseconds, resolve);
      });
      cancelTimer();
    }
    // An answer printed just before a statement may still be in the pipe, and it must come first.
    await platform.host.nextTurn();
    return this.#tasks.shift();
  }
}
