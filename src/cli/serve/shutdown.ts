import { unlessAborted } from '../../common/api/abort.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Backend } from '../../serve/backend.ts';
import type { ServeWording } from '../../serve/messages/serve.en.ts';
import type { CleanupResult } from '../../servers/wire/kafka/cluster.ts';
import type { KafkaPort } from '../../servers/wire/kafka/port.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import type { LineFeed } from './line-feed.ts';

interface ShutdownContext {
  readonly port: Pick<KafkaPort, 'close'>;
  readonly backend: Pick<Backend, 'created'>;
  readonly feed: Pick<LineFeed, 'finish'>;
  readonly words: ServeWording;
  readonly signal: AbortSignal;
}

const unreadOutputMilliseconds = 300;

/** Closes the port and cleans up a real cluster. Returns false if the cleanup may be incomplete. */
export async function closePort({ port, backend, feed, words, signal }: ShutdownContext): Promise<boolean> {
  const formatNames = ({ topics, groups }: CleanupResult['left']) =>
    [
      ...(topics.length > 0 ? [words.topics(topics.join(', '), topics.length)] : []),
      ...(groups.length > 0 ? [words.groups(groups.join(', '), groups.length)] : []),
    ].join('; ');
  const warn = (text: string) => writeStderr(`inbox-sim: ${escapeControlChars(text)}\n`);
  const createdNames = formatNames(backend.created() ?? { topics: [], groups: [] });
  let isDone = createdNames === '';
  const warnIfUnfinished = () => {
    if (!isDone) warn(words.cleanupInterrupted(createdNames));
  };
  feed.finish(createdNames === '' ? [] : [{ text: words.cleaningUp, tone: 'quiet' }]);
  // A second signal ends the process. After `q`, the first one only aborts `signal`.
  onInterrupt(warnIfUnfinished);
  const closing = port.close().then((cleanup) => ({ cleanup }));
  const closeResult = await (signal.aborted ? closing : unlessAborted(closing, signal));
  if (!closeResult) warnIfUnfinished();
  isDone = true;
  if (closeResult === null) return createdNames === '';
  if (!closeResult.cleanup) return true;
  const removedNames = formatNames(closeResult.cleanup.removed);
  const leftoverNames = formatNames(closeResult.cleanup.left);
  const hasFailedCompletely = removedNames === '' && leftoverNames !== '';
  feed.finish(hasFailedCompletely ? [] : [{ text: words.removed(removedNames), tone: 'plain' }]);
  if (leftoverNames !== '') warn(words.notRemoved(leftoverNames));
  return leftoverNames === '';
}

/** Forces an exit shortly if output is still unread. Otherwise a stalled reader would keep the process alive. */
export function exitIfOutputUnread(exitCode: number): void {
  if (process.stdout.writableLength > 0) setTimeout(() => process.exit(exitCode), unreadOutputMilliseconds).unref();
}
