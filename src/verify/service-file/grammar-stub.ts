import { entries, mapping } from '../../common/yaml/collections.js';
import { integer, matching, orNothing, type Read, text } from '../../common/yaml/rules.js';
import { fixedPort, key } from './grammar-keys.js';
import { expected } from './texts.js';
import { dataRules } from './values.js';

const { data, json } = dataRules('stubs');

const answer = {
  status: key('The status of the answer. The default is 200.', integer(200, 599)),
  json: key('The body of the answer, as JSON. The default is an empty object.', json),
  body: key('The body of the answer, as text.', data),
  file: key('A file of yours that has the body of the answer, byte for byte.', text),
  'content-type': key(
    'The type of the answer, if it is not JSON or plain text.',
    matching(/^[ -~]+$/, expected.headerValue),
  ),
};

const route = mapping(answer);

export const stub = mapping({
  ...answer,
  routes: key(
    'Answers by method and path, such as "GET /users/*". The first that fits wins. Other calls get the answer of the stub itself, or 404 if it has none.',
    entries(matching(/^(?:[A-Z]+ )?\/[^\s?#{}]{0,500}$/, expected.route), orNothing(route), expected.routes),
  ),
  port: fixedPort,
});

export type ReadStub = Read<typeof stub>;
export type ReadAnswer = Read<typeof route>;
