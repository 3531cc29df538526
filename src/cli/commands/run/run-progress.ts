import { hasStatusLine, StatusLine } from '../../terminal/status-line.js';

/** Says on stderr which step is playing while the report is silent. `text` is null before the first step. */
export function followSteps(text: () => string | null, hasOwnProgram: boolean): StatusLine {
  const status = new StatusLine({ logMilliseconds: 10_000 });
  // An own program has a status line of its own, which the timer would overwrite.
  return hasOwnProgram && hasStatusLine() ? status : status.follow(text);
}
