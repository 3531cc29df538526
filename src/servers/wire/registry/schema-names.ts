// Finds the names by which clients refer to a schema.

import { posix } from 'node:path';
import { isJsonObject, parseJson } from '../../../common/model/json.js';
import type { SchemaType } from './schema-files.js';

const protobufComment = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;
const protobufToken = /\bmessage\s+(\w+)|[{}]/g;

/** Returns the full names of the top-level messages. A serialized descriptor has none. */
export function listMessageNames(proto: string): string[] {
  const text = proto.replace(protobufComment, ' ');
  const packageName = /\bpackage\s+([\w.]+)/.exec(text)?.[1];
  const names: string[] = [];
  let depth = 0;
  for (const [token, name] of text.matchAll(protobufToken)) {
    if (name === undefined) depth += token === '{' ? 1 : -1;
    else if (depth === 0) names.push(packageName ? `${packageName}.${name}` : name);
  }
  return names;
}

/** Returns the names that the record name strategies put into a subject. */
export function listRecordNames(type: SchemaType, text: string): string[] {
  if (type === 'PROTOBUF') return listMessageNames(text);
  const json = parseJson(text);
  const { title, name, namespace } = isJsonObject(json) ? json : ({} as Record<string, unknown>);
  const ownName = type === 'JSON' ? title : name;
  if (typeof ownName !== 'string') return [];
  return [type === 'AVRO' && namespace && !ownName.includes('.') ? `${namespace}.${ownName}` : ownName];
}

/** Returns the name of an Avro type, or the path in an `import` or a `$ref` of the texts that ends in the file's name. */
export function findReferenceName(
  type: SchemaType,
  file: { name: string; text: string },
  texts: readonly string[],
): string {
  const fileName = posix.basename(file.name);
  if (type === 'AVRO') return listRecordNames(type, file.text)[0] ?? fileName;
  const paths = texts.flatMap((text) => [...text.matchAll(/(?:\bimport(?: public)?|"\$ref"\s*:)\s*["']([^"'#\n]+)/g)]);
  return paths.map(([, path = '']) => path).find((path) => posix.basename(path) === fileName) ?? fileName;
}
