import { limits } from '../../common/base/limits.js';
import {
  entries,
  list,
  located,
  mapping,
  oneOrMore,
  optional,
  required,
  scalarOr,
  shorthand,
} from '../../common/yaml/collections.js';
import {
  described,
  integer,
  matching,
  oneOf,
  orNothing,
  type Read,
  type Rule,
  text,
  trueOrFalse,
} from '../../common/yaml/rules.js';
import { topicNamePattern } from '../../servers/kafka/protocol/topic-name.js';
import { databaseProblems } from './database-texts.js';
import { knownOutcomes, triggers } from './service.js';
import { expected } from './texts.js';
import { anyText, data, dataOrNull, json, payload, wait } from './values.js';

// The grammar checks only the shape of a service file. `link.ts` checks the names and reads the files afterwards.

const topicName = matching(topicNamePattern, 'topic-name');
const partition = integer(0, limits.partitions - 1);

const key = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

/** No dots, because a template names a part as `processes.api.port`. */
const name = matching(/^[\p{L}\p{N}][\p{L}\p{N}_-]{0,99}$/u, 'actor-name');

/** A shell drops a variable with any other name. */
const variables = entries(matching(/^[A-Za-z_]\w*$/, expected.variable), anyText, expected.variables);

const fixedPort = key(
  'Only for a port that is written into the code of the service. Without isolation it must be free, and schedules run one at a time.',
  integer(1, 65_535),
);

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

const filePath = matching(/^(?!(?:.*\/)?\.{0,2}$)(?!\/)(?!(?:.*\/)?\.\.\/).{1,200}$/, expected.filePath);
const file = scalarOr(
  anyText,
  mapping({ from: requiredKey('A file of yours that has the text, with its templates.', text) }),
);

const stub = mapping({
  status: key('The status of every answer. The default is 200.', integer(200, 599)),
  json: key('The body of every answer, as JSON. The default is an empty object.', json),
  body: key('The body of every answer, as text.', data),
  'content-type': key(
    'The type of the answer, if it is not JSON or plain text.',
    matching(/^[ -~]+$/, expected.headerValue),
  ),
  port: fixedPort,
});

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

const send = mapping({
  topic: requiredKey('The topic that gets the record.', topicName),
  key: key('The key of the record. By default it has none.', dataOrNull),
  value: key('A mapping or a list becomes JSON, a string stays as it is, and null is a tombstone.', payload),
  file: key('A JSONL file instead of "value": each line is one record.', text),
  headers: key(
    'The headers of the record. To repeat a name, write a list of mappings.',
    oneOrMore(entries(data, dataOrNull)),
  ),
  partition: key(
    'By default the key chooses it, as in the Java client, and a record without a key goes to 0.',
    partition,
  ),
});

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
const method = (verb: string) => key(`Sends a ${verb} request to this path.`, data);

const http = mapping({
  to: key('The process that gets the request. Needed only if there are several.', text),
  get: method('GET'),
  post: method('POST'),
  put: method('PUT'),
  patch: method('PATCH'),
  delete: method('DELETE'),
  json: key('The body of the request, as JSON.', json),
  form: key('The body of the request, as the fields of a form.', located(entries(data, data))),
  body: key('The body of the request, as text.', data),
  headers: key('The headers of the request.', entries(matching(/^[\w!#$%&'*+.^`|~-]+$/, expected.headerName), data)),
  idempotent: key(
    'With "true", the service promises that the same request twice does no harm, and that is tried.',
    trueOrFalse,
  ),
});

const input = mapping({
  send: key('Puts a record, or the records of a file, into a topic.', send),
  http: key('Sends an HTTP request to a process.', http),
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
    located(entries(name, shorthand('run', mapping({ ...command, port: fixedPort })), expected.processes)),
  ),
  stubs: key(
    'The HTTP peers of the service by name. A stub answers every call and counts it.',
    located(entries(name, orNothing(stub))),
  ),
  postgres: key('How the service uses PostgreSQL. Write "none" if it has no database.', postgres),
  kafka: key('How the service finds Kafka.', mapping({ port: fixedPort })),
  input: requiredKey('The records and requests that the service gets, one after another.', located(list(input))),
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
    'With "false", schedules run one at a time. Use it if the copies of the service would share something, such as Redis.',
    trueOrFalse,
  ),
});

export type ReadService = Read<typeof serviceFile>;
export type ReadInput = Read<typeof input>;
export type ReadSend = Read<typeof send>;
export type ReadHttp = Read<typeof http>;
export type ReadStub = Read<typeof stub>;
export type ReadCommand = Read<ReturnType<typeof mapping<typeof command>>>;
export type ReadVariables = Read<typeof variables>;
