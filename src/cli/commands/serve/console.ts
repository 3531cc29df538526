import { paintFor } from '../../../common/text/paint.js';
import type { ServeWording } from '../../../output/wording/en/serve.js';
import { LineReader } from '../../own-program/line-reader.js';
import { whileInForeground } from '../../terminal/foreground.js';
import { displayOf, isInCi } from '../../terminal/terminal.js';
import type { Controls } from './controls.js';
import type { LineSink } from './line-feed.js';
import { pipeSink } from './pipe-sink.js';

/** The standard streams as `serve` uses them. */
export interface ServeConsole {
  readonly sink: LineSink;
  /** What the user can do, for the opening lines. Null if the legend says it. */
  readonly hint: string | null;
  /** Starts to take commands. Returns the function that ends this and restores the terminal. */
  listen(controls: Controls, stop: (exitCode: number) => void): () => void;
}

/** Keys and a legend on a terminal; lines otherwise. Only a terminal loads the code that measures text. */
export async function openConsole(isPlain: boolean, words: ServeWording): Promise<ServeConsole> {
  const { stdin, stdout, env } = process;
  // `nohup` leaves an input that cannot be read, and a closed terminal one whose mode cannot be restored.
  stdin.on('error', () => {});
  const paint = paintFor(displayOf(stdout, env, false).color);
  const screen = stdout.isTTY ? new (await import('./screen.js')).Screen(stdout, paint) : null;
  const sink = screen ?? pipeSink(stdout, paint);
  if (!stdin.isTTY) return { sink, hint: words.hints.stop, listen: (controls) => lineInput(controls)() };
  // The terminal belongs to the program that reads the output, such as a test or a pager.
  if (!screen) return { sink, hint: words.hints.stop, listen: () => () => {} };
  if (isPlain || env.TERM === 'dumb' || isInCi(env))
    return { sink, hint: words.hints.lines, listen: (controls) => whileInForeground(lineInput(controls)).end };
  const { Keyboard } = await import('./keyboard.js');
  const { Legend } = await import('./legend.js');
  return {
    sink,
    hint: null,
    listen(controls, stop) {
      const commands = { stop, suspend: () => job.suspend() };
      const keyboard = new Keyboard(
        controls,
        screen,
        new Legend(words.legend, paint, controls.faults.hasPostgres),
        commands,
      );
      const job = whileInForeground(() => keyboard.attach());
      return job.end;
    },
  };
}

/** Returns a function that starts reading, and in turn returns the one that pauses. The end of the input stops nothing. */
function lineInput(controls: Controls): () => () => void {
  const { stdin } = process;
  let reader: LineReader | null = null;
  return () => {
    if (!reader) {
      reader = new LineReader(
        stdin,
        (line) => line,
        (line) => controls.execute(line),
      );
      stdin.on('end', () => controls.execute(reader?.unfinished ?? ''));
    }
    stdin.resume();
    return () => void stdin.pause();
  };
}
