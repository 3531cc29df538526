// The part of Confluent's REST API that serializers use:
// https://docs.confluent.io/platform/current/schema-registry/develop/api.html

import { isJsonObject, parseJson } from '../../../common/model/json.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { InvalidSchema, removeComments } from './avro/schema.ts';
import { schemaProblems } from './avro/texts.ts';
import { filterSubjects, isSet, selectPage } from './list-filters.ts';
import { isSerialized } from './protobuf/descriptor.ts';
import { printProtoFile } from './protobuf/print.ts';
import { schemaTypes } from './schema-files.ts';
import type { Reference, SchemaDefinition, SchemaStore, StoredSchema, SubjectVersion } from './store.ts';

export interface RegistryRequest {
  readonly method: string;
  /** With the query string. */
  readonly path: string;
  readonly body: string;
  /** The header `Confluent-Client-Version`, such as `python/2.16.2`. */
  readonly client?: string;
}

export interface RegistryResponse {
  readonly status: number;
  /** JSON, or the text of a schema. */
  readonly body: string;
  readonly problem?: RegistryProblem;
}

/** `request` is the method and the path. */
export type RegistryProblem = { readonly request: string } & (
  | { readonly reason: 'unsupported' }
  | { readonly reason: 'invalid-schema'; readonly why: LocalText }
);

interface Call {
  /** The path segments that the stars of the route stand for. */
  readonly parameters: readonly string[];
  readonly query: URLSearchParams;
  readonly json: Readonly<Record<string, unknown>>;
  readonly client: string;
}

/** The first three digits of `code` are the HTTP status. */
class ApiError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

class Unsupported extends Error {}

const defaultCompatibility = 'BACKWARD';

export class RegistryApi {
  private readonly store: SchemaStore;
  /** By subject, or by the empty string for all. They are only stored. */
  readonly #compatibilityLevels = new Map<string, unknown>();
  /** A string result is sent as it is, and any other as JSON. */
  readonly #routes: Readonly<Record<string, (call: Call) => unknown>> = {
    GET: () => ({}),
    'GET schemas': ({ query }) =>
      selectPage(this.#listVersions(query), query).map((version) => describeVersion(version, query)),
    'GET schemas types': () => schemaTypes,
    'GET schemas ids *': (call) => describeSchema(this.#findSchema(call), call.query),
    'GET schemas ids * schema': (call) => formatSchema(this.#findSchema(call), call.query),
    'GET schemas ids * subjects': (call) => this.#findUses(call).map(({ subject }) => subject),
    'GET schemas ids * versions': (call) => this.#findUses(call).map(({ subject, version }) => ({ subject, version })),
    'GET subjects': ({ query }) => selectPage(filterSubjects(this.store.subjects, query), query),
    'GET subjects * versions': (call) => selectPage(this.#findVersions(call), call.query).map(({ version }) => version),
    'GET subjects * versions *': (call) => describeVersion(this.#findVersion(call), call.query),
    'GET subjects * versions * schema': (call) => formatSchema(this.#findVersion(call).schema, call.query),
    // Java clients before 6.0.3 reject any other key.
    'POST subjects * versions': (call) => ({
      id: this.#addWriter(call, this.store.register(subjectOf(call), readDefinition(call))).schema.id,
    }),
    'POST subjects *': (call) => describeVersion(this.#addWriter(call, this.#lookUp(call)), call.query),
    'POST compatibility subjects * versions': () => ({ is_compatible: true, messages: [] }),
    'POST compatibility subjects * versions *': () => ({ is_compatible: true, messages: [] }),
    'GET config': (call) => this.#getConfig(call),
    'GET config *': (call) => this.#getConfig(call),
    'PUT config': (call) => this.#setConfig(call),
    'PUT config *': (call) => this.#setConfig(call),
    'GET mode': () => ({ mode: 'READWRITE' }),
    'GET mode *': () => ({ mode: 'READWRITE' }),
    'GET contexts': () => ['.'],
    // Newer serializers ask whether a topic has a subject of its own, and otherwise derive one from its name.
    'GET associations resources * *': () => [],
  };

  constructor(store: SchemaStore) {
    this.store = store;
  }

  respond({ method, path, body, client = '' }: RegistryRequest): RegistryResponse {
    const [barePath = '', ...query] = path.split('?');
    const request = `${method} ${path}`;
    try {
      const words = [method, ...barePath.split('/').filter(Boolean).map(decodeSegment)];
      const json = parseJson(body);
      const result = this.#route(words, {
        query: new URLSearchParams(query.join('?')),
        json: isJsonObject(json) ? json : {},
        client,
      });
      return { status: 200, body: typeof result === 'string' ? result : JSON.stringify(result) };
    } catch (error) {
      if (error instanceof ApiError) return errorResponse(error.code, error.message);
      if (error instanceof InvalidSchema) {
        const problem = { reason: 'invalid-schema', request, why: error.problem } as const;
        return { ...errorResponse(42201, `Invalid schema: ${error.message}`), problem };
      }
      if (!(error instanceof Unsupported)) throw error;
      const response = errorResponse(404, `The schema registry of inbox-sim does not support ${request}`);
      return { ...response, problem: { reason: 'unsupported', request } };
    }
  }

  #route(words: readonly string[], call: Omit<Call, 'parameters'>): unknown {
    for (const [route, handle] of Object.entries(this.#routes)) {
      const pattern = route.split(' ');
      const matches =
        pattern.length === words.length && pattern.every((word, index) => word === '*' || word === words[index]);
      if (matches) return handle({ parameters: words.filter((_, index) => pattern[index] === '*'), ...call });
    }
    throw new Unsupported();
  }

  #listVersions(query: URLSearchParams): SubjectVersion[] {
    const start = isSet(query, 'latestOnly') ? -1 : 0;
    return filterSubjects(this.store.subjects, query).flatMap((subject) => this.store.versionsOf(subject).slice(start));
  }

  #findSchema({ parameters: [id] }: Call): StoredSchema {
    const schema = this.store.findById(Number(id));
    if (!schema) throw new ApiError(40403, `Schema ${id} not found`);
    return schema;
  }

  #findUses(call: Call): SubjectVersion[] {
    const wanted = this.#findSchema(call);
    const versions = this.store.subjects.flatMap((subject) => this.store.versionsOf(subject));
    return versions.filter(({ schema }) => schema === wanted);
  }

  #findVersions(call: Call): readonly SubjectVersion[] {
    const versions = this.store.versionsOf(subjectOf(call));
    if (versions.length === 0) throw new ApiError(40401, `Subject '${subjectOf(call)}' not found.`);
    return versions;
  }

  #findVersion(call: Call): SubjectVersion {
    const [subject = '', version] = call.parameters;
    this.#findVersions(call);
    const found = this.store.findVersion(subject, version === 'latest' ? -1 : Number(version));
    if (!found) throw new ApiError(40402, `Version ${version} not found.`);
    return found;
  }

  #lookUp(call: Call): SubjectVersion {
    this.#findVersions(call);
    const found = this.store.lookUp(subjectOf(call), readDefinition(call));
    if (!found) throw new ApiError(40403, 'Schema not found');
    return found;
  }

  #addWriter(call: Call, version: SubjectVersion): SubjectVersion {
    this.store.addWriter(version.schema, readDefinition(call), call.client.startsWith('javascript/'));
    return version;
  }

  #getConfig(call: Call): object {
    const subject = subjectOf(call);
    const level = this.#compatibilityLevels.get(subject);
    if (level === undefined && subject !== '' && !isSet(call.query, 'defaultToGlobal'))
      throw new ApiError(40408, `Subject '${subject}' does not have subject-level compatibility configured`);
    return { compatibilityLevel: level ?? this.#compatibilityLevels.get('') ?? defaultCompatibility };
  }

  #setConfig(call: Call): object {
    const { compatibility } = call.json;
    if (typeof compatibility !== 'string') throw new Unsupported();
    this.#compatibilityLevels.set(subjectOf(call), compatibility);
    return { compatibility };
  }
}

const subjectOf = ({ parameters: [subject = ''] }: Call): string => subject;

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/** A Protobuf schema is a `.proto` file, or with `format=serialized` a descriptor. */
function formatSchema({ text, protobuf }: StoredSchema, query: URLSearchParams): string {
  const wantsSerialized = query.get('format') === 'serialized';
  if (protobuf === null || wantsSerialized === isSerialized(text)) return text;
  if (!(protobuf instanceof Error)) return wantsSerialized ? protobuf.serialized : printProtoFile(protobuf);
  if (wantsSerialized) throw new InvalidSchema(schemaProblems.notProtobuf(protobuf.message));
  return text;
}

function readDefinition({ json: { schema, schemaType, references } }: Call): SchemaDefinition {
  const type = schemaTypes.find((candidate) => candidate === (schemaType || 'AVRO'));
  if (typeof schema !== 'string') throw new InvalidSchema(schemaProblems.missingKey('schema', {}));
  if (!type) throw new InvalidSchema(schemaProblems.missingKey('schemaType', {}));
  const text = type === 'AVRO' ? removeComments(schema) : schema;
  return { type, text, references: Array.isArray(references) ? references.map(readReference) : [] };
}

function readReference(json: unknown): Reference {
  const { name, subject, version } = isJsonObject(json) ? json : ({} as Call['json']);
  if (typeof name === 'string' && typeof subject === 'string' && typeof version === 'number')
    return { name, subject, version };
  throw new InvalidSchema(schemaProblems.missingKey('references', {}));
}

/** Older clients reject unknown keys, so the type is left out for Avro, and so is an empty list of references. */
function describeSchema(stored: StoredSchema, query: URLSearchParams): object {
  const { type, references } = stored;
  const schema = formatSchema(stored, query);
  return { ...(type !== 'AVRO' && { schemaType: type }), ...(references.length > 0 && { references }), schema };
}

function describeVersion({ subject, version, schema }: SubjectVersion, query: URLSearchParams): object {
  return { subject, version, id: schema.id, ...describeSchema(schema, query) };
}

function errorResponse(code: number, message: string): RegistryResponse {
  return { status: Number(String(code).slice(0, 3)), body: JSON.stringify({ error_code: code, message }) };
}
