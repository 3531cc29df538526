// Loaded first into a measured command: poses as a terminal, and ends the command when it first shows a violation.
import { isMainThread } from 'node:worker_threads';

/** A challenge announces a loss without the mark, which comes only with the shortest run. */
const findingPattern = /✗|The attack succeeded/;

if (isMainThread) {
  process.env.TERM = 'xterm';
  process.stderr.isTTY = true;
  process.stderr.getColorDepth = () => 4;
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream);
    stream.write = (text, ...rest) => (findingPattern.test(String(text)) ? process.exit(42) : write(text, ...rest));
  }
}
