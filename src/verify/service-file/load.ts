import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { locateInFile, openDocument, reportOddCharacters, sortAndDeduplicate } from '../../common/yaml/document.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import type { Reader } from '../../common/yaml/reader.ts';
import { serviceFileGrammar } from './grammar.ts';
import { ServiceLinker } from './link.ts';
import type { Service } from './service.ts';
import type { LoaderHost } from './service-files.ts';
import { expected, templateProblems } from './texts.ts';

export type LoadedService =
  | { readonly kind: 'service'; readonly service: Service; readonly warnings: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/**
 * Parses and validates a service file without running anything. For an invalid file, returns diagnostics in source
 * order instead of throwing.
 */
export function loadService(file: string, source: string, host: LoaderHost): LoadedService {
  const text = normalizeSource(source);
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics')
    return { ...opened, diagnostics: opened.diagnostics.map((diagnostic) => improveDiagnostic(diagnostic, text)) };
  const { root, reader, lost: parserDiagnostics } = opened;
  const parsed = serviceFileGrammar.read(root, reader);
  const service = parsed && new ServiceLinker(parsed, reader, host).link(file);
  reader.diagnostics.push(...parserDiagnostics);
  if (reader.errorCount > 0) reportOddCharacters(text, reader);
  return toLoadResult(service, reader);
}

export function toLoadResult(service: Service | undefined, reader: Reader): LoadedService {
  const diagnostics = sortAndDeduplicate(reader.diagnostics.map((diagnostic) => locateInFile(diagnostic, reader)));
  return service && diagnostics.every(({ code }) => isWarning(code))
    ? { kind: 'service', service, warnings: diagnostics }
    : { kind: 'diagnostics', diagnostics };
}

const leadingTemplate = /^\$\{[^}\n]{1,200}\}/;

/** Replaces generic parser errors with more helpful ones for service files. */
function improveDiagnostic(diagnostic: Diagnostic, text: string): Diagnostic {
  const { code, span } = diagnostic;
  if (code === 'empty') return { code: 'wrong-type', span, args: { expected: expected.service, found: null } };
  if (code !== 'yaml-syntax') return diagnostic;
  // YAML reports the brace of an unquoted template, which follows the `$`.
  const start = span.start - 1;
  const found = leadingTemplate.exec(text.slice(start))?.[0];
  if (found === undefined) return diagnostic;
  return {
    code: 'wrong-template',
    span: { start, end: start + found.length },
    args: { found, why: templateProblems.unquoted },
  };
}
