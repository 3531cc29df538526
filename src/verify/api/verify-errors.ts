import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { serveWordings } from '../../serve/report/port-narrator.ts';
import { serverErrorText } from '../../servers/messages/server-messages.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import { ClusterUnavailable } from '../../servers/wire/kafka/forward/cluster-unavailable.ts';
import { KafkaWriteFailed } from '../../servers/wire/kafka/internal-client.ts';
import { UnknownSchedule } from '../model/result.ts';
import { scheduleLines } from '../report/opening.ts';
import type { ReportView } from '../report/view.ts';
import { createSecretMask } from './secret-mask.ts';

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
