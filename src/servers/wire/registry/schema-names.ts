// Finds the names by which clients refer to a schema.

import { posix } from 'node:path';
import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import { listUsedTexts } from './avro/schema.ts';
import { wellKnownPaths } from './protobuf/proto-file.ts';
import { ProtobufSchema, parseProtobufSchema } from './protobuf/schema.ts';
import type { SchemaFiles, SchemaType } from './schema-files.ts';

const jsonReference = /"\$ref"\s*:\s*"([^"#\n]+)/g;

/** Returns null if the file is invalid. */
function parseAlone(proto: string): ProtobufSchema | null {
  const schema = parseProtobufSchema([proto]);
  return schema instanceof ProtobufSchema ? schema : null;
}

/** Returns the names that the record name strategies put into a subject. */
export function listRecordNames(type: SchemaType, text: string): string[] {
  if (type === 'PROTOBUF') return parseAlone(text)?.messageNames ?? [];
  const json = parseJson(text);
  const { title, name, namespace } = isJsonObject(json) ? json : ({} as Record<string, unknown>);
  const ownName = type === 'JSON' ? title : name;
  if (typeof ownName !== 'string') return [];
  return [type === 'AVRO' && namespace && !ownName.includes('.') ? `${namespace}.${ownName}` : ownName];
}

export interface LinkedFile {
  readonly text: string;
  /** The name of its Avro type, or the path by which another file imports it. */
  readonly subject: string;
  /** The earlier files that it uses, and its names for them. */
  readonly uses: readonly { readonly index: number; readonly name: string }[];
}

/** Some clients follow every path through the references, so a file must not refer to more than it uses. */
export function linkFiles({ type, files }: SchemaFiles): LinkedFile[] {
  const ownNames = files.map(
    ({ name, text }) => (type === 'AVRO' ? listRecordNames(type, text)[0] : undefined) ?? posix.basename(name),
  );
  const uses =
    type === 'AVRO'
      ? listUsedTexts(files.map(({ text }) => text)).map((indexes) =>
          indexes.toSorted((one, other) => one - other).map((index) => ({ index, name: ownNames[index] ?? '' })),
        )
      : files.map(({ text }, index) => findImports(type, text, files.slice(0, index)));
  return files.map(({ text }, index) => ({
    text,
    subject: uses.flat().find((use) => use.index === index)?.name ?? ownNames[index] ?? '',
    uses: uses[index] ?? [],
  }));
}

/** Whether a `.proto` file imports one that is neither listed nor well known. */
export function hasMissingImport({ files }: SchemaFiles): boolean {
  const paths = files.flatMap(({ text }) => parseAlone(text)?.file.dependency ?? []);
  return paths.some(
    (path) => !wellKnownPaths.includes(path) && files.every(({ name }) => countCommonSegments(path, name) === 0),
  );
}

/** An `import` or a `$ref` means the file whose path has the longest common ending with it. */
function findImports(type: SchemaType, text: string, files: SchemaFiles['files']): LinkedFile['uses'] {
  const paths =
    type === 'PROTOBUF'
      ? (parseAlone(text)?.file.dependency ?? [])
      : [...text.matchAll(jsonReference)].map(([, path = '']) => path);
  return [...new Set(paths)].flatMap((path) => {
    const lengths = files.map(({ name }) => countCommonSegments(path, name));
    const longest = Math.max(0, ...lengths);
    return longest > 0 ? { index: lengths.indexOf(longest), name: path } : [];
  });
}

function countCommonSegments(path: string, otherPath: string): number {
  const segments = path.split('/').reverse();
  const otherSegments = otherPath.split(/[/\\]/).reverse();
  const firstDifference = segments.findIndex((segment, index) => segment !== otherSegments[index]);
  return firstDifference < 0 ? segments.length : firstDifference;
}
