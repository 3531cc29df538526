import type { Palette } from '../../common/text/paint.ts';
import { escapeCiCommands } from '../../common/text/visible.ts';
import { renderServeLine, type ServeLine } from '../../serve/report/serve-line.ts';
import type { LineSink } from './line-feed.ts';

const withoutWrapping = (text: string) => [text];

/** Writes lines without wrapping, so that a script can parse them. */
export function pipeSink(stream: NodeJS.WriteStream, paint: Palette): LineSink {
  return {
    linesPerSecond: 1000,
    get backlog() {
      return stream.writableLength;
    },
    write(lines: readonly ServeLine[]) {
      const text = lines.map((line) => `${renderServeLine(line, paint, withoutWrapping).join('')}\n`).join('');
      if (stream.writable) stream.write(escapeCiCommands(text));
    },
  };
}
