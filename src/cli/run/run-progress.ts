import { hasStatusLine, StatusLine } from '../../terminal/interactive/status-line.ts';

/**
 * Shows the current step on stderr while the report has nothing to print. `text` returns null before the first step.
 */
export function showStepProgress(text: () => string | null, hasExternalHandler: boolean): StatusLine {
  const status = new StatusLine({ logMilliseconds: 10_000 });
  // An external handler has its own status line, which the timer would overwrite.
  return hasExternalHandler && hasStatusLine() ? status : status.autoRefresh(text);
}
