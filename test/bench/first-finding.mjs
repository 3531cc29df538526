// Loaded first into a measured command: poses as a terminal, and ends the command when it first shows a violation.
import { isMainThread } from 'node:worker_threads';

if (isMainThread) {
  process.env.TERM = 'xterm';
  process.stderr.isTTY = true;
  process.stderr.getColorDepth = () => 4;
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (text, ...rest) => (String(text).includes('✗') ? process.exit(42) : write(text, ...rest));
  }
}
