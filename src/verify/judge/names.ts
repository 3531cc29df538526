/** The words of a name in any style, in lower case: `lastErrorAt`, `last_error_at`, `X-Last-Error`. */
export function wordsOf(name: string): string[] {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])([A-Z][a-z]{2})/g, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}\d]+/u)
    .filter((word) => word !== '');
}

/** A test of a name's words, joined by `_`. It remembers its answers, because every row repeats the names. */
export function named(pattern: RegExp): (name: string) => boolean {
  const answers = new Map<string, boolean>();
  return (name) => {
    let answer = answers.get(name);
    if (answer === undefined) {
      answer = pattern.test(wordsOf(name).join('_'));
      if (answers.size < 10_000) answers.set(name, answer);
    }
    return answer;
  };
}

/** A name with one of the words, which are alternatives of a regular expression. */
export const withWord = (words: string) => named(new RegExp(`(^|_)(${words})(_|$)`));
const endingIn = (words: string) => named(new RegExp(`(^|_)(${words})$`));

/** A name that has one of `words`, and otherwise only `fillers`. */
export function madeOf(words: string, fillers: string): (name: string) => boolean {
  const hasWord = withWord(words);
  const hasNoOther = named(new RegExp(`^((${words}|${fillers})(_|$))+$`));
  return (name) => hasWord(name) && hasNoOther(name);
}

export const withoutSchema = (table: string): string => table.slice(table.lastIndexOf('.') + 1);

export const isIdName = endingIn(
  'ids?|uu?id|guid|key|ref|reference|no|number|seq|sequence|identifier|pk|fk|position|(aggregate|event|message|entity|order)id',
);
export const isTokenName = endingIn('token|code|secret|nonce|salt|hash|signature|slug|password|otp|pin');
export const isTimeName = endingIn(
  'at|on|ts|time|timestamp|date|datetime|until|since|epoch|created|updated|modified|occurred|expires|expiry|deadline|exp|iat|' +
    '(at|time|timestamp|ts|epoch)_(ms|millis|micros|nanos|ns|unix|utc|seconds)',
);
const hasAmountWord = withWord(
  'amounts?|balances?|totals?|sum|price|cost|fee|quantity|qty|count|counter|reserved|available|stock|credits?|debits?|points|cents|funds|money|bonus(es)?|saldo',
);
export const isAmountName = (name: string): boolean => hasAmountWord(name) && !isIdName(name) && !isTimeName(name);
export const isStatusName = endingIn('status|state|result|outcome|stage|phase|(status|state)_(id|code)');
export const isKindName = endingIn('type|kind|topic|(event|aggregate)type|event_name');
export const isPayloadName = named(
  /^((event|message|msg|raw|original|serialized|request)_)?(payload|body|data|content|message|event|value|envelope|args)(_(json|bytes|text))?$/,
);

export const isOutboxName = withWord('outbox(es)?|out_box|outgoing|outbound|event_publication|watermill');
export const isBoxName = withWord('(out|in)_?box(es)?|event_publication');
export const isMessagesName = withWord(
  '(out|in)_?box(es)?|messages?|events?|jobs?|tasks?|queue|processed|consumed|received|published|dedup|idempotency|watermill',
);
export const isDeadLetterName = withWord('dlq|dlt|dead|deadletters?|parked|parking|poison(ed)?|quarantined?');

/** A status that says that the work is still to come. */
export const isUnfinished = withWord('new|created|pending|received|queued|waiting|awaiting|processing|in_progress');

/** A status that says that the work has not succeeded. */
export const isFailure = withWord(
  'fail(ed|ure)?|error(ed)?|dead|dlq|dlt|parked|poison(ed)?|exhausted|abandoned|discarded|quarantined|gave_up',
);
