// The grammar for input records and requests.

import { isMap } from 'yaml';
import { limits } from '../../common/base/limits.ts';
import { entries, mapping, oneOrMore, scalarOr, withSpan } from '../../common/yaml/collections.ts';
import { integer, type Read, type Rule, text, textMatching, trueOrFalse } from '../../common/yaml/rules.ts';
import { topicNamePattern } from '../../servers/kafka/protocol/topic-name.ts';
import { headerName, key, requiredKey } from './grammar-keys.ts';
import { serviceLimits } from './limits.ts';
import { expected } from './texts.ts';
import { anyText, dataRules } from './values.ts';

const { data, dataOrNull, json, payload } = dataRules('saved');

export const topicName = textMatching(topicNamePattern, 'topic-name');

const bytes = mapping({
  base64: key('The bytes in Base64.', anyText),
  file: key('The path to a file that contains the bytes.', text),
});

const dataOrBytes = scalarOr(dataOrNull, bytes);

/** A mapping that does not describe bytes is JSON, for a key with a schema. */
const recordKey: Rule<Read<typeof dataOrBytes> | Read<typeof payload>> = {
  expects: dataOrBytes.expects,
  schema: { anyOf: [dataOrBytes.schema, { type: 'object' }] },
  read(node, reader) {
    const isJson = isMap(node) && !node.has('base64') && !node.has('file');
    return (isJson ? payload : dataOrBytes).read(node, reader);
  },
};

export const schemaKeys = {
  schema: key(
    'The file with the Avro, Protobuf or JSON schema of the values. If it refers to other files, list those first.',
    oneOrMore(text),
  ),
  'key-schema': key('The file with the schema of the keys. Without it, keys are sent as text.', oneOrMore(text)),
};

const savedParts = {
  body: textMatching(/^(?:body|json(?:\.[^.\s[\]]+)*|header\.[\w-]+)$/, expected.partOfResponse),
  output: textMatching(/^(?:output|json(?:\.[^.\s[\]]+)*)$/, expected.partOfOutput),
};

/** The rule for `save`. `whole` is the keyword that selects the entire reply. */
export const save = (whole: keyof typeof savedParts) =>
  withSpan(entries(textMatching(/^[A-Za-z_][\w-]{0,99}$/, expected.savedName), savedParts[whole], expected.saved));

const repeat = key(
  'The number of copies in the long-backlog schedule. ${n} counts them from 1, and ${n.uuid} is that number as a UUID. Other schedules send only the first copy.',
  integer(2, serviceLimits.copies),
);

export const send = mapping({
  topic: requiredKey('The topic to produce the record to.', topicName),
  key: key('The record key, as text or bytes. By default, the record has no key.', recordKey),
  value: key(
    'The record value. A mapping or a list is encoded as JSON, a string is sent as is, and null is a tombstone.',
    payload,
  ),
  bytes: key('A binary value instead of "value", such as Protobuf.', bytes),
  file: key('A JSONL file instead of "value": each line is one record.', text),
  headers: key(
    'The record headers, each as text or bytes. To repeat a name, write a list of mappings.',
    oneOrMore(entries(data, dataOrBytes)),
  ),
  partition: key(
    'The target partition. By default it is derived from the key, as in the Java client; a record without a key goes to partition 0.',
    integer(0, limits.partitions - 1),
  ),
  ...schemaKeys,
  repeat,
});

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
const method = (verb: string) => key(`Sends a ${verb} request to this path.`, data);

export const http = mapping({
  to: key('The process that receives the request. Needed only if there are several.', text),
  get: method('GET'),
  post: method('POST'),
  put: method('PUT'),
  patch: method('PATCH'),
  delete: method('DELETE'),
  json: key('The request body, as JSON.', json),
  form: key('The request body, as form fields.', withSpan(entries(data, data))),
  body: key('The request body, as text.', data),
  bytes: key('The request body, as bytes.', bytes),
  headers: key('The request headers.', entries(headerName, data)),
  save: key('Response values to save for later inputs: body, json.PATH or header.NAME.', save('body')),
  idempotent: key(
    'Set to "true" if a repeat of the request must have no effect, or to "false" if verify must never repeat it.',
    trueOrFalse,
  ),
  repeat,
});

export type ParsedSend = Read<typeof send>;
export type ParsedHttp = Read<typeof http>;
export type ParsedBytes = Read<typeof bytes>;
export type ParsedSave = Read<ReturnType<typeof save>>;
