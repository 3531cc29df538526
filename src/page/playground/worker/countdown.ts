/** A timeout that counts ticks instead of reading a clock, so a throttled or sleeping tab cannot make it fire early. */
export class Countdown {
  #secondsLeft = 0;
  #timer: number | undefined;

  constructor(
    readonly seconds: number,
    readonly onTimeout: () => void,
  ) {}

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
