import type { Headers } from '../../common/model/record.ts';
import type { Credentials } from '../../servers/wire/kafka/sasl/credentials.ts';
import type { SchemaFiles } from '../../servers/wire/registry/schema-files.ts';

/**
 * A string with `${...}` placeholders for a schedule's addresses and paths. `src/verify/service-file/template.ts` fills
 * them in.
 */
export type Template = string;

/** A validated service definition, from a service file or the command line. Paths are absolute. */
export interface Service {
  /** The service file path as the user typed it; null if the service was defined on the command line. */
  readonly file: string | null;
  /**
   * The service file's folder, or else the current directory. It is the value of `${folder}` and the base for a
   * relative `cwd`.
   */
  readonly folder: string;
  /** The files that the loader read, plus all other files in the migrations folders. */
  readonly sources: readonly string[];
  /** The names in `databases`, if the file has that key. */
  readonly databases?: readonly string[];
  /** The setup steps of all databases, in order. */
  readonly setup: readonly SetupStep[];
  readonly topics: readonly ({ readonly name: string; readonly partitions: number } & RecordSchemas)[];
  /** Environment variables for the setup commands and every process. */
  readonly env: Readonly<Record<string, Template>>;
  /** The values of the `${env-files.FILE.NAME}` templates, by template name. They may be secrets. */
  readonly envFileValues?: ReadonlyMap<string, string>;
  /** Config files, rendered into the temporary folder `${files}`. */
  readonly files: readonly { readonly path: string; readonly text: Template }[];
  /** The processes under test, in startup order. */
  readonly processes: readonly ServiceProcess[];
  /** The processes that are not under test, such as Redis. They start first, and faults do not affect them. */
  readonly helpers: readonly Helper[];
  /** HTTP stubs that respond to the service's calls and record them. */
  readonly stubs: readonly Stub[];
  readonly input: readonly Input[];
  /** Tables, columns, topics and fields that are not compared, as written: `outbox.note`. */
  readonly ignore: readonly string[];
  /** Entries that are compared even if a rule would ignore them. The syntax is the same as for `ignore`. */
  readonly compare: readonly string[];
  /** The topics where events with the same key must stay in order. */
  readonly ordered: readonly string[];
  /** The topics with an explicit `ordered: false`, which the key check skips. */
  readonly unordered?: readonly string[];
  /** The topics with an explicit `partitions: 1`, which no schedule spreads over more. */
  readonly unpartitioned?: readonly string[];
  /** Assertions about the final state of the baseline. */
  readonly expect?: readonly Expectation[];
  /**
   * Whether the user declared that the outbox relay runs outside these processes, or that offsets are stored outside
   * Kafka.
   */
  readonly elsewhere: { readonly relay: boolean; readonly offsets: boolean };
  /** Whether two instances may run at once. False with `instances: 1`. */
  readonly allowsMultipleInstances: boolean;
  /** The intended handling of a poison record, as declared by the user. */
  readonly poison: 'blocks' | 'drops' | 'both' | null;
  /** The other behaviors under faults that the user declared as intended. */
  readonly intended?: readonly PolicyName[];
  /** Known bugs, which do not fail the verification. */
  readonly known: readonly KnownBug[];
  /** Whether each instance gets its own network, and the files are protected. Null if nothing has decided that yet. */
  readonly isolate: boolean | null;
  /** The absolute paths whose writes are kept despite isolation. */
  readonly keptPaths?: readonly string[];
  /** The folders that this system cannot protect, once isolation has been tried. */
  readonly unprotectedFolders?: readonly string[];
  /** `port` is set if the service hard-codes it. */
  readonly postgres: {
    readonly port: number | null;
    readonly connects: 'at-start' | 'later' | 'never';
    /** Set if `at-start` is declared, and not just the default. */
    readonly mustConnectFirst?: true;
  };
  readonly kafka: {
    readonly port: number | null;
    /** Set if the service file names its own SCRAM user or password. */
    readonly credentials?: Credentials;
  };
  /** Set if a template refers to the certificate file. */
  readonly needsCaFile?: true;
  /** Set if the service gets a schema registry. */
  readonly registry?: { readonly port: number | null };
  /** How long a difference must persist before it is reported, in milliseconds. */
  readonly recoveryTimeout: number;
  /** How long startup may take, in milliseconds. */
  readonly startTimeout: number;
  /** How long to watch the idle service for late work. `watchTimes` supplies the defaults. */
  readonly watchTime?: number;
  readonly parallel: boolean;
}

/** For each kind of behavior that may be intended, the setting that accepts it. */
export const policies = {
  'head-of-line': { key: 'on-slow-dependency', value: 'blocks' },
  'long-session': { key: 'on-consumer-crash', value: 'waits' },
  'skips-records': { key: 'on-restart', value: 'skips' },
  'stops-on-fetch-error': { key: 'on-fetch-error', value: 'stops' },
  'stops-after-retention': { key: 'on-retention', value: 'stops' },
  'gives-up': { key: 'on-call-failure', value: 'gives-up' },
  'ignores-refusal': { key: 'on-refusal', value: 'ignores' },
  'affects-others': { key: 'on-bad-input', value: 'spreads' },
  overwritten: { key: 'on-late-copy', value: 'overwrites' },
} as const;

export type PolicyName = keyof typeof policies;

/** The outcomes allowed in a `known` entry. `parked` means dead-lettered. */
export const knownOutcomes = [
  'lost',
  'duplicated',
  'half-done',
  'stuck',
  'different',
  'reordered',
  'parked',
  'interleaved',
  'needs-restart',
  'gives-up',
  'ignores-refusal',
  'drops-refused',
  'overwritten',
] as const;

/** The categories of events that can trigger a bug. */
export const triggers = ['kill', 'error', 'repeat', 'overlap', 'poison', 'stress'] as const;

/** Describes a bug only by observable facts, so that it does not depend on schedule ids or on the inferred cause. */
export interface KnownBug {
  readonly is: readonly (typeof knownOutcomes)[number][];
  /** The tables, topics and stubs that may differ. */
  readonly in: readonly string[];
  /** The tables, topics and stubs in which the difference must start. If `in` is empty, anything may follow from it. */
  readonly origin?: readonly string[];
  /** The tables that must still hold the unfinished work. */
  readonly pending?: readonly string[];
  readonly after: readonly (typeof triggers)[number][];
}

export type Expectation =
  | { readonly kind: 'events'; readonly line: number; readonly topic: string; readonly count: number }
  | CallExpectation
  | QueryExpectation;

interface CallExpectation {
  readonly kind: 'calls';
  readonly line: number;
  readonly stub: string;
  /** Null if all calls to the stub are counted. */
  readonly route: RoutePattern | null;
  readonly count: number;
}

export type RoutePattern = Pick<Route, 'method' | 'path'>;

export interface QueryExpectation {
  readonly kind: 'query';
  readonly line: number;
  readonly sql: string;
  readonly database: string | null;
  readonly count: number;
  /** Null if only the count is checked. */
  readonly rows: readonly ExpectedRow[] | null;
}

/** Either all values in order, without `column`, or the values of selected columns. */
export type ExpectedRow = readonly { readonly column?: string; readonly value: string | null }[];

export interface Command {
  /** The shell command. */
  readonly run: Template;
  /** The working directory. After substitution, a relative path is resolved against the service's folder. */
  readonly cwd: Template;
  readonly env: Readonly<Record<string, Template>>;
  /** If the file has `databases`, the database that `${postgres.url}` refers to; null if the command has none. */
  readonly database?: string | null;
}

export interface SetupFile {
  readonly path: string;
  readonly text: string;
  /**
   * Set for a tool's migration, in which the statements between two COMMITs form a transaction. It starts a session, or
   * continues that of the previous file. Any other file runs as psql would run it.
   */
  readonly session?: 'new' | 'same';
}

export type SetupStep =
  /** SQL files in the order in which they run, without the down parts of migrations. */
  | {
      readonly kind: 'sql';
      readonly files: readonly SetupFile[];
      readonly database?: string;
    }
  | ({ readonly kind: 'run' } & Command);

export interface ServiceProcess extends Command {
  readonly name: string;
  /** Set if the process hard-codes its port. Otherwise `${port}` is a free port. */
  readonly port: number | null;
}

interface Helper extends ServiceProcess {
  /**
   * Whether the file refers to the helper's port, in which case the service starts only after the helper is listening.
   */
  readonly listens: boolean;
}

export interface Stub {
  readonly name: string;
  readonly port: number | null;
  /** The first matching route handles a call. A call that matches none gets 404. */
  readonly routes: readonly Route[];
}

export interface Route {
  /** Null matches any method. */
  readonly method: string | null;
  /** `*` matches any text within one path segment, and `**` also matches across segments. */
  readonly path: string;
  readonly status: number;
  readonly contentType: string;
  /** The response body, which may refer to stub addresses and to the call. */
  readonly body: Template;
  /** Set if the values of the call must be escaped for JSON. */
  readonly syntax?: 'json';
  readonly headers?: readonly (readonly [name: string, value: Template])[];
  /** Set if the body is not UTF-8, in which case it is `\x` followed by hexadecimal digits. */
  readonly isBinary: boolean;
}

export type Input = SendInput | HttpInput | RunInput;

interface InputBase {
  /** Set if a long backlog has `count` copies of this input. The input itself is the first copy. */
  readonly repeat?: { readonly count: number; readonly template: SendInput | HttpInput };
  /** The saved values that this input uses. If there are any, its strings are still templates. */
  readonly savedValueNames?: readonly string[];
  /** How saved values are escaped in the value or body. By default they are inserted verbatim. */
  readonly syntax?: 'json' | 'form';
  /** The parts that are not UTF-8 and are stored as `\x` followed by hexadecimal digits. A number is a header index. */
  readonly binary?: readonly ('key' | 'content' | number)[];
}

/** A part of a reply that later inputs refer to as `${saved.NAME}`. */
export interface SavedPart {
  readonly name: string;
  /** Where to find the value, such as `body`, `output`, `json.order.id` or `header.Location`. */
  readonly from: string;
}

/** The schemas with which a value and a key are encoded when they are sent. */
export interface RecordSchemas {
  readonly schema?: SchemaFiles | undefined;
  readonly keySchema?: SchemaFiles | undefined;
}

export interface SendInput extends InputBase, RecordSchemas {
  readonly kind: 'send';
  readonly topic: string;
  /** If null, the key determines the partition, as in the Java client. A record without a key goes to partition 0. */
  readonly partition: number | null;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
  /** The parts that have a Protobuf schema, and are given as an encoded message instead of JSON. */
  readonly encodedParts?: readonly ('key' | 'content')[];
  /** The JSON of a Protobuf key and value that are given as bytes. */
  readonly decoded?: { readonly key: string | null; readonly value: string | null };
}

export interface HttpInput extends InputBase {
  readonly kind: 'http';
  /** The name of the process that receives the request. */
  readonly to: string;
  readonly method: string;
  readonly path: string;
  /** The request headers, including the content type. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
  /** Whether the request is safe to repeat. */
  readonly idempotent: boolean;
  /** Set if the file says `idempotent: false`. Otherwise a request with its own id may get one late copy. */
  readonly isSentOnce?: true;
  readonly saves?: readonly SavedPart[];
}

/** A command that acts as a client of the service. It succeeds if it exits with 0. */
export interface RunInput extends Command {
  readonly kind: 'run';
  /** The processes whose ports the command receives. */
  readonly to: readonly string[];
  readonly idempotent: boolean;
  /** Whether the command must take effect completely or not at all. Null if unspecified. */
  readonly atomic: boolean | null;
  readonly savedValueNames?: readonly string[];
  readonly saves?: readonly SavedPart[];
}
