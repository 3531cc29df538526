import { toEscapedJson } from '../../common/text/escaped-json.ts';
import { lineToJson } from '../../serve/report/json-events.ts';
import type { LineSink } from './line-feed.ts';

/** Writes one JSON object per line. A test may wait for any of them, so there is no rate limit. */
export function jsonSink(stream: NodeJS.WriteStream): LineSink {
  return {
    linesPerSecond: Infinity,
    maxBacklog: { flood: 64 * 1024 * 1024, other: Infinity },
    get backlog() {
      return stream.writableLength;
    },
    write(lines) {
      for (const event of lines.flatMap(lineToJson)) {
        // Escape the bracket, because CI runners execute `##[command]` anywhere in a line.
        if (stream.writable) stream.write(`${toEscapedJson(event).replaceAll('##[', '##\\u005b')}\n`);
      }
    },
  };
}
