import type { DiagnosticCode } from '../../common/model/diagnostic.ts';

/** What a diagnostic means, and why it matters. */
export interface Meaning {
  readonly means: string;
  readonly why: string;
}

/** Keyed by stable diagnostic codes. In these codes, a `knob` is a program option, and `judged` means "checked". */
export const diagnostics: Readonly<Record<DiagnosticCode, Meaning>> = {
  'yaml-syntax': {
    means: 'The file is not valid YAML: a bracket, quote, indent or colon is misplaced.',
    why: 'The text after such an error cannot be parsed reliably, so inbox-sim does not check it. The usual fix is to quote a string that contains ": " or starts with a special character.',
  },
  'too-deep': {
    means: 'Lists and mappings are nested more than a hundred levels deep.',
    why: 'No scenario needs that depth, and parsing such a file could crash inbox-sim.',
  },
  empty: {
    means: 'The file contains only whitespace and comments.',
    why: 'A scenario needs at least an "id". For an example, run "inbox-sim show duplicate-900".',
  },
  'unknown-key': {
    means:
      'This key is not allowed here. It may be misspelled or misplaced, or it may name an actor that the scenario does not define.',
    why: 'Ignoring the key would silently change the scenario. For example, a misspelled fault would never trigger, and every invariant would hold.',
  },
  'unquoted-text': {
    means:
      'YAML reads a part of an unquoted string as a key: the text before a colon or, inside braces, the text after a comma.',
    why: 'The string would be split in two. Quote a string that contains ": " or ends with a colon. Inside {...}, also quote one that contains a comma.',
  },
  'look-alike-letter': {
    means:
      'The name looks like a known one but contains a letter from another alphabet, such as a Cyrillic Es for a Latin C or vice versa.',
    why: 'The two names look the same but do not match. This happens when you switch keyboard layouts.',
  },
  'actor-runs': {
    means: 'The step uses "run" on an actor, but an actor has no program.',
    why: '"run" is for processes, which follow a program. For an actor, write each operation as a separate step.',
  },
  'operation-as-sql': {
    means: 'An operation is written in capitals or with arguments after it, so it would be read as SQL.',
    why: "A string after an actor's name goes to PostgreSQL, which would only report a syntax error. Write an operation with arguments as a mapping: {fetch: 3}.",
  },
  'not-a-step': {
    means:
      'The step names a feature that is not simulated, that Kafka performs automatically, or that has a different syntax.',
    why: 'Share groups (KIP-932) and two-phase commit are not simulated. Heartbeats, compaction and elections happen automatically.',
  },
  'comment-cuts-text': {
    means: 'In an unquoted string, a "#" after a space starts a YAML comment, even inside SQL quotes.',
    why: 'The rest of the statement would be lost. Quote the whole statement, or write it on the lines below a "|".',
  },
  'odd-character': {
    means: 'The file has a look-alike or invisible character where YAML needs a space or punctuation.',
    why: 'Text copied from web pages, chats and word processors often contains no-break spaces, zero-width spaces and typographic dashes. YAML treats them as letters.',
  },
  'each-missing': {
    means: 'The step uses a value from "each" but does not say what to loop over.',
    why: 'The key "each" names saved rows or records, and the step repeats its operation for every one of them. Without the key there is no current item.',
  },
  'duplicate-name': {
    means: 'Two definitions of the same kind share a name, or an actor has the name of a process.',
    why: 'A reference to that name would be ambiguous.',
  },
  'missing-key': {
    means: 'A required key is missing, such as the topic that a group reads.',
    why: 'You can omit a key that has a sensible default. This key has none: any default would be wrong for some lessons.',
  },
  'actor-lacks': {
    means:
      'The actor is not set up for this step. SQL needs a database, reading a record or reporting its outcome needs a group, joining needs a subscription, and a Kafka transaction needs a transactional.id.',
    why: 'The entry in "actors" says what the actor connects to. An actor with a group assigns all partitions to itself. With "subscribe: true" it becomes a group member and has to "join".',
  },
  'process-acts': {
    means: 'The step gives an operation to a process, but only the program of a process decides what it sends.',
    why: 'If steps could act for a process, the scenario would prove nothing about its program. Use "run", inject a fault, or write the operations for an actor instead.',
  },
  'wrong-type': {
    means: 'The file has a single value where a list or a mapping is expected, or vice versa.',
    why: 'The message names the expected type. A common mistake is a missing colon: "run history" is a string, "run: history" is a step.',
  },
  'wrong-value': {
    means:
      'The value has the right type but is invalid: a number out of range, a duration without a unit, or two options that exclude each other.',
    why: 'If inbox-sim corrected the value silently, the run would differ from what the scenario says.',
  },
  'unknown-name': {
    means: 'The name is neither defined in the scenario nor built into inbox-sim.',
    why: 'The message suggests similar names. A table name starts with its database: history.inbox.',
  },
  'not-one-action': {
    means: 'The step has no action, or more than one.',
    why: 'Steps run in order, but two actions in one mapping have no order. Failures depend on the order, so give each action its own step.',
  },
  'impossible-fault': {
    means:
      'This fault cannot happen to this operation in a real system. For example, ROLLBACK never fails with a serialization error.',
    why: 'An impossible failure would mislead the student. The message says what can happen instead.',
  },
  'fault-not-in-step': {
    means: 'The fault targets an operation that this step never sends.',
    why: 'Put the fault on the step that sends the operation. A fault that never triggers makes the run inconclusive.',
  },
  'reserved-name': {
    means: 'The name is reserved by the scenario language, PostgreSQL or a built-in invariant.',
    why: 'For example, "check: ..." always means the built-in step, so an actor named check could never act.',
  },
  'wrong-expression': {
    means: `The text inside ${'${...}'} is not a name with a path, or the expression is in a place that has no saved values.`,
    why: 'An expression only reads a value that an actor has saved: by name, row (first, last or a number) and column. Use SQL for calculations.',
  },
  'quoted-expression': {
    means: `A ${'${...}'} is inside an SQL string literal, where it would not be replaced.`,
    why: 'Like a driver, inbox-sim sends values as parameters and never pastes them into the statement. They need no quotes and cannot inject SQL.',
  },
  'missing-parameter': {
    means: 'The statement uses a parameter such as $2, but "params" has no value for it.',
    why: `Every ${'${...}'} also becomes a parameter, numbered after those in "params". The missing parameter would get the value of one of these expressions.`,
  },
  'not-remembered': {
    means: 'The step uses a name that its actor has not saved yet.',
    why: 'An actor knows the values in its "memory" and those that its own steps save with "as". It cannot read the values of other actors, and a crash clears its saved values.',
  },
  'modifier-not-here': {
    means: 'A key such as "fault", "as" or "each" does not apply to this action.',
    why: 'For example, a step that advances time sends no operation and has no result to save. Move the key to another step, or check the action.',
  },
  'expectation-not-here': {
    means:
      '"expect" asks for a result that this step never has: rows from a produce, records from SQL, or an outcome from advancing time.',
    why: 'Such an expectation would fail every run. Expectations about state, such as tables and offsets, are allowed on any step.',
  },
  'refused-statement': {
    means:
      'The statement is valid PostgreSQL, but inbox-sim cannot simulate it correctly or does not allow it in a step.',
    why: 'The simulator controls the schema, the clock and the settings of each session. Such a statement would bypass it, affect other scenarios or make runs differ. The message gives the reason and an alternative; "explain" describes each reason in detail.',
  },
  'several-statements': {
    means: 'The SQL has a second statement after a semicolon.',
    why: 'A crash, a lock or another session can come between two statements. A single step cannot be interrupted that way, so it would hide these failures.',
  },
  'schema-file': {
    means:
      'A file or folder named in "schema" or "include" cannot be read from the scenario\'s project, or has a migration that is invalid or not supported.',
    why: 'People share a scenario together with its project, so a file outside it would be missing. A path out of the project could also read any file on the machine.',
  },
  'not-simulated': {
    means: 'Kafka has this setting or value, but inbox-sim does not simulate it.',
    why: 'If inbox-sim accepted the setting and ignored it, you might think that it helped.',
  },
  'conflicting-settings': {
    means: 'Each setting is valid, but Kafka rejects the combination.',
    why: 'A real client would not start with these settings, so there is nothing to simulate.',
  },
  'wrong-code': {
    means:
      'A command in the code of a handler, an endpoint or a poller is malformed or misplaced, or a step names a line that sends no operation.',
    why: 'inbox-sim cannot tell what the line is meant to do.',
  },
  'wrong-challenge': {
    means:
      'The solution does not match the challenge type (break or fix), or refers to something that the scenario does not define.',
    why: "inbox-sim could not evaluate the student's attempt or show the solution.",
  },
  'knobs-conflict': {
    means: 'Each option is valid, but the program cannot use both.',
    why: 'The program would have to ignore one of them, and the run would differ from what the scenario says.',
  },
  'fault-never-fires': {
    means:
      'The step never reaches the operation that the fault targets: it sends it too few times, this variant does not send it, the step pauses earlier, or the sender has crashed.',
    why: 'A fault that never triggers makes the run inconclusive. Otherwise the program would seem to survive a failure that never happened.',
  },
  'never-produced': {
    means: 'The scenario defines an event, but no step sends it.',
    why: 'Either a step is missing, or the event is no longer needed.',
  },
  'postgres-spelling': {
    means: 'An expected row has a boolean or a timestamp in YAML format.',
    why: 'Rows are compared as PostgreSQL prints them: t and f for booleans, 2026-10-03 09:00:00+00 for timestamps. This row would never match.',
  },
  'unused-actor': {
    means: 'The scenario defines an actor or a process, but no step uses it.',
    why: 'Usually a step has the wrong name in it.',
  },
  'keyless-outbox': {
    means: 'The outbox has no column that the relay can use as the record key.',
    why: 'Without a key, events of one entity may go to different partitions, and key-order cannot check them. A generated column aggregate_id can mirror your own key column.',
  },
  'server-difference': {
    means:
      'The SQL reads a system catalog, or the name of a schema or of the database, which may differ from those on your server.',
    why: "The databases of a scenario are schemas of one real database, so public gets its database's name, and the catalogs list the objects of all of them. With one database and without --postgres URL, schemas keep their names.",
  },
  'ignored-role': {
    means: 'The schema has a policy, a function or a setting whose result depends on the role.',
    why: 'A scenario has no roles, and every session acts as the owner of the tables. To test a policy, remove its TO clause and add FORCE ROW LEVEL SECURITY to the table.',
  },
  'skipped-migration': {
    means: 'A file in the migrations folder is skipped, although it may be a migration.',
    why: 'The scenario would run on a schema that differs from yours, for example without a unique index. "inbox-sim show" lists the files that run. A file listed explicitly in "schema" always runs.',
  },
  'array-as-record': {
    means: "The service's input records file has only one line, which is a JSON array.",
    why: 'Each line is one record, so the service gets the whole array at once. Most services expect one record per item and skip an array.',
  },
  'bytes-as-json': {
    means: 'The record value is a mapping whose only key is "base64".',
    why: 'A mapping in "value" is sent as JSON, so the service gets that JSON instead of the decoded bytes.',
  },
  'unused-label': {
    means: 'The step has a label that no fault refers to.',
    why: 'A label marks the step at which a delayed request or reply arrives. An unused label may mean that a fault refers to the wrong step.',
  },
  'lost-words': {
    means: 'YAML read part of an unquoted string as a comment ("#" after a space) or an anchor ("&" at the start).',
    why: 'That part silently disappears from the report and the data. Quote the string to keep every character.',
  },
  'missing-translation': {
    means: 'Other texts of the scenario are in English and Russian, but this one is in one language only.',
    why: 'Some users will see this sentence in the wrong language. A scenario written entirely in one language gets no warning.',
  },
  'numeric-event-id': {
    means: 'The event_id in a record is a JSON number.',
    why: 'Checks match event ids as strings, and a text column stores "900". A record with a numeric id counts as having no event_id, unless its topic says "event-id: value.event_id".',
  },
  'no-event-id': {
    means: 'The event_id in a record is true, false, null, a list or a mapping.',
    why: 'Checks match event ids as strings. A record with any other event_id counts as having no event, so the invariants ignore it.',
  },
  'topic-without-ids': {
    means:
      'No record in the topic has an event id at the expected location: value.event_id, or the location set in "event-id".',
    why: 'Invariants match records with rows and with each other by the event id. Without it, a published event looks lost, and a duplicate looks new.',
  },
  'never-pending': {
    means:
      '"pending" names only a column, so a row counts as unpublished while that column is NULL. But the column is NOT NULL or has a default.',
    why: 'Every new row would count as published, and no-lost-event would report it as lost. List the values of an unpublished row instead.',
  },
  'suspicious-code': {
    means: 'A line of inline code has a likely mistake, such as a misspelled name or the syntax of another language.',
    why: 'PostgreSQL would reject the line, or the line would not do what it seems to. The code still runs as written.',
  },
  'unknown-placeholder': {
    means: 'A sentence in "losses" has a placeholder that no record or request has a field for.',
    why: 'A student who loses gets the default sentence instead.',
  },
  'unknown-command': {
    means: 'A line of inline code starts neither a command nor an SQL statement.',
    why: 'The line is sent to PostgreSQL, which rejects it or reads it as an alias in the statement above.',
  },
  'repeated-event-id': {
    means:
      'Records that look like different events share an event id: "count" is used twice for one event, "each" sends a constant id, or two events have the same event_id. The "records" of a topic count too.',
    why: 'An inbox and the invariants treat such records as duplicates of one event. For a deliberate duplicate, send the same event in two steps, without "count".',
  },
  'wall-clock': {
    means: 'The statement reads a random value, the id of a backend or the start time of the server.',
    why: 'The output would change from run to run. inbox-sim controls the clock and gen_random_uuid(), but not random() or pg_backend_pid().',
  },
  'plain-transaction-id': {
    means: 'The statement casts a transaction id column to text or a number.',
    why: 'Transaction ids depend on the history of the server, so inbox-sim renumbers them in the output. It finds them by column type. A cast hides the type, and the output then differs between servers.',
  },
  'wrong-template': {
    means: `A string in a service file has a \${...} that inbox-sim cannot resolve.`,
    why: `The service would get a wrong address. If the text is meant for the shell or for Spring, write $\${ instead of \${. "inbox-sim explain template" lists the templates.`,
  },
  todo: {
    means: 'A service file has an item under "todo": something that its draft could not take from the compose file.',
    why: 'Until it is resolved, the service may not start, or may connect to a real server. Do what the item says, and delete it.',
  },
  'unusable-file': {
    means:
      'A file or a folder that a service file or a course file names is missing, too large or in the wrong format.',
    why: 'Paths are relative to the folder of the file that names them. A course lesson must be a valid scenario. In a service\'s "setup", a plain path means SQL; write a command as {run: ...}.',
  },
  'ambiguous-date': {
    means: 'In a date in the initial rows, it is unclear which number is the day and which is the month.',
    why: 'PostgreSQL reads 02.01.2026 as February 1 unless DateStyle says otherwise. Write 2026-01-02, which means the same day everywhere.',
  },
  'dead-actor': {
    means: 'This process or actor crashed in an earlier step and has not been restarted.',
    why: 'The step will be skipped, and a skipped step makes the run inconclusive.',
  },
  'transaction-order': {
    means: 'The producer is in the wrong state for this step, so its client throws IllegalStateException.',
    why: 'A producer with a transactional.id needs init-transactions after every start, and sends only between begin-transaction and a commit or an abort. To show the error, add "expect: {error: IllegalStateException}".',
  },
  'records-never-race': {
    means: 'A fix challenge runs several instances of a consumer, but its topic has one partition.',
    why: 'The instances race only on the same record. A lost update needs two different records at once, so code with that bug would win.',
  },
  'never-compacted': {
    means: 'The topic is compacted, but all its records stay in the active segment.',
    why: 'The cleaner works only on closed segments. The broker closes one when a record arrives after segment.ms, which is 7 days by default.',
  },
  'no-effect': {
    means: 'A setting, a key or a step does nothing where it stands.',
    why: 'A reader would believe that it took effect. Add what it needs, or remove it. If a step is meant to change nothing, give it an "expect". An actor is a member of its group only with "subscribe: true"; write "subscribe: false" if it should read without joining.',
  },
  simplified: {
    means: 'The simulation does something else here than Kafka, its Java client or PostgreSQL would.',
    why: 'A simplification overrides something that the scenario says, so the story may be untrue. The message says what the real system does, and how to write that.',
  },
  'no-steps': {
    means: 'The scenario has no steps in any branch.',
    why: 'The checks would see only the initial state.',
  },
  'nothing-judged': {
    means: 'The scenario has no "invariants", "end" or "expect".',
    why: 'Without checks, every run is inconclusive. A scenario that cannot fail catches no bugs.',
  },
};
