// The schemas and subjects of a registry.

import { compareStrings } from '../../../common/base/compare.ts';
import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import { InvalidSchema, parseAvroSchema } from './avro/schema.ts';
import { schemaProblems } from './avro/texts.ts';
import { type AvroType, avroLimits } from './avro/types.ts';
import type { Numbering } from './protobuf/indexes.ts';
import { ProtobufSchema, parseProtobufSchema } from './protobuf/schema.ts';
import type { SchemaFiles, SchemaType } from './schema-files.ts';
import { hasMissingImport } from './schema-names.ts';

export interface Reference {
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

export interface SchemaDefinition {
  readonly type: SchemaType;
  readonly text: string;
  readonly references: readonly Reference[];
}

/** Each is null for the other types of schema. */
interface ParsedSchema {
  readonly avroType: AvroType | null;
  readonly protobuf: ProtobufSchema | Error | null;
}

export interface StoredSchema extends SchemaDefinition, ParsedSchema {
  readonly id: number;
}

export interface SubjectVersion {
  readonly subject: string;
  readonly version: number;
  readonly schema: StoredSchema;
}

/** No compatibility rule is checked. */
export class SchemaStore {
  /** Ids count from 1. */
  readonly #schemas: StoredSchema[] = [];
  readonly #schemasByContent = new Map<string, StoredSchema>();
  readonly #subjects = new Map<string, SubjectVersion[]>();
  /** By schema id, and then by the client's rule and its copy of the schema. */
  readonly #writers = new Map<number, Map<string, Numbering>>();

  get subjects(): string[] {
    return [...this.#subjects.keys()].sort(compareStrings);
  }

  findById(id: number): StoredSchema | undefined {
    return this.#schemas[id - 1];
  }

  versionsOf(subject: string): readonly SubjectVersion[] {
    return this.#subjects.get(subject) ?? [];
  }

  /** Version -1 is the latest. */
  findVersion(subject: string, version: number): SubjectVersion | undefined {
    const versions = this.versionsOf(subject);
    return version === -1 ? versions.at(-1) : versions[version - 1];
  }

  /**
   * An equal schema keeps its id in every subject, and its version in this one.
   * @throws InvalidSchema
   */
  register(subject: string, definition: SchemaDefinition): SubjectVersion {
    const key = contentKey(definition);
    let schema = this.#schemasByContent.get(key);
    if (!schema) {
      schema = { ...definition, id: this.#schemas.length + 1, ...this.#parse(definition) };
      this.#schemas.push(schema);
      this.#schemasByContent.set(key, schema);
    }
    const versions = this.#subjects.get(subject) ?? [];
    this.#subjects.set(subject, versions);
    const registered = versions.find((version) => version.schema === schema);
    if (registered) return registered;
    const added = { subject, version: versions.length + 1, schema };
    versions.push(added);
    return added;
  }

  /**
   * A client sends a schema as its library prints it, with other properties, comments or references. So an Avro schema
   * matches any version with the same structure, and a Protobuf schema one with the same fields, or else the same
   * message names.
   * @throws InvalidSchema
   */
  lookUp(subject: string, definition: SchemaDefinition): SubjectVersion | undefined {
    const versions = this.versionsOf(subject);
    const equalSchema = this.#schemasByContent.get(contentKey(definition));
    const exactMatch = versions.find(({ schema }) => schema === equalSchema);
    if (exactMatch) return exactMatch;
    const wanted = { ...definition, ...this.#parse(definition) };
    const findBy = (keyOf: typeof structureOf) => {
      const key = keyOf(wanted);
      return key ? versions.findLast(({ schema }) => keyOf(schema) === key) : undefined;
    };
    return findBy(structureOf) ?? findBy(messageNamesOf);
  }

  /** Records how a client that has registered or looked up a schema with this definition numbers its messages. */
  addWriter({ id, type }: StoredSchema, definition: SchemaDefinition, skipsMapEntries: boolean): void {
    const writers = this.#writers.get(id) ?? new Map<string, Numbering>();
    const key = `${skipsMapEntries} ${definition.text}`;
    if (type !== 'PROTOBUF' || writers.has(key)) return;
    const own = parseProtobufSchema([definition.text]);
    if (own instanceof ProtobufSchema) this.#writers.set(id, writers.set(key, { file: own.file, skipsMapEntries }));
  }

  writersOf({ id }: StoredSchema): Numbering[] {
    return [...(this.#writers.get(id)?.values() ?? [])];
  }

  subjectsOf(wanted: StoredSchema): string[] {
    return this.subjects.filter((subject) => this.versionsOf(subject).some(({ schema }) => schema === wanted));
  }

  #parse(definition: SchemaDefinition): ParsedSchema {
    const referenced = new Set<StoredSchema>();
    const addReferences = ({ references }: SchemaDefinition) => {
      for (const { subject, version } of references) {
        const schema = this.findVersion(subject, version)?.schema;
        if (!schema) throw new InvalidSchema(schemaProblems.unknownReference(subject, version));
        if (!referenced.has(schema)) addReferences(schema);
        referenced.add(schema);
      }
    };
    addReferences(definition);
    const texts = [...referenced, definition].map(({ text }) => text);
    return {
      avroType: definition.type === 'AVRO' ? parseAvroSchema(texts) : null,
      protobuf: definition.type === 'PROTOBUF' ? parseProtobufSchema(texts) : null,
    };
  }
}

/** @throws InvalidSchema if the last file is invalid. Unless `isLast`, more files will follow. */
export function checkSchemaFiles({ type, files }: SchemaFiles, isLast = true): void {
  const texts = files.map(({ text }) => text);
  if (type === 'AVRO') parseAvroSchema(texts);
  contentKey({ type, text: texts.at(-1) ?? '', references: [] });
  if (type !== 'PROTOBUF') return;
  const schema = parseProtobufSchema(texts);
  if (schema instanceof Error) throw new InvalidSchema(schemaProblems.notProtobuf(schema.message));
  const [unknownType] = schema.unknownTypes;
  if (isLast && unknownType && !hasMissingImport({ type, files }))
    throw new InvalidSchema(schemaProblems.unknownProtobufType(unknownType));
}

/** Is equal for schemas that differ only in whitespace, or in the order of JSON keys. */
function contentKey({ type, text, references }: SchemaDefinition): string {
  if (text.length > avroLimits.schemaChars) throw new InvalidSchema(schemaProblems.tooLong);
  const json = type === 'PROTOBUF' ? text.replace(/\s+/g, ' ').trim() : parseJson(text);
  if (json === undefined) throw new InvalidSchema(schemaProblems.notJson);
  return JSON.stringify([type, sortKeys(json, 0), references]);
}

function sortKeys(json: unknown, depth: number): unknown {
  // Each level of types takes up to three levels of JSON.
  if (depth > 4 * avroLimits.depth) throw new InvalidSchema(schemaProblems.tooDeep);
  if (Array.isArray(json)) return json.map((item) => sortKeys(item, depth + 1));
  if (!isJsonObject(json)) return typeof json === 'object' ? String(json) : json;
  const names = Object.keys(json).sort(compareStrings);
  return { members: names.map((name) => [name, sortKeys(json[name], depth + 1)]) };
}

function structureOf({ avroType, protobuf }: Omit<StoredSchema, 'id'>): string | null {
  if (avroType) return structureKey(avroType);
  return protobuf instanceof ProtobufSchema ? protobuf.structureKey : null;
}

function messageNamesOf({ protobuf }: Omit<StoredSchema, 'id'>): string | null {
  return protobuf instanceof ProtobufSchema ? protobuf.messageNames.join() : null;
}

/** Is equal for types whose values are written and read in the same way. */
function structureKey(type: AvroType): string {
  const seenNames = new Set<string>();
  return JSON.stringify(type, (key, value: AvroType) => {
    if (key === 'defaultValue') return undefined;
    if (value?.kind === 'string') return value.kind;
    if (value?.kind !== 'record') return value;
    if (seenNames.has(value.name)) return value.name;
    seenNames.add(value.name);
    return value;
  });
}
