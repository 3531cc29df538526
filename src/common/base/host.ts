/** Real time and memory use, as opposed to a scenario's virtual clock. `platform.host` implements it. */
export interface Host {
  /** A monotonic clock with an arbitrary origin. */
  milliseconds(): number;
  /** CPU time of this process, summed over its threads. */
  cpuMilliseconds(): number;
  /** Sets a timer and returns a function that cancels it. The timer does not keep the process alive. */
  setTimer(milliseconds: number, callback: () => void): () => void;
  /** Resident memory of the whole process. */
  residentBytes(): number;
  /** Collects garbage, and waits until the operating system has got that memory back. It takes a fraction of a second. */
  releaseMemory?(): Promise<void>;
  /** Yields to the event loop once, so that it can handle signals, key presses and timers. */
  nextTurn(): Promise<void>;
}
