// The records and the requests of the input.

import { limits } from '../../common/base/limits.js';
import { entries, located, mapping, oneOrMore, scalarOr } from '../../common/yaml/collections.js';
import { integer, matching, type Read, text, trueOrFalse } from '../../common/yaml/rules.js';
import { topicNamePattern } from '../../servers/kafka/protocol/topic-name.js';
import { key, requiredKey } from './grammar-keys.js';
import { expected } from './texts.js';
import { anyText, dataRules } from './values.js';

const { data, dataOrNull, json, payload } = dataRules('saved');

export const topicName = matching(topicNamePattern, 'topic-name');

const bytes = mapping({
  base64: key('The bytes in Base64.', anyText),
  file: key('A file of yours that has the bytes.', text),
});

const dataOrBytes = scalarOr(dataOrNull, bytes);

const savedParts = {
  body: matching(/^(?:body|json(?:\.[^.\s[\]]+)*|header\.[\w-]+)$/, expected.partOfResponse),
  output: matching(/^(?:output|json(?:\.[^.\s[\]]+)*)$/, expected.partOfOutput),
};

/** `whole` is the word for the whole reply. */
export const save = (whole: keyof typeof savedParts) =>
  located(entries(matching(/^[A-Za-z_][\w-]{0,99}$/, expected.savedName), savedParts[whole], expected.saved));

export const send = mapping({
  topic: requiredKey('The topic that gets the record.', topicName),
  key: key('The key of the record, as text or as bytes. By default it has none.', dataOrBytes),
  value: key('A mapping or a list becomes JSON, a string stays as it is, and null is a tombstone.', payload),
  bytes: key('A binary value instead of "value", such as Protobuf.', bytes),
  file: key('A JSONL file instead of "value": each line is one record.', text),
  headers: key(
    'The headers of the record, each as text or as bytes. To repeat a name, write a list of mappings.',
    oneOrMore(entries(data, dataOrBytes)),
  ),
  partition: key(
    'By default the key chooses it, as in the Java client, and a record without a key goes to 0.',
    integer(0, limits.partitions - 1),
  ),
});

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
const method = (verb: string) => key(`Sends a ${verb} request to this path.`, data);

export const http = mapping({
  to: key('The process that gets the request. Needed only if there are several.', text),
  get: method('GET'),
  post: method('POST'),
  put: method('PUT'),
  patch: method('PATCH'),
  delete: method('DELETE'),
  json: key('The body of the request, as JSON.', json),
  form: key('The body of the request, as the fields of a form.', located(entries(data, data))),
  body: key('The body of the request, as text.', data),
  bytes: key('The body of the request, as bytes.', bytes),
  headers: key('The headers of the request.', entries(matching(/^[\w!#$%&'*+.^`|~-]+$/, expected.headerName), data)),
  save: key('Parts of the response, for later inputs: body, json.PATH or header.NAME.', save('body')),
  idempotent: key(
    'With "true", the service promises that the same request twice does no harm, and that is tried.',
    trueOrFalse,
  ),
});

export type ReadSend = Read<typeof send>;
export type ReadHttp = Read<typeof http>;
export type ReadBytes = Read<typeof bytes>;
export type ReadSave = Read<ReturnType<typeof save>>;
