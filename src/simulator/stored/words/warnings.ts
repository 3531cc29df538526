// The English texts in the `notes` of `runScenario()`. The command line prints the same ones.

import type { DiagnosticArgs, DiagnosticCode, WarningArgs } from '../../../common/model/diagnostic.ts';
import type { FoundValue } from '../../../common/model/expected.ts';

/** The words around the warnings. `further` replaces those over the display limit, and `explain` is the last line. */
export const aroundWarnings = {
  warning: 'warning',
  further: (count: number) => `... and ${count} more; mend these first`,
  explain: (code: DiagnosticCode) => `More about it, with examples: inbox-sim explain ${code}`,
};

/** The parts of a note about an unexpected error. */
export const errorNote = {
  stepLabel: (step: number) => `step ${step}`,
  postgresSays: (message: string) => `PostgreSQL says: ${message}`,
};

export const warnings: { readonly [C in keyof WarningArgs]: (args: WarningArgs[C]) => string } = {
  'fault-never-fires': describeUnreachableFault,
  'unknown-command': ({ line, why }) => `in line ${line} of the code: ${why.en}`,
  'suspicious-code': ({ line, why }) => `in line ${line} of the code: ${why.en}`,
  'unknown-placeholder': ({ name, fields }) =>
    `\${${name}} has no value, so this sentence is never shown; use a field of a record or a request (${fields || '-'}), or \${times} under "duplicated"`,
  'never-produced': ({ event }) => `no step sends "${event}"; produce it, or leave it out`,
  'postgres-spelling': ({ found, right }) =>
    `PostgreSQL prints ${found} as ${right}; write it so, or quote ${found} where a text is meant`,
  'unused-actor': ({ name, process }) =>
    process
      ? `no step lets "${name}" run; add "run: ${name}", or leave it out`
      : `no step is taken by "${name}"; leave it out`,
  'keyless-outbox': ({ process, database }) =>
    `${process} sends records without a key, because ${database}.outbox has no column aggregate_id or ticket_id; add one`,
  'server-difference': ({ why, word, file }) =>
    `${file ? `${file}: ` : ''}${word} may give another result than on your server: ${
      {
        renamed: 'with several databases or --postgres URL, schemas are renamed and share one catalog',
        'own-objects': "it also lists the simulator's own objects; select yours by name or by schema",
        'database-name': 'the real database does not have the name from the scenario',
      }[why]
    }`,
  'ignored-role': ({ what, name, file }) =>
    `${file ? `${file}: ` : ''}roles are ignored, so ${
      {
        policy: `the policy ${name} does not apply: a session sees rows as the table's owner does`,
        definer: `the function ${name} sees the same rows as its caller, despite SECURITY DEFINER`,
        'current-user': `${name} gives a role of the simulator, not one of yours`,
        path: `every session gets the search path of ${name}, although another role has a different one`,
      }[what]
    }`,
  'bytes-as-json': () =>
    'this value is sent as JSON; to send bytes, write "bytes: {base64: ...}" or "bytes: {file: ...}" in place of "value"',
  'array-as-record': ({ file }) =>
    `${file} is one JSON array, and is sent as one record; for a record of each item, write each on a line of its own, as jq -c '.[]' does; if the array is the record, write {"$value": [...]}`,
  'skipped-migration': ({ file, why, tool }) =>
    `${file} is skipped: ${
      {
        'not-flyway':
          'the folder has Flyway migrations, whose names look like V2__name.sql; rename it, or list it in "schema"',
        'not-read': `the folder has migrations of ${tool}, which does not run this file; if it must run, list it in "schema"`,
        'looks-down': 'it looks like a down migration; if it must run, rename it or list it in "schema"',
      }[why]
    }`,
  'unused-label': ({ label }) =>
    `no fault waits for the label "${label}"; leave it out, or name it in a "delay", "late-reply" or "noticed"`,
  'lost-words': ({ sign, lost }) =>
    sign === '#'
      ? `YAML takes "${lost}" for a comment, because a blank stands before it; if it belongs to the text, quote the whole text; if not, put a blank behind the "#"`
      : `YAML takes "${lost}" for the name of a value, and nothing refers to it; if it belongs to the text, quote the whole text`,
  'missing-translation': ({ what }) =>
    `"${what}" has one text, while others are written {en: ..., ru: ...}; translate it too`,
  'numeric-event-id': () =>
    'event_id is a number in this JSON, and the checks know events by texts; quote it if a text is meant',
  'no-event-id': ({ found }) =>
    `event_id is no text here but ${describeFound(found)}, so that this record carries no event; write a text, in quotes if need be, or leave event_id out`,
  'topic-without-ids': ({ topic, place, invariant, guess }) =>
    `no record of ${topic} has an event id in ${place}, and ${invariant} needs one; ${guess ? `if the id is in ${guess}, write "event-id: ${guess}" in the topic` : 'say in the topic where it is, as in "event-id: value.eventId", "event-id: header.ce_id" or "event-id: key"'}`,
  'never-pending': ({ column, why, value }) =>
    `a row counts as waiting only while ${column} is NULL, but this column ${why === 'not-null' ? 'is NOT NULL' : 'has a default'}; name the value of a waiting row: "pending: {${column}: ${value}}"`,
  'repeated-event-id': ({ id, why, line }) =>
    ({
      each: `every record of this "each" gets the event id "${id}"; take the id from the row, as in "\${each.event_id}"`,
      count: `"count" starts at 1 in every step, so "${id}" repeats an event id of line ${line}; for new events, use another event_id`,
      events: `this event and the one sent in line ${line} differ, but both have the event id "${id}"; give each its own event_id`,
    })[why],
  'wall-clock': ({ word }) =>
    `${word} differs from run to run; use now(), which follows the clock of the scenario, or write the value`,
  'plain-transaction-id': ({ column }) =>
    `${column} holds a transaction id, and as another type it is printed as the server counts it, which differs from server to server; leave out the cast`,
  'ambiguous-date': ({ found, read, other }) =>
    `PostgreSQL takes the first number of ${found} for the month and stores ${read}; write that, or ${other}`,
  'dead-actor': ({ name, line }) =>
    `${name} is dead since line ${line}, so that this step is not taken; put "restart: ${name}" before it`,
  'transaction-order': ({ actor, action, why }) =>
    `the client refuses this ${action}: ${
      {
        'not-initialized': `${actor} has a transactional.id and has not initialized it since its start; put "${actor}: init-transactions" before it`,
        initialized: `${actor} has already initialized its producer; remove the step, or put "restart: ${actor}" before it`,
        'not-open': `${actor} has no open transaction; put "${actor}: begin-transaction" before it`,
        open: `the transaction of ${actor} is still open; put "${actor}: commit-transaction" or "${actor}: abort-transaction" before it`,
      }[why]
    }`,
  'records-never-race': ({ process }) =>
    `the instances of ${process} read one partition, so different records never race, and a lost update can win; add "survives: all" to the scenario, or "races" to that list`,
  'never-compacted': ({ topic }) =>
    `${topic} is never compacted here: the cleaner leaves the active segment alone, and that stays active for 7 days; add "segment.ms: 1m", and send a record after that time`,
  'no-effect': ({ why }) => why.en,
  simplified: ({ why }) => why.en,
  'no-steps': () => 'nothing happens in this scenario; give it "steps"',
  'nothing-judged': () =>
    'nothing is judged here, so that every run is inconclusive; add "invariants", "end" or an "expect"',
};

export function describeFound(found: Exclude<FoundValue, null>): string {
  if (typeof found !== 'string') return `"${found.text}"`;
  const kinds = {
    mapping: 'a mapping',
    list: 'a list',
    alias: 'an alias (scenarios have no anchors and aliases; write the value out)',
    nothing: 'nothing',
    other: 'something else',
  };
  return kinds[found];
}

function describeUnreachableFault({
  operation,
  fault,
  why,
  occurrence,
  who: actor,
  most: maxCount,
}: DiagnosticArgs['fault-never-fires']): string {
  const prefix = `the fault ${fault} can never fire`;
  switch (why) {
    case 'once':
      return `${prefix}: this step sends ${operation} ${formatTimes(maxCount)}, and the fault waits for number ${occurrence}; correct "occurrence"`;
    case 'unit':
      return `${prefix}: one unit of work sends ${operation} ${formatTimes(maxCount)} at most, and the fault waits for number ${occurrence}; correct "occurrence", or run until idle`;
    case 'variant':
      return `${prefix}: the program of ${actor} sends no ${operation} in this variant; choose one of its operations`;
    case 'pause':
      return `${prefix}: this run pauses before ${operation} is sent; put the fault on the run that goes on`;
    case 'dead':
      return `${prefix}: ${actor} is dead at this step; put "restart: ${actor}" before it`;
  }
}

function formatTimes(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
