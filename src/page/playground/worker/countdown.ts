/** A timeout that counts ticks instead of reading a clock, so a throttled or sleeping tab cannot make it fire early. */
export class Countdown {
  readonly seconds: number;
  readonly onTimeout: () => void;
  #secondsLeft = 0;
  #timer: number | undefined;

  constructor(seconds: number, onTimeout: () => void) {
    this.seconds = seconds;
    this.onTimeout = onTimeout;
  }

  restart(): void {
    this.#secondsLeft = this.seconds;
    this.#timer ??= self.setInterval(() => {
      if (--this.#secondsLeft > 0) return;
      this.stop();
      this.onTimeout();
    }, 1000);
  }

  stop(): void {
    self.clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
