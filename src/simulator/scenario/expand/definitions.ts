import { type Node, visit } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { countAliasedCharacters } from '../../../common/yaml/anchors.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import { normalizeSource } from '../../../common/yaml/normalize-source.ts';
import { type IncludedFile, pairsOf, type Reader, valueNode } from '../../../common/yaml/reader.ts';
import type { Read, Rule } from '../../../common/yaml/rules.ts';
import { parseYaml } from '../../../common/yaml/syntax.ts';
import { definitionFields } from '../grammar/definitions.ts';
import { includedFileGrammar } from '../grammar/included-file.ts';
import type { ReadFile } from '../link/databases.ts';
import { childOf, textOf } from './nodes.ts';
import { mergeSetup, type SharedSetup } from './shared-setup.ts';

export interface Definitions {
  readonly define: readonly Entry<Node[]>[];
  readonly variants: readonly Entry<Entry<Node[]>[]>[];
  readonly sharedSetup: SharedSetup | undefined;
}

type ParsedIncluded = Read<typeof includedFileGrammar> & { readonly root: Node };

/**
 * Collects the definitions, variants and setup of a scenario and of the files that it includes. A definition's steps
 * are validated later, at each call.
 */
export function readDefinitions(root: Node, reader: Reader, readFile: ReadFile): Definitions {
  const readOwnEntries = <T>(key: string, { rule }: { readonly rule: Rule<T[]> }): T[] => {
    const node = childOf(root, key);
    return (node && rule.read(node, reader)) ?? [];
  };
  const included: ParsedIncluded[] = [];
  let aliasedCharacters = 0;
  for (const name of readOwnEntries('include', definitionFields.include)) {
    if (reader.files.some((file) => file.name.value === name.value)) continue;
    const readResult = readFile(name.value);
    if (!('text' in readResult)) {
      const problem = 'problem' in readResult ? readResult.problem : 'unreadable';
      reader.report('schema-file', name.span, {
        file: name.value,
        problem: problem === 'not-available' ? 'include-not-available' : problem,
      });
    }
    const text = 'text' in readResult ? normalizeSource(readResult.text) : '';
    if (reader.text.length + text.length + aliasedCharacters > limits.scenarioBytes) {
      reader.wrongValue(name.span, 'smaller-expansion');
      break;
    }
    // A missing file is listed too, so that `--watch` notices when it appears.
    const parsedFile = readIncluded(reader.append(name, text), reader);
    if (parsedFile) {
      included.push(parsedFile);
      aliasedCharacters += countAliasedCharacters(parsedFile.root);
    }
    if (reader.errorCount > 0) break;
  }
  const define = included.flatMap((file) => file.define ?? []);
  const variants = included.flatMap((file) => file.variants ?? []);
  const roots = included.map((file) => file.root);
  return {
    define: mergeEntries('definition', define, readOwnEntries('define', definitionFields.define), reader),
    variants: mergeEntries('variant', variants, readOwnEntries('variants', definitionFields.variants), reader),
    sharedSetup: roots.length > 0 ? mergeSetup(root, roots, reader) : undefined,
  };
}

function readIncluded({ text, offset }: IncludedFile, reader: Reader): ParsedIncluded | undefined {
  const { document, diagnostics, lost: lostTextWarnings } = parseYaml(text);
  for (const { code, span, args } of [...diagnostics, ...lostTextWarnings])
    reader.report(code, shiftSpan(span, offset), args);
  if (!document?.contents) return undefined;
  visit(document, {
    Node: (_, node) => {
      if (!node.range) return;
      const [start, valueEnd, nodeEnd] = node.range;
      node.range = [start + offset, valueEnd + offset, nodeEnd + offset];
    },
  });
  const parsedFile = includedFileGrammar.read(document.contents, reader);
  return parsedFile && { ...parsedFile, root: document.contents };
}

/**
 * Merges included entries with the scenario's entries, which override them. Two included files must not define the same
 * name.
 */
function mergeEntries<T>(
  entryKind: 'definition' | 'variant',
  included: Entry<T>[],
  ownEntries: Entry<T>[],
  reader: Reader,
): Entry<T>[] {
  const byName = new Map<string, Entry<T>>();
  for (const entry of included) {
    const { value: name, span } = entry.name;
    if (byName.has(name)) reader.report('duplicate-name', span, { what: entryKind, name });
    byName.set(name, entry);
  }
  for (const entry of ownEntries) byName.set(entry.name.value, entry);
  return [...byName.values()];
}

function shiftSpan({ start, end }: Span, offset: number): Span {
  return { start: start + offset, end: end + offset };
}

const idLinePattern = /^id:/m;
const serviceOrCourseLinePattern = /^["']?(?:input|chapters?|lessons)["']? *:/m;
const topLevelKeyPattern = /^[a-z-]+(?=:)/gm;

/**
 * Detects the kind of YAML file from its top-level keys, even if it has errors. `definitions` means an include file.
 */
export function detectFileKind(
  source: string,
): 'scenario' | 'definitions' | 'service' | 'course' | 'compose' | 'unknown' {
  const text = normalizeSource(source);
  // A fast path that avoids parsing each scenario twice.
  if (idLinePattern.test(text) && !serviceOrCourseLinePattern.test(text)) return 'scenario';
  const root = parseYaml(text).document?.contents;
  const pairs = root ? pairsOf(root) : [];
  const keys = root ? pairs.map(({ key }) => textOf(key)) : (text.match(topLevelKeyPattern) ?? []);
  const hasAnyKey = (...names: string[]) => names.some((name) => keys.some((key) => key === name));
  if (hasAnyKey('steps', 'branches')) return 'scenario';
  if (hasAnyKey('chapters', 'chapter', 'lessons')) return 'course';
  if (hasAnyKey('id')) return hasAnyKey('input') ? 'unknown' : 'scenario';
  const processes = pairs.filter(({ key }) => textOf(key) === 'processes').flatMap((pair) => pairsOf(valueNode(pair)));
  const startsProgram = processes.some((pair) => pairsOf(valueNode(pair)).some(({ key }) => textOf(key) === 'run'));
  if (startsProgram || hasAnyKey('input')) return 'service';
  if (hasAnyKey('services') && !hasAnyKey('processes')) return 'compose';
  const isIncludeFile =
    pairs.length > 0 && keys.every((key) => key === 'include' || Object.hasOwn(includedFileGrammar.fields, key));
  return isIncludeFile ? 'definitions' : 'unknown';
}
