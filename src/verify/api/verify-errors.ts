import { UsageError } from '../../common/model/errors.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { serveWordings } from '../../serve/report/port-narrator.js';
import { serverErrorText } from '../../servers/messages/server-messages.js';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.js';
import { ClusterUnavailable } from '../../servers/wire/kafka/forward/cluster-unavailable.js';
import { KafkaWriteFailed } from '../../servers/wire/kafka/internal-client.js';
import { UnknownSchedule } from '../model/result.js';
import { scheduleLines } from '../report/opening.js';
import type { ReportView } from '../report/view.js';
import { createSecretMask } from './secret-mask.js';

/** Turns an error that the user can fix into a `UsageError`, and returns any other unchanged. */
export function explainVerifyError(error: unknown, view: ReportView): unknown {
  const { words, subject, lang } = view;
  if (error instanceof ServerUnavailable) return new UsageError(serverErrorText(error));
  if (error instanceof ClusterUnavailable) {
    const { clusterUnavailable, unavailable } = serveWordings[lang];
    return new UsageError(clusterUnavailable(error.address, unavailable[error.reason], error.detail));
  }
  if (error instanceof KafkaWriteFailed) {
    const note = subject.hasRealKafka ? [words.onlyNewTopics] : [];
    return new UsageError([words.cannotProduce(error.topic, error.message), ...note].join('\n'));
  }
  if (!(error instanceof UnknownSchedule)) return error;
  const mask = createSecretMask(view.service);
  const lines = scheduleLines(mask(error.schedules), view);
  return new UsageError([words.unknownSchedule(escapeControlChars(error.id)), ...lines].join('\n'));
}
