import { watchInterrupts } from '../terminal/interrupt.ts';
import { runCommand } from './run-command.ts';

/** Waits until the pending writes are done or the pipe is closed. */
function flush(stream: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => {
    stream.once('error', () => resolve());
    stream.write('', () => resolve());
  });
}

for (const stream of [process.stdout, process.stderr]) {
  // The command that writes handles the error; this listener only keeps a closed pipe from ending the process.
  stream.on('error', () => {});
}
watchInterrupts();
const code = await runCommand(process.argv.slice(2));
await flush(process.stdout);
await flush(process.stderr);
// Without this the process would wait for its threads and for PostgreSQL to end.
process.exit(code);
