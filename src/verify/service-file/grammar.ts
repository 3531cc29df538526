import { limits } from '../../common/base/limits.js';
import { entries, list, located, mapping, oneOrMore, scalarOr, shorthand } from '../../common/yaml/collections.js';
import { integer, matching, oneOf, orNothing, type Read, text, trueOrFalse } from '../../common/yaml/rules.js';
import { databaseProblems } from './database-texts.js';
import { http, save, send, topicName } from './grammar-input.js';
import { fixedPort, key, requiredKey } from './grammar-keys.js';
import { stub } from './grammar-stub.js';
import { knownOutcomes, triggers } from './service.js';
import { expected } from './texts.js';
import { anyText, wait } from './values.js';

// The grammar checks only the shape of a service file. `link.ts` checks the names and reads the files afterwards.

/** No dots, because a template names a part as `processes.api.port`. */
const name = matching(/^[\p{L}\p{N}][\p{L}\p{N}_-]{0,99}$/u, 'actor-name');

/** A shell drops a variable with any other name. */
const variables = entries(matching(/^[A-Za-z_]\w*$/, expected.variable), anyText, expected.variables);

const command = {
  run: requiredKey(
    'A command for /bin/sh. It must stay in the foreground: when it ends, its children are killed.',
    text,
  ),
  cwd: key('The working folder. The default is the folder of the service file.', text),
  env: key('Variables for this command only. They replace those of the top level.', variables),
  database: key(
    'Which of "databases" its DATABASE_URL leads to, or "none". A setup command has the one that it prepares.',
    text,
  ),
};

const setup = key(
  'What prepares the database, in order: SQL files, folders of migrations and commands.',
  oneOrMore(scalarOr(text, mapping(command))),
);

const databaseName = matching(/^\w[\w-]{0,62}$/, databaseProblems.name);

const helper = key(
  'With "true", it is not under test, like Redis or a mock: it starts before the service, anew for each schedule, and no fault reaches it.',
  trueOrFalse,
);

const filePath = matching(/^(?!(?:.*\/)?\.{0,2}$)(?!\/)(?!(?:.*\/)?\.\.\/).{1,200}$/, expected.filePath);
const file = scalarOr(
  anyText,
  mapping({ from: requiredKey('A file of yours that has the text, with its templates.', text) }),
);

const postgres = scalarOr(
  oneOf('knob-value', ['none']),
  mapping({
    port: fixedPort,
    connects: key(
      'When the service first connects: at-start (the default) or later. With "later", input does not wait for a connection.',
      oneOf('knob-value', ['at-start', 'later']),
    ),
  }),
);

const input = mapping({
  send: key('Puts a record, or the records of a file, into a topic.', send),
  http: key('Sends an HTTP request to a process.', http),
  run: key('Runs a command for /bin/sh as a client of the service. It has succeeded if it exits with 0.', text),
  cwd: command.cwd,
  env: command.env,
  database: command.database,
  save: key('Parts of what the command prints, for later inputs: output, or json.PATH.', save('output')),
  idempotent: key('With "true", running the command twice does no harm, and that is tried.', trueOrFalse),
  atomic: key(
    'Whether a command that fails must have made all of its changes or none. Without it, a part of them is a question.',
    trueOrFalse,
  ),
});

const topic = mapping({
  partitions: key('The number of partitions. The default is 1.', integer(1, limits.partitions)),
  ordered: key('With "true", events of one key that change places are a failure, and not a warning.', trueOrFalse),
});

const elsewhere = oneOf('knob-value', ['elsewhere']);

const knownBug = mapping({
  is: requiredKey(
    'The outcomes with which the bug shows, such as lost.',
    oneOrMore(oneOf('knob-value', knownOutcomes)),
  ),
  in: key('The tables, topics and stubs that differ.', oneOrMore(text)),
  after: requiredKey(
    'What sets it off: kill, error, repeat, overlap or poison.',
    oneOrMore(oneOf('knob-value', triggers)),
  ),
});

export const serviceFile = mapping({
  setup,
  databases: key(
    'Several databases by name, each with its own "setup". It replaces the "setup" of the top level.',
    located(entries(databaseName, orNothing(mapping({ setup })), databaseProblems.count)),
  ),
  topics: key(
    'Topics by name. Any other topic gets one partition, if the service turns out to need it.',
    entries(topicName, topic),
  ),
  env: key('Variables for every process and setup command.', variables),
  files: key(
    'Config files by path. Each schedule gets them in a temporary folder, with its own addresses.',
    entries(filePath, file),
  ),
  processes: requiredKey(
    'The processes of the service by name, in the order in which they start.',
    located(entries(name, shorthand('run', mapping({ ...command, port: fixedPort, helper })), expected.processes)),
  ),
  stubs: key(
    'The HTTP peers of the service by name. A stub answers every call and counts it.',
    located(entries(name, orNothing(stub))),
  ),
  postgres: key('How the service uses PostgreSQL. Write "none" if it has no database.', postgres),
  kafka: key('How the service finds Kafka.', mapping({ port: fixedPort })),
  input: requiredKey(
    'The records, requests and commands that the service gets, one after another.',
    located(list(input)),
  ),
  ignore: key('Tables, columns, topics and fields that are not compared, such as outbox.note.', oneOrMore(text)),
  compare: key(
    'Tables, columns, topics and fields that are compared, whatever their names suggest, such as contracts.version.',
    oneOrMore(text),
  ),
  relay: key('Write "elsewhere" if no process of this file sends the outbox.', elsewhere),
  offsets: key('Write "elsewhere" if the consumers keep their offsets outside Kafka, as in a table.', elsewhere),
  copies: key(
    'Write 1 if two copies of the service never run at once, not even during a deployment.',
    integer(1, 1000),
  ),
  'on-poison': key(
    'What the service is meant to do with a record that it cannot handle, if it does not keep it: "blocks" or "drops".',
    oneOf('knob-value', ['blocks', 'drops']),
  ),
  known: key(
    'The bugs that you live with, one to a line, as the report offers them. They do not fail.',
    list(knownBug),
  ),
  isolate: key(
    'With "true", each copy of the service runs in a network of its own, and reaches only the servers of verify. Needs Linux.',
    trueOrFalse,
  ),
  patience: key(
    'How long a difference must last before it counts. The default is 70s; it must outlast your leases and back-offs.',
    wait,
  ),
  'start-timeout': key('How long the service may take to start. The default is 60s.', wait),
  parallel: key(
    'With "false", schedules run one at a time. Use it if the copies of the service would share something, such as a file.',
    trueOrFalse,
  ),
});

export type ReadService = Read<typeof serviceFile>;
export type ReadInput = Read<typeof input>;
export type ReadCommand = Read<ReturnType<typeof mapping<typeof command>>>;
export type ReadVariables = Read<typeof variables>;
