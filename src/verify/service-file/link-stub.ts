import type { Reader } from '../../common/yaml/reader.js';
import { bytesToContent } from './bytes.js';
import type { ParsedStub, ParsedStubResponse } from './grammar-stub.js';
import { contentTypes, reportTemplate } from './link-parts.js';
import type { Route } from './service.js';
import type { ServiceFiles } from './service-files.js';
import { templateNames } from './template.js';
import { findTemplateProblems, type TemplateScope } from './template-check.js';
import { expected } from './texts.js';

interface StubScope {
  readonly templates: TemplateScope;
  readonly files: ServiceFiles;
  readonly reader: Reader;
}

const bodyKeys = ['json', 'body', 'file'] as const;

/** The stub's top-level response becomes a final catch-all route. A stub without routes always gets one. */
export function linkRoutes(stub: ParsedStub | null, scope: StubScope): Route[] {
  const routes = (stub?.routes ?? []).map(({ name, value }) => {
    // The name is `/path` or `METHOD /path`.
    const [path = '', method = null] = name.value.split(' ').reverse();
    return { method, path, ...linkResponse(value, scope) };
  });
  const hasDefaultResponse =
    routes.length === 0 || (['status', 'content-type', ...bodyKeys] as const).some((key) => stub?.[key]);
  return hasDefaultResponse ? [...routes, { method: null, path: '**', ...linkResponse(stub, scope) }] : routes;
}

function linkResponse(
  parsed: ParsedStubResponse | null,
  { templates, files, reader }: StubScope,
): Omit<Route, 'method' | 'path'> {
  const [, secondBody] = bodyKeys.flatMap((key) => parsed?.[key] ?? []);
  if (secondBody) reader.wrongValue(secondBody.span, expected.atMostOneOf(bodyKeys));
  const inlineBody = parsed?.json ?? parsed?.body;
  for (const name of new Set(templateNames(inlineBody?.value ?? '')))
    for (const { why } of findTemplateProblems(`\${${name}}`, templates, 'file'))
      if (inlineBody) reportTemplate(name, why, inlineBody.span, reader);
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
  };
}
