import { entries, mapping } from '../../common/yaml/collections.ts';
import { integer, orNothing, type Read, text, textMatching } from '../../common/yaml/rules.ts';
import { fixedPort, headerName, key } from './grammar-keys.ts';
import { expected } from './texts.ts';
import { dataRules } from './values.ts';

const { data, json } = dataRules('stubs');

const responseKeys = {
  status: key('The response status. The default is 200.', integer(200, 599)),
  json: key('The response body, as JSON. The default is an empty object.', json),
  body: key('The response body, as text.', data),
  file: key('The path to a file that is sent unchanged as the response body.', text),
  'content-type': key(
    'The response content type, if it is not JSON or plain text.',
    textMatching(/^[ -~]+$/, expected.headerValue),
  ),
  headers: key('The response headers.', entries(headerName, data)),
};

export const routePattern = textMatching(/^(?:[A-Z]+ )?\/[^\s?#{}]{0,500}$/, expected.route);

const route = mapping(responseKeys);

export const stub = mapping({
  ...responseKeys,
  routes: key(
    'Responses by method and path, such as "GET /users/*". The first matching route is used. Other requests get the stub\'s default response, or 404 if it has none.',
    entries(routePattern, orNothing(route), expected.routes),
  ),
  port: fixedPort,
});

export type ParsedStub = Read<typeof stub>;
export type ParsedStubResponse = Read<typeof route>;
