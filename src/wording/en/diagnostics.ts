import { limits } from '../../base/limits.js';
import type { DiagnosticArgs, DiagnosticCode } from '../../model/diagnostic.js';
import { codePoint } from '../../text/code-point.js';
import { parts } from './diagnostic-parts.js';
import { pluralize } from './pluralize.js';
import { refusals } from './refusals.js';

const sentences: { readonly [C in DiagnosticCode]: (args: DiagnosticArgs[C]) => string } = {
  'yaml-syntax': ({ problem, message }) => `invalid YAML: ${problem === 'other' ? message : parts.yaml[problem]}`,
  'too-deep': ({ limit }) => `more than ${limit} levels of nesting; flatten the structure`,
  empty: () => 'the file contains no scenario; it needs at least an id',
  'unknown-key': ({ key, step, nearest, known }) => {
    if (!step) return `unknown key "${key}"${suggest(nearest, known)}`;
    const hint =
      nearest.length > 0 ? suggest(nearest, []) : `; define it in "actors", or use one of ${formatNames(known)}`;
    return `"${key}" is not an actor or a step keyword${hint}`;
  },
  'unquoted-text': ({ rest }) =>
    `"${rest}" is read as a key without a value, because a comma ends a string inside braces; if it is part of the string before it, quote the whole string`,
  'look-alike-letter': ({ name, meant, letter, alphabet }) =>
    `the "${letter}" (${codePoint(letter)}) in "${name}" is a ${alphabet === 'cyrillic' ? 'Cyrillic' : 'Latin'} letter, while ${meant} has a ${alphabet === 'cyrillic' ? 'Latin' : 'Cyrillic'} one that looks the same; retype it`,
  'actor-runs': ({ actor, example }) =>
    `${actor} is an actor and has no program to run; write each operation as a step, such as "${actor}: ${example}"`,
  'operation-as-sql': ({ actor, found, right }) =>
    `"${found}" is not valid SQL or a valid operation; write "${actor}: ${right}"`,
  'comment-cuts-text': () =>
    '"#" after a space starts a YAML comment, which cuts off this statement inside SQL quotes; quote the whole statement, or use a "|" block',
  'odd-character': ({ kind, character }) =>
    kind === 'fence'
      ? 'this line is a Markdown code fence, not YAML; delete it'
      : `found ${parts.oddCharacter(character)}; ${parts.oddCharacterFix[kind]}`,
  'each-missing': () =>
    `${'${each}'} is only available in a step with "each"; add "each: name" to loop over the rows or records saved under that name`,
  'duplicate-name': ({ what, name }) => `duplicate ${parts.named[what]} "${name}"; change or remove one of the two`,
  'missing-key': ({ keys }) => `${keys.map((key) => `"${key}"`).join(' or ')} is required here; add it`,
  'actor-lacks': describeLack,
  'process-acts': ({ process, action }) =>
    `${process} is a process and can only run its program; write "run: ${process}", or use an actor for ${action}`,
  'wrong-type': ({ expected, found }) => describeMismatch(expected, found),
  'wrong-value': ({ expected, found }) => describeMismatch(expected, found),
  'unknown-name': ({ what, name, of, nearest, known }) =>
    what === 'fault'
      ? `unknown fault "${name}"${suggest([], known)}${nearest.length > 0 ? suggest(nearest, []) : ''}`
      : `there is no ${parts.named[what]} "${name}"${of === undefined ? '' : ` of ${of}`}${suggest(nearest, known)}`,
  'not-one-action': ({ actions }) =>
    actions.length === 0
      ? 'a step needs one action: an actor with SQL or an operation, or a word such as run, crash, restart, advance, check, say'
      : `a step must have exactly one action, but this one has ${actions.join(', ')}; split it into separate steps`,
  'impossible-fault': ({ operation, fault, why, detail }) =>
    `${operation} does not support the fault ${fault}: ${parts.impossible[why](detail)}`,
  'fault-not-in-step': ({ operation, known }) =>
    known.length === 0
      ? `this step does not send "${operation}"; move the fault to the step that does`
      : `this step never sends "${operation}"; its operations are ${known.join(', ')}`,
  'reserved-name': ({ name }) => `"${name}" is a reserved word; choose another name`,
  'wrong-expression': ({ found, why }) => {
    if (why === 'records') return 'expressions are not allowed in "records"; use literal values';
    if (why === 'event') return 'expressions are not allowed in an event; use literal values';
    if (why === 'invariant') return 'expressions are not allowed in an invariant; use literal values';
    return `"${found}" is not a valid expression; write ${'${name}'} or ${'${name.first.column}'}, or escape it as ${'$${'}`;
  },
  'quoted-expression': ({ found }) =>
    `${found} is quoted, so it is not substituted; remove the quotes to pass the value as a parameter`,
  'missing-parameter': ({ parameter, given }) => {
    if (given === null) return `an invariant has no parameters; replace ${parameter} with a literal value`;
    const reason = given === 0 ? 'the step has no "params"' : `"params" has ${pluralize(given, 'value')}`;
    return `no value for ${parameter}: ${reason}; add the value to "params", or write ${'${name}'} instead of ${parameter}`;
  },
  'not-remembered': ({ actor, name, nearest, known }) =>
    `${actor} has no saved value "${name}" at this step${nearest.length === 0 && known.length === 0 ? `; save it with "as: ${name}" in an earlier step of ${actor}` : suggest(nearest, known)}`,
  'modifier-not-here': ({ modifier, action }) =>
    `"${modifier}" does not apply to ${action}; remove it or move it to the right step`,
  'expectation-not-here': ({ key, action }) =>
    `"${key}" cannot be expected from ${action}; remove it or move it to the right step`,
  'refused-statement': ({ why, words, place, file }) =>
    `${file === undefined ? '' : `${file}: `}${words} is not allowed ${place === 'step' ? 'in a step' : 'in a schema'}: ${refusals[why].why}; ${refusals[why].instead}${file !== undefined && why === 'copy' ? ' ("pg_dump --inserts" writes INSERT)' : ''}`,
  'several-statements': () => 'a step can have only one SQL statement; move this one to a separate step',
  'schema-file': ({ file, problem }) => `cannot use ${file}: ${parts.fileProblem[problem]}`,
  'not-simulated': ({ setting, value, reason }) =>
    `"${value === null ? setting : `${setting}: ${value}`}" is not simulated: ${parts.notSimulated[reason]}`,
  'conflicting-settings': ({ conflict }) => parts.conflict[conflict],
  'knobs-conflict': ({ program, knob, other, why }) => `${program} cannot combine "${knob}" with "${other}": ${why.en}`,

  // The rest are warnings. Do not reword them: they reach the `notes` of `runScenario()`, which users may store.
  'fault-never-fires': describeUnreachableFault,
  'never-produced': ({ event }) => `no step sends "${event}"; produce it, or leave it out`,
  'postgres-spelling': ({ found, right }) =>
    `PostgreSQL prints ${found} as ${right}; write it so, or quote ${found} where a text is meant`,
  'unused-actor': ({ name, process }) =>
    process
      ? `no step lets "${name}" run; add "run: ${name}", or leave it out`
      : `no step is taken by "${name}"; leave it out`,
  'keyless-outbox': ({ process, database }) =>
    `${process} sends records without a key, because ${database}.outbox has no column aggregate_id or ticket_id; add one`,
  'skipped-migration': ({ file, why }) =>
    `${file} is skipped: ${
      {
        'not-flyway':
          'the folder has Flyway migrations, whose names look like V2__name.sql; rename it, or list it in "schema"',
        callback: 'callbacks of Flyway do not run; if the schema needs it, list it in "schema"',
        'looks-down': 'it looks like a down migration; if it must run, rename it or list it in "schema"',
        'not-sql': 'only .sql files run; use the output of "pg_dump --schema-only", or list its SQL in "schema"',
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
    `event_id is no text here but ${parts.found(found)}, so that this record carries no event; write a text, in quotes if need be, or leave event_id out`,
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
  'server-only': ({ why, words }) =>
    `${words} runs only on a real server (--postgres URL): ${refusals[why].why}; or ${refusals[why].instead}`,
  'ambiguous-date': ({ found, read, other }) =>
    `PostgreSQL takes the first number of ${found} for the month and stores ${read}; write that, or ${other}`,
  'dead-actor': ({ name, line }) =>
    `${name} is dead since line ${line}, so that this step is not taken; put "restart: ${name}" before it`,
  'no-steps': () => 'nothing happens in this scenario; give it "steps"',
  'nothing-judged': () =>
    'nothing is judged here, so that every run is inconclusive; add "invariants", "end" or an "expect"',
};

/** Scenario diagnostics. Do not reword `warning`, `further` and `explain`: they reach `notes` with the warnings. */
export const en = {
  error: 'error',
  warning: 'warning',
  errors: (count: number) => `${count} ${count === 1 ? 'error' : 'errors'}`,
  invalidScenario: (file: string, errors: string) => `${file} is not a valid scenario (${errors}):`,
  /** Replaces the diagnostics over the display limit. */
  further: (count: number) => `... and ${count} more; mend these first`,
  /** The last line of `validate` for several files. */
  totals: (files: number, wrong: number, warnings: number) =>
    `${pluralize(files, 'scenario')}, ${wrong} with errors, ${pluralize(warnings, 'warning')}`,
  /** The line below all diagnostics. */
  explain: (code: DiagnosticCode) => `More about it, with examples: inbox-sim explain ${code}`,
  refusals,
  sentences,
};

function describeMismatch(
  expected: DiagnosticArgs['wrong-type']['expected'],
  found: DiagnosticArgs['wrong-type']['found'],
) {
  const message = `expected ${parts.expected(expected)}`;
  return found === null ? message : `${message}; found ${parts.found(found)}`;
}

function describeLack({ actor, lack, action }: DiagnosticArgs['actor-lacks']): string {
  switch (lack) {
    case 'database':
      return `${actor} has no database for ${action}; write {${actor}: {database: ...}} in "actors"`;
    case 'group':
      return `${actor} has no consumer group, so it cannot ${action}; write {${actor}: {group: ...}} in "actors"`;
    case 'record':
      return `${actor} has no consumer group, so there is no record for "${action}" to refer to; write {${actor}: {group: ...}} in "actors", or remove "${action}"`;
    case 'dead-letter':
      return `"${action}" parks a record, but the group of ${actor} has no dead-letter topic; add "dead-letter: TOPIC" to it in "groups"`;
    case 'subscribe':
      return `${actor} cannot ${action}: it assigns its partitions manually and is not a group member; add "subscribe: true" next to its "group"`;
  }
}

function describeUnreachableFault({
  operation,
  fault,
  why,
  occurrence,
  who,
  most,
}: DiagnosticArgs['fault-never-fires']): string {
  const prefix = `the fault ${fault} can never fire`;
  switch (why) {
    case 'once':
      return `${prefix}: this step sends ${operation} ${formatTimes(most)}, and the fault waits for number ${occurrence}; correct "occurrence"`;
    case 'unit':
      return `${prefix}: one unit of work sends ${operation} ${formatTimes(most)} at most, and the fault waits for number ${occurrence}; correct "occurrence", or run until idle`;
    case 'variant':
      return `${prefix}: the program of ${who} sends no ${operation} in this variant; choose one of its operations`;
    case 'pause':
      return `${prefix}: this run pauses before ${operation} is sent; put the fault on the run that goes on`;
    case 'dead':
      return `${prefix}: ${who} is dead at this step; put "restart: ${who}" before it`;
  }
}

function formatTimes(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

function suggest(nearest: readonly string[], known: readonly string[]): string {
  if (nearest.length > 0) return `; did you mean ${nearest.join(', ').replace(/, ([^,]*)$/, ' or $1')}?`;
  return known.length > 0 ? `; available: ${formatNames(known)}` : '; define it first';
}

function formatNames(names: readonly string[]): string {
  const shown = names.slice(0, limits.shownNames).join(', ');
  return names.length > limits.shownNames ? `${shown}, ...` : shown;
}

export type DiagnosticWording = typeof en;
