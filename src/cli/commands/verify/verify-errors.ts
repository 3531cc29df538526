import { UsageError } from '../../../app/errors.js';
import { serverErrorText } from '../../../app/words.js';
import { ServerUnavailable } from '../../../postgres/server/unavailable.js';
import { serveWordings } from '../../../report/serve/port-narrator.js';
import { scheduleLines } from '../../../report/verify/opening.js';
import type { View } from '../../../report/verify/view.js';
import { visible } from '../../../text/visible.js';
import { UnknownSchedule } from '../../../verify/result.js';
import { ClusterUnavailable } from '../../../wire/kafka/forward/cluster-unavailable.js';
import { NotStored } from '../../../wire/kafka/own-client.js';

/** Turns an error that the user can fix into a `UsageError`, and returns any other unchanged. */
export function explainVerifyError(error: unknown, view: View): unknown {
  const { words, subject, lang } = view;
  if (error instanceof ServerUnavailable) return new UsageError(serverErrorText(error));
  if (error instanceof ClusterUnavailable) {
    const { clusterUnavailable, unavailable } = serveWordings[lang];
    return new UsageError(clusterUnavailable(error.address, unavailable[error.reason], error.detail));
  }
  if (error instanceof NotStored) {
    const note = subject.hasRealKafka ? [words.onlyNewTopics] : [];
    return new UsageError([words.notStored(error.topic, error.message), ...note].join('\n'));
  }
  if (!(error instanceof UnknownSchedule)) return error;
  const lines = scheduleLines(error.schedules, view);
  return new UsageError([words.unknownSchedule(visible(error.id)), ...lines].join('\n'));
}
