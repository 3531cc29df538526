import type { Located, Reader } from '../../common/yaml/reader.ts';
import { bytesToContent } from './bytes.ts';
import type { ParsedStub, ParsedStubResponse } from './grammar-stub.ts';
import { contentTypes, reportTemplate } from './link-parts.ts';
import type { Route, RoutePattern } from './service.ts';
import type { ServiceFiles } from './service-files.ts';
import { dependsOnCall, templateNames } from './template.ts';
import { findTemplateProblems, type TemplateScope } from './template-check.ts';
import { expected } from './texts.ts';

interface StubScope {
  readonly templates: TemplateScope;
  readonly files: ServiceFiles;
  readonly reader: Reader;
}

const bodyKeys = ['json', 'body', 'file'] as const;

/** The text is `/path` or `METHOD /path`. */
export function parseRoute(text: string): RoutePattern {
  const [path = '', method = null] = text.split(' ').reverse();
  return { method, path };
}

/** The stub's top-level response becomes a final catch-all route. A stub without routes always gets one. */
export function linkRoutes(stub: ParsedStub | null, scope: StubScope): Route[] {
  const routes = (stub?.routes ?? []).map(({ name, value }) => ({
    ...parseRoute(name.value),
    ...linkResponse(value, scope),
  }));
  const hasDefaultResponse =
    routes.length === 0 || (['status', 'content-type', 'headers', ...bodyKeys] as const).some((key) => stub?.[key]);
  return hasDefaultResponse ? [...routes, { method: null, path: '**', ...linkResponse(stub, scope) }] : routes;
}

function checkAddresses({ value, span }: Located<string>, { templates, reader }: StubScope): void {
  for (const name of new Set(templateNames(value).filter((candidate) => !dependsOnCall(candidate))))
    for (const { why } of findTemplateProblems(`\${${name}}`, templates, 'file'))
      reportTemplate(name, why, span, reader);
}

function linkResponse(parsed: ParsedStubResponse | null, scope: StubScope): Omit<Route, 'method' | 'path'> {
  const { files, reader } = scope;
  const [, secondBody] = bodyKeys.flatMap((key) => parsed?.[key] ?? []);
  if (secondBody) reader.wrongValue(secondBody.span, expected.atMostOneOf(bodyKeys));
  const inlineBody = parsed?.json ?? parsed?.body;
  const headers = parsed?.headers ?? [];
  for (const text of [...(inlineBody ? [inlineBody] : []), ...headers.map(({ value }) => value)])
    checkAddresses(text, scope);
  const bytes = parsed?.file && files.bytes(parsed.file);
  const { text, isBinary } = bytes ? bytesToContent(bytes) : { text: inlineBody?.value ?? '{}', isBinary: false };
  const isJson = parsed?.file ? /\.json$/i.test(parsed.file.value) : !parsed?.body;
  let format: 'json' | 'bytes' | 'body' = 'body';
  if (isJson) format = 'json';
  else if (isBinary) format = 'bytes';
  return {
    status: parsed?.status?.value ?? 200,
    contentType: parsed?.['content-type']?.value ?? contentTypes[format],
    body: text,
    isBinary,
    ...(parsed?.json && templateNames(text).some(dependsOnCall) && { syntax: 'json' }),
    ...(headers.length > 0 && { headers: headers.map(({ name, value }) => [name.value, value.value] as const) }),
  };
}
