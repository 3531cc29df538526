// All of the checker's name-based heuristics. A name can make a comparison stricter, classify a finding, or turn a
// failure into a question. A difference is never ignored because of a name alone, so a missing word does little damage:
// do not add one for each new service.

import { splitName } from '../entries.ts';

const MAX_NAME_LENGTH = 300;
const MAX_CACHED_NAMES = 10_000;

/**
 * Returns a predicate that tests a name, converted to snake_case, against the pattern. Results are cached, because
 * every row repeats the names.
 */
function nameMatcher(pattern: RegExp): (name: string) => boolean {
  const cache = new Map<string, boolean>();
  return (name) => {
    let isMatch = cache.get(name);
    if (isMatch === undefined) {
      isMatch = pattern.test(splitName(name.slice(0, MAX_NAME_LENGTH)).join('_'));
      if (cache.size < MAX_CACHED_NAMES) cache.set(name, isMatch);
    }
    return isMatch;
  };
}

/** Returns a predicate for names in which a word starts with one of the stems. */
const stemMatcher = (stems: string) => nameMatcher(new RegExp(`(^|_)(${stems})`));

/** Matches fields that may be just processing metadata: attempts, errors, leases, traces, offsets and durations. */
export const isBookkeepingName = stemMatcher(
  'attempt|retr[yi]|error|locked_|lease|worker|instance|host|trace|span_?id|correlation|request_id|offset|' +
    'elapsed|latency|duration|processing_time|popyt|попыт|oshibk|ошибк',
);
export const isVersionName = stemMatcher('versi|верси');
export const isIdName = nameMatcher(
  /(^|_)(ids?|uu?id|guid|key|ref|no|number|code|token|nomer|номер|ид)$|^(id|ид|nomer|номер)_/,
);
export const isEventIdName = nameMatcher(
  /^(x_)?((event|message|msg|ce)_?(id|uuid)|idempoten(cy|ce)_key|(id|ид)_(sobyti|событи|soobs|сообщ)\p{L}+)$/u,
);
/** Matches a field named just `id`, which may identify either the message or the entity that it describes. */
export const isBareIdName = nameMatcher(/^(id|uuid|ид)$/);
export const isSendTimeName = stemMatcher('sent|send|published|otprav|отправ');

export const isToolTableName = stemMatcher('migration|lock|lease|leader|heartbeat|offset');
export const isLogName = stemMatcher(
  'logs?(_|$)|attempt|retr[yi]|error|duplicate|zhurnal|журнал|popyt|попыт|oshibk|ошибк',
);
export const isOutboxName = stemMatcher('out_?box|outgoing|ishod|iskhod|исходящ');
export const isDeadLetterName = stemMatcher('dlq|dlt|dead|parked|poison|quarantine');

export const isLoginPath = stemMatcher('token|login|auth|session');
export const isKeyName = stemMatcher('idempoten|идемпотент|dedup|client_token');

/** Matches a status or message that reports a failed attempt. Driver messages are always in English. */
export const isFailureText = stemMatcher(
  'fail|error|exception|dead|parked|timeout|terminated|refused|oshibk|ошибк|sbo[iyj]|сбо[йя]',
);
/** Matches a status that waits for an outcome. */
export const isPendingText = stemMatcher('pending|unknown|unconfirmed|a?wait|retry|ожид|неизвест');
export const isDuplicateText = stemMatcher('duplicate|already|dubl|дубл|povtor|повтор');
