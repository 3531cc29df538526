import { limits } from '../../common/base/limits.ts';
import { enumValueCode } from '../../common/model/expected.ts';
import { entries, list, mapping, oneOrMore, scalarOr, shorthand, withSpan } from '../../common/yaml/collections.ts';
import { withRenamedKey } from '../../common/yaml/renamed-key.ts';
import { integer, oneOf, orNothing, type Read, text, textMatching, trueOrFalse } from '../../common/yaml/rules.ts';
import { databaseProblems } from './database-texts.ts';
import { expectation } from './grammar-expect.ts';
import { http, save, schemaKeys, send, topicName } from './grammar-input.ts';
import { fixedPort, key, requiredKey } from './grammar-keys.ts';
import { stub } from './grammar-stub.ts';
import { knownOutcomes, policies, triggers } from './service.ts';
import { expected } from './texts.ts';
import { anyText, timeoutRule } from './values.ts';

// The grammar checks only the structure of a service file. `link.ts` then resolves names and reads the referenced
// files.

/** Names cannot contain dots, because templates use them as separators, as in `processes.api.port`. */
const name = textMatching(/^[\p{L}\p{N}][\p{L}\p{N}_-]{0,99}$/u, 'actor-name');

/** Names must be valid shell identifiers, because the shell drops other variables. */
const variables = entries(textMatching(/^[A-Za-z_]\w*$/, expected.variable), anyText, expected.variables);

const command = {
  run: requiredKey(
    'A command for /bin/sh. It must stay in the foreground: when it exits, its child processes are killed.',
    text,
  ),
  cwd: key('The working directory. The default is the directory that contains the service file.', text),
  env: key('Environment variables for this command only. They override the top-level "env".', variables),
  database: key(
    'The entry in "databases" that DATABASE_URL points to, or "none". For a setup command, the default is the database being set up.',
    text,
  ),
};

const setup = key(
  'The SQL files, migration folders and commands that prepare the database, in order.',
  oneOrMore(scalarOr(text, mapping(command))),
);

const databaseName = textMatching(/^\w[\w-]{0,62}$/, databaseProblems.name);

const helper = key(
  'Set to "true" for a dependency that is not under test, such as Redis or a mock. It starts before the service, once per schedule, and no faults are injected into it.',
  trueOrFalse,
);

/** A relative path of up to 200 characters that has no `..` segment, and does not end in an empty or `.` segment. */
const filePath = textMatching(/^(?!(?:.*\/)?\.{0,2}$)(?!\/)(?!(?:.*\/)?\.\.\/).{1,200}$/, expected.filePath);
const file = scalarOr(
  anyText,
  mapping({ from: requiredKey('The path to a file with the content, which may include templates.', text) }),
);

const postgres = scalarOr(
  oneOf(enumValueCode, ['none']),
  mapping({
    port: fixedPort,
    connects: key(
      'When the service first connects: at-start or later. Detected by default. With "at-start", no input is sent before a connection.',
      oneOf(enumValueCode, ['at-start', 'later']),
    ),
  }),
);

const credential = textMatching(/^(?!.*\$\{)\P{Cc}{1,1000}$/u, expected.credential);

const kafka = mapping({
  port: fixedPort,
  username: key(
    'The user name for SCRAM, if the service cannot be given ${kafka.username}. The default is inbox_sim.',
    credential,
  ),
  password: key(
    'The password for SCRAM, if the service cannot be given ${kafka.password}. The default is inbox_sim.',
    credential,
  ),
});

const input = mapping({
  send: key('Produces one record, or all records in a file, to a topic.', send),
  http: key('Sends an HTTP request to a process.', http),
  run: key('Runs a /bin/sh command as a client of the service. Exit code 0 means success.', text),
  cwd: command.cwd,
  env: command.env,
  database: command.database,
  save: key("Values from the command's output to save for later inputs: output or json.PATH.", save('output')),
  idempotent: key('Set to "true" if the command is safe to repeat. verify then also runs it twice.', trueOrFalse),
  atomic: key(
    'Whether a failed command must apply either all of its side effects or none. If unset, a partial result is reported as a question.',
    trueOrFalse,
  ),
});

const topic = mapping({
  partitions: key(
    'The number of partitions. The default is 1. With an explicit 1, no schedule adds more.',
    integer(1, limits.partitions),
  ),
  ordered: key(
    'Set to "true" to report out-of-order events with the same key as a failure instead of a warning. Set to "false" to skip the key check.',
    trueOrFalse,
  ),
  ...schemaKeys,
});

const elsewhere = oneOf(enumValueCode, ['elsewhere']);

const knownBug = mapping({
  is: requiredKey(
    'The outcomes that the bug causes, such as lost or duplicated.',
    oneOrMore(oneOf(enumValueCode, knownOutcomes)),
  ),
  in: key('The tables, topics and stubs that differ.', oneOrMore(text)),
  origin: key(
    'The tables, topics and stubs in which the difference starts. Without "in", the entry also accepts whatever follows from it.',
    oneOrMore(text),
  ),
  pending: key(
    'The tables that still hold the unfinished work. If it is gone or marked as done, the item does not apply.',
    oneOrMore(text),
  ),
  after: requiredKey(
    'What triggers the bug: kill, error, repeat, overlap, poison or stress.',
    oneOrMore(oneOf(enumValueCode, triggers)),
  ),
});

const serviceKeys = {
  todo: key(
    'What remains to be done in a draft. verify does not start while the list has items.',
    orNothing(list(text)),
  ),
  setup,
  databases: key(
    'Several databases by name, each with its own "setup". Use it instead of the top-level "setup".',
    withSpan(entries(databaseName, orNothing(mapping({ setup })), databaseProblems.count)),
  ),
  topics: key(
    'Topics by name. Any other topic that the service needs is created with one partition.',
    entries(topicName, topic),
  ),
  env: key('Environment variables for every process and setup command.', variables),
  'env-files': key(
    'Env files by name. They are read when verify starts, and a process gets only the values that templates refer to.',
    entries(name, text),
  ),
  files: key(
    "Config files by path. For each schedule, they are written to a temporary directory with that schedule's addresses filled in.",
    entries(filePath, file),
  ),
  processes: requiredKey(
    "The service's processes by name, in startup order.",
    withSpan(entries(name, shorthand('run', mapping({ ...command, port: fixedPort, helper })), expected.processes)),
  ),
  stubs: key(
    "Stubs for the service's HTTP dependencies, by name. A stub responds to every call and records it.",
    withSpan(entries(name, orNothing(stub))),
  ),
  postgres: key('How the service uses PostgreSQL. Write "none" if it has no database.', postgres),
  kafka: key('How the service connects to Kafka.', kafka),
  registry: key(
    'How the service connects to the schema registry, which starts if a schema or ${registry.url} is used.',
    mapping({ port: fixedPort }),
  ),
  input: requiredKey('The records, requests and commands to send to the service, in order.', withSpan(list(input))),
  expect: key(
    'Optional assertions about the final state of the baseline: counts of events and calls, and results of SQL queries.',
    oneOrMore(expectation),
  ),
  ignore: key('Tables, columns, topics and fields that are not compared, such as outbox.note.', oneOrMore(text)),
  compare: key(
    'Tables, columns, topics and fields that are always compared, even if they look like metadata, such as contracts.version.',
    oneOrMore(text),
  ),
  relay: key('Set to "elsewhere" if the outbox relay is not one of the processes in this file.', elsewhere),
  offsets: key(
    'Set to "elsewhere" if the consumers store their offsets outside Kafka, for example in a table.',
    elsewhere,
  ),
  instances: key(
    'Set to 1 if two instances of the service never run at the same time, even during a deployment.',
    integer(1, 1000),
  ),
  known: key(
    'Known bugs that should not fail verification. Copy each entry from the "Mark as known" line of the report.',
    list(knownBug),
  ),
  isolate: key(
    'Whether the service can reach only the test servers, and its changes to files are discarded. That is the default, where the system allows it. "true" requires it.',
    trueOrFalse,
  ),
  'keep-writes': key(
    'Existing files and folders whose changes are kept despite isolation, such as a folder for logs. All schedules share them.',
    oneOrMore(text),
  ),
  'recovery-timeout': key(
    'How long to wait for the service to recover before a difference is reported. The default is 70s. It must exceed your timers and retry backoffs.',
    timeoutRule,
  ),
  'start-timeout': key('How long the service may take to start. The default is 60s.', timeoutRule),
  'watch-time': key(
    'How long to watch the idle service for late work, such as an in-memory timer. The default is 3s after a fault, and 8s in the baseline.',
    timeoutRule,
  ),
  parallel: key(
    'Set to "false" to run schedules one at a time. Use it if service instances would share a resource, such as a kept file.',
    trueOrFalse,
  ),
  'on-poison': key(
    'The intended behavior for a poison record or a refused request, if the service does not dead-letter it: "blocks", "drops" or "both".',
    oneOf(enumValueCode, ['blocks', 'drops', 'both']),
  ),
  'on-slow-dependency': key(
    'Set to "blocks" if one slow write or call is meant to delay all later work, as in a relay that keeps a total order.',
    oneOf(enumValueCode, [policies['head-of-line'].value]),
  ),
  'on-consumer-crash': key(
    'Set to "waits" if the partitions of a crashed consumer are meant to stay unread for minutes, until its session expires.',
    oneOf(enumValueCode, [policies['long-session'].value]),
  ),
  'on-fetch-error': key(
    'Set to "stops" if the service is meant to exit when the broker returns an error for a fetch.',
    oneOf(enumValueCode, [policies['stops-on-fetch-error'].value]),
  ),
  'on-retention': key(
    'Set to "stops" if the service is meant to exit when retention has deleted records that it did not consume.',
    oneOf(enumValueCode, [policies['stops-after-retention'].value]),
  ),
  'on-restart': key(
    'Set to "skips" if a restarted consumer is meant to skip the records that it has not processed, as a live feed does.',
    oneOf(enumValueCode, [policies['skips-records'].value]),
  ),
  'on-call-failure': key(
    'Set to "gives-up" if a call that is rate-limited or times out is meant to be left out, or to leave its status pending.',
    oneOf(enumValueCode, [policies['gives-up'].value]),
  ),
  'on-refusal': key(
    'Set to "ignores" if a call that gets HTTP 400 is meant to leave the same tables and events as one that succeeds.',
    oneOf(enumValueCode, [policies['ignores-refusal'].value]),
  ),
  'on-bad-input': key(
    'Set to "spreads" if a refused input, a tombstone or an empty object is meant to change the result of other inputs.',
    oneOf(enumValueCode, [policies['affects-others'].value]),
  ),
  'on-late-copy': key(
    'Set to "overwrites" if a copy of an old input is meant to replace what later inputs wrote.',
    oneOf(enumValueCode, [policies.overwritten.value]),
  ),
};

export const serviceFileGrammar = withRenamedKey('patience', 'recovery-timeout', mapping(serviceKeys, 'service'));

export type ParsedService = Read<typeof serviceFileGrammar>;
export type ParsedInput = Read<typeof input>;
export type ParsedCommand = Read<ReturnType<typeof mapping<typeof command>>>;
export type ParsedVariables = Read<typeof variables>;
