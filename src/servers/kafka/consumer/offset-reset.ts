import { parseIsoDuration } from '../../../common/base/time.ts';
import type { RESET_POLICIES } from '../../../common/model/names.ts';
import { KafkaRejection } from '../errors.ts';

/** A parsed `auto.offset.reset`. The duration is in milliseconds. */
export type ParsedReset =
  { readonly to: (typeof RESET_POLICIES)[number] } | { readonly to: 'by_duration'; readonly duration: number };

/** @throws KafkaRejection ConfigException for an unknown policy or a negative duration. */
export function parseOffsetReset(policy: string): ParsedReset {
  if (policy === 'earliest' || policy === 'latest' || policy === 'none') return { to: policy };
  const [strategy, ...rest] = policy.split(':');
  const duration = strategy === 'by_duration' ? parseIsoDuration(rest.join(':')) : null;
  if (duration === null) {
    throw new KafkaRejection(
      'ConfigException',
      `auto.offset.reset must be earliest, latest, none or by_duration:<ISO 8601 duration>, not ${policy}`,
    );
  }
  if (duration < 0)
    throw new KafkaRejection('ConfigException', `auto.offset.reset does not take a negative duration: ${policy}`);
  return { to: 'by_duration', duration };
}
