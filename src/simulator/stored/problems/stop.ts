import { formatDuration } from '../../../common/base/time.ts';
import type { RunStopped, StopReason } from '../../trace/end-event.ts';
import type { TraceWords } from '../words/trace-en.ts';

/** Says why a run was stopped and which flag raises the limit. */
export function stopText(
  { why, limit }: Pick<RunStopped, 'why' | 'limit'>,
  { failure }: Pick<TraceWords, 'failure'>,
): string {
  const flag = flags[why];
  return failure.stopped[why](limit === null ? '' : formatLimit(why, limit)) + (flag ? failure.raise(flag) : '');
}

/** The flag that raises each limit. */
const flags: Readonly<Partial<Record<StopReason, string>>> = {
  'statement-time': '--statement-timeout',
  'scenario-time': '--scenario-timeout',
  memory: '--memory-limit',
  'answer-rows': '--max-rows',
};

function formatLimit(why: StopReason, limit: number): string {
  if (why === 'statement-time' || why === 'scenario-time') return formatDuration(limit);
  return why === 'answer-rows' || why === 'loop-lines' ? String(limit) : `${Math.round(limit / 1024 / 1024)} MiB`;
}
