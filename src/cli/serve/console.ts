import { createPalette } from '../../common/text/paint.ts';
import type { ServeWording } from '../../serve/messages/serve.en.ts';
import { LineReader } from '../../simulator/commands/external-handler/line-reader.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { whileInForeground } from '../../terminal/interactive/foreground.ts';
import { detectDisplay, isInCi } from '../../terminal/terminal.ts';
import type { Controls } from './controls.ts';
import { jsonSink } from './json-sink.ts';
import type { LineSink } from './line-feed.ts';
import { pipeSink } from './pipe-sink.ts';
import type { ServeFlags } from './serve-flags.ts';

/** The standard streams as `serve` uses them. */
export interface ServeConsole {
  readonly sink: LineSink;
  /** A usage hint for the startup banner. Null if the legend already provides it. */
  readonly hint: string | null;
  /** Starts accepting commands. Returns a function that stops and restores the terminal. */
  listen(controls: Controls, stop: (exitCode: number) => void): () => void;
}

const ignoreInput: ServeConsole['listen'] = () => () => {};

/**
 * Uses single keys and a legend on a terminal, and line commands otherwise. The text measurement code is loaded only
 * for a terminal.
 */
export async function openConsole(
  { plain, format, stopOnEof }: ServeFlags,
  words: ServeWording,
): Promise<ServeConsole> {
  const { stdin, stdout, env } = process;
  // Under `nohup`, stdin cannot be read. After the terminal closes, its mode cannot be restored.
  stdin.on('error', () => {});
  const paint = createPalette(detectDisplay(stdout, env, false).color);
  const isJson = format === 'json';
  const screen = stdout.isTTY && !isJson ? new (await import('./screen.ts')).Screen(stdout, paint) : null;
  const sink = screen ?? (isJson ? jsonSink(stdout) : pipeSink(stdout, paint));
  const createLineInput = (controls: Controls, stop: (exitCode: number) => void) =>
    lineInput(controls, () => {
      if (stopOnEof) stop(exitCodes.success);
    });
  if (!stdin.isTTY)
    return { sink, hint: words.hints.stop, listen: (controls, stop) => createLineInput(controls, stop).start() };
  // The terminal belongs to the program that reads the output, such as a test or a pager.
  if (!stdout.isTTY) return { sink, hint: words.hints.stop, listen: ignoreInput };
  if (!screen || plain || env.TERM === 'dumb' || isInCi(env))
    return {
      sink,
      hint: words.hints.lines,
      listen: (controls, stop) => whileInForeground(createLineInput(controls, stop).start).end,
    };
  const { Keyboard } = await import('./keyboard.ts');
  const { Legend } = await import('./legend.ts');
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

/**
 * `start` starts or resumes reading commands, and returns a function that pauses. `onEnd` is called when the
 * input ends or fails.
 */
function lineInput(controls: Controls, onEnd: () => void): { readonly start: () => () => void } {
  const { stdin } = process;
  let reader: LineReader | null = null;
  const start = () => {
    if (!reader) {
      const maskNothing = (line: string) => line;
      reader = new LineReader(stdin, maskNothing, (line) => controls.execute(line));
      stdin.on('end', () => controls.execute(reader?.partialLine ?? ''));
      stdin.on('end', onEnd).on('error', onEnd);
    }
    stdin.resume();
    return () => void stdin.pause();
  };
  return { start };
}
