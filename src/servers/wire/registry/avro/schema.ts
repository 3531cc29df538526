// Parses and validates an Avro schema.

import { isJsonObject, parseJson } from '../../../../common/model/json.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { schemaProblems } from './texts.ts';
import {
  type AvroField,
  type AvroType,
  avroLimits,
  branchName,
  type LogicalType,
  primitiveKinds,
  type RecordType,
} from './types.ts';

type JsonObject = Readonly<Record<string, unknown>>;

export class InvalidSchema extends Error {
  readonly problem: LocalText;

  constructor(problem: LocalText) {
    super(problem.en);
    this.problem = problem;
  }
}

/** The specification allows only Latin letters, but Java accepts any. */
const namePattern = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
/** Connectors derive a namespace from a topic or a host, and older versions of Java do not check it. */
const namespacePattern = /^[\p{L}\p{Nd}_.-]*$/u;
const secondDigits: Readonly<Record<string, number>> = { millis: 3, micros: 6, nanos: 9 };
const uuidSize = 16;
/** As in PostgreSQL. */
const maxPrecision = 1000;

const stringOrComment = /("[^"\\]*(?:\\.[^"\\]*)*")|\/\/.*|\/\*[\s\S]*?\*\//g;

/** Java's parser accepts comments, but other clients read a schema as plain JSON. */
export function removeComments(text: string): string {
  if (text.length > avroLimits.schemaChars) return text;
  return text.replace(stringOrComment, (_, string?: string) => string ?? ' ');
}

/**
 * Returns the type of the last text. The earlier ones define the named types that it refers to.
 * @throws InvalidSchema
 */
export function parseAvroSchema(texts: readonly string[]): AvroType {
  return parseTexts(texts).type;
}

/** Returns, for each text, the indexes of the earlier texts whose types it uses. */
export function listUsedTexts(texts: readonly string[]): number[][] {
  return parseTexts(texts).usedTexts;
}

function parseTexts(texts: readonly string[]): { type: AvroType; usedTexts: number[][] } {
  const parser = new SchemaParser();
  const definingTexts = new Map<AvroType, number>();
  const usedTexts: number[][] = [];
  let type: AvroType = { kind: 'null' };
  for (const [index, text] of texts.entries()) {
    if (text.length > avroLimits.schemaChars) throw new InvalidSchema(schemaProblems.tooLong);
    const json = parseJson(text);
    if (json === undefined) throw new InvalidSchema(schemaProblems.notJson);
    parser.usedTypes.clear();
    type = parser.parse(json, '', 0);
    usedTexts.push([...new Set([...parser.usedTypes].flatMap((used) => definingTexts.get(used) ?? []))]);
    for (const named of parser.namedTypes.values()) definingTexts.set(named, definingTexts.get(named) ?? index);
  }
  parser.checkSizes();
  return { type, usedTexts };
}

class SchemaParser {
  readonly namedTypes = new Map<string, AvroType>();
  /** The types that were referred to by name. */
  readonly usedTypes = new Set<AvroType>();
  #typeCount = 0;

  parse(json: unknown, namespace: string, depth: number): AvroType {
    this.#typeCount++;
    if (this.#typeCount > avroLimits.types) throw new InvalidSchema(schemaProblems.tooManyTypes);
    if (depth > avroLimits.depth) throw new InvalidSchema(schemaProblems.tooDeep);
    if (typeof json === 'string') return this.#resolve(json, namespace);
    if (Array.isArray(json)) return this.#parseUnion(json, namespace, depth);
    if (!isJsonObject(json) || json.type === undefined) throw new InvalidSchema(schemaProblems.notType(json));
    switch (json.type) {
      case 'record':
      case 'error':
        return this.#parseRecord(json, namespace, depth);
      case 'enum': {
        const symbols = checkNames(requireList(json, 'symbols'));
        return this.#define({ kind: 'enum', name: readFullName(json, namespace), symbols });
      }
      case 'fixed':
        return this.#define(withLogicalType(parseFixed(json, namespace), json));
      case 'array':
        return { kind: 'array', items: this.parse(requireKey(json, 'items'), namespace, depth + 1) };
      case 'map':
        return { kind: 'map', items: this.parse(requireKey(json, 'values'), namespace, depth + 1) };
    }
    const kind = primitiveKinds.find((primitive) => primitive === json.type);
    return kind ? withLogicalType({ kind }, json) : this.parse(json.type, namespace, depth + 1);
  }

  /** Records take no bytes, so a short value could otherwise stand for any number of them. */
  checkSizes(): void {
    const sizes = new Map<AvroType, number>();
    const sizeOf = (type: AvroType, depth: number): number => {
      if (type.kind !== 'record') return 1;
      if (depth > avroLimits.depth) throw new InvalidSchema(schemaProblems.endless(type.name));
      const size = sizes.get(type) ?? type.fields.reduce((sum, field) => sum + sizeOf(field.type, depth + 1), 1);
      if (size > avroLimits.types) throw new InvalidSchema(schemaProblems.tooManyTypes);
      sizes.set(type, size);
      return size;
    };
    for (const type of this.namedTypes.values()) sizeOf(type, 0);
  }

  #resolve(name: string, namespace: string): AvroType {
    const kind = primitiveKinds.find((primitive) => primitive === name);
    const type = kind ? { kind } : (this.namedTypes.get(qualify(name, namespace)) ?? this.namedTypes.get(name));
    if (!type) throw new InvalidSchema(schemaProblems.unknownType(name));
    this.usedTypes.add(type);
    return type;
  }

  /** A type that several referenced schemas contain is defined again, which replaces it. */
  #define<Named extends AvroType & { readonly name: string }>(type: Named): Named {
    this.namedTypes.set(type.name, type);
    return type;
  }

  #parseUnion(json: readonly unknown[], namespace: string, depth: number): AvroType {
    const branches = json.map((branch) => this.parse(branch, namespace, depth + 1));
    const isValid = branches.length > 0 && branches.every(({ kind }) => kind !== 'union');
    if (!isValid) throw new InvalidSchema(schemaProblems.wrongUnion);
    checkUnique(branches.map(branchName));
    return { kind: 'union', branches };
  }

  #parseRecord(json: JsonObject, outerNamespace: string, depth: number): RecordType {
    const name = readFullName(json, outerNamespace);
    const namespace = name.slice(0, Math.max(0, name.lastIndexOf('.')));
    const fields: AvroField[] = [];
    const record = this.#define({ kind: 'record', name, fields });
    for (const field of requireList(json, 'fields')) {
      if (!isJsonObject(field)) throw new InvalidSchema(schemaProblems.missingKey('name', field));
      fields.push({
        name: checkName(requireKey(field, 'name')),
        type: this.parse(requireKey(field, 'type'), namespace, depth + 1),
        defaultValue: field.default,
      });
    }
    checkUnique(fields.map((field) => field.name));
    return record;
  }
}

function parseFixed(json: JsonObject, namespace: string): AvroType & { readonly kind: 'fixed' } {
  const { size } = json;
  if (!isCount(size, avroLimits.values)) throw new InvalidSchema(schemaProblems.missingKey('size', json));
  return { kind: 'fixed', name: readFullName(json, namespace), size };
}

const isCount = (value: unknown, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;

function withLogicalType<Type extends AvroType>(type: Type, json: JsonObject): Type {
  const logical = findLogicalType(type, json);
  return logical ? { ...type, logical } : type;
}

/** The specification says to ignore a logical type that is unknown or invalid. */
function findLogicalType(type: AvroType, { logicalType, precision, scale = 0 }: JsonObject): LogicalType | null {
  const { kind } = type;
  if (logicalType === 'date') return kind === 'int' ? { name: 'date' } : null;
  if (logicalType === 'uuid')
    return kind === 'string' || (type.kind === 'fixed' && type.size === uuidSize) ? { name: 'uuid' } : null;
  if (logicalType === 'decimal') {
    const isValid = (kind === 'bytes' || kind === 'fixed') && isCount(precision, maxPrecision) && precision > 0;
    return isValid && isCount(scale, precision) ? { name: 'decimal', precision, scale } : null;
  }
  const [, prefix, unit = ''] =
    /^(.+)-(millis|micros|nanos)$/.exec(typeof logicalType === 'string' ? logicalType : '') ?? [];
  const name = (['time', 'timestamp', 'local-timestamp'] as const).find((candidate) => candidate === prefix);
  const digits = secondDigits[unit];
  return name && digits && kind === (logicalType === 'time-millis' ? 'int' : 'long') ? { name, digits } : null;
}

const qualify = (name: string, namespace: string): string =>
  name.includes('.') || namespace === '' ? name : `${namespace}.${name}`;

function readFullName(json: JsonObject, outerNamespace: string): string {
  const name = requireKey(json, 'name');
  const namespace = json.namespace === undefined ? outerNamespace : (json.namespace ?? '');
  if (typeof name !== 'string') throw new InvalidSchema(schemaProblems.wrongName(name));
  if (typeof namespace !== 'string') throw new InvalidSchema(schemaProblems.wrongName(namespace));
  const fullName = qualify(name, namespace);
  checkName(fullName.slice(fullName.lastIndexOf('.') + 1));
  if (!namespacePattern.test(fullName)) throw new InvalidSchema(schemaProblems.wrongName(fullName));
  return fullName;
}

function checkName(name: unknown): string {
  if (typeof name !== 'string' || !namePattern.test(name)) throw new InvalidSchema(schemaProblems.wrongName(name));
  return name;
}

const checkNames = (names: readonly unknown[]): string[] => checkUnique(names.map(checkName));

function checkUnique(names: string[]): string[] {
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw new InvalidSchema(schemaProblems.repeatedName(name));
    seen.add(name);
  }
  return names;
}

function requireKey(json: JsonObject, key: string): unknown {
  if (json[key] === undefined) throw new InvalidSchema(schemaProblems.missingKey(key, json));
  return json[key];
}

function requireList(json: JsonObject, key: string): readonly unknown[] {
  const list = json[key];
  if (!Array.isArray(list)) throw new InvalidSchema(schemaProblems.missingKey(key, json));
  return list;
}
