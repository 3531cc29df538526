import { type Diagnostic, isWarning } from '../model/diagnostic.js';
import { locateInFile } from '../scenario/expand/definitions.js';
import { openDocument, reportOddCharacters, sortAndDeduplicate } from '../scenario/load.js';
import type { Reader } from '../scenario/yaml/reader.js';
import { serviceFile } from './grammar.js';
import { ServiceLinker } from './link.js';
import type { Service } from './service.js';
import type { Surroundings } from './service-files.js';
import { expected } from './texts.js';

export type LoadedService =
  | { readonly kind: 'service'; readonly service: Service; readonly warnings: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/** Checks a service file, and runs nothing. Does not throw on a bad one, but returns its diagnostics in source order. */
export function loadService(file: string, source: string, surroundings: Surroundings): LoadedService {
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics') return { ...opened, diagnostics: opened.diagnostics.map(withoutScenario) };
  const { root, reader, lost } = opened;
  const { text } = reader;
  const read = serviceFile.read(root, reader);
  const service = read && new ServiceLinker(read, reader, surroundings).link(file);
  reader.diagnostics.push(...lost);
  if (reader.errorCount > 0) reportOddCharacters(text, reader);
  return resultOf(service, reader);
}

export function resultOf(service: Service | undefined, reader: Reader): LoadedService {
  const diagnostics = sortAndDeduplicate(reader.diagnostics.map((each) => locateInFile(each, reader)));
  return service && diagnostics.every(({ code }) => isWarning(code))
    ? { kind: 'service', service, warnings: diagnostics }
    : { kind: 'diagnostics', diagnostics };
}

/** The message of `empty` asks for a scenario's id. */
function withoutScenario(diagnostic: Diagnostic): Diagnostic {
  if (diagnostic.code !== 'empty') return diagnostic;
  return { code: 'wrong-type', span: diagnostic.span, args: { expected: expected.service, found: null } };
}
