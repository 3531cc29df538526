import type { Headers } from '../../common/model/record.js';

/** A text in which `${...}` stands for an address or a path of the schedule. `src/verify/service-file/template.ts` fills it in. */
export type Template = string;

/** A checked service file, or what the command line says in its place. Paths are absolute. */
export interface Service {
  /** As the user has named it; null if the service is a command on the command line. */
  readonly file: string | null;
  /** The folder of the file, or the current one. It is `${folder}`, and a relative `cwd` starts there. */
  readonly folder: string;
  /** The files that the loader has read for it, and the others in its folders of migrations. */
  readonly sources: readonly string[];
  /** The names in `databases`, if the file has that key. */
  readonly databases?: readonly string[];
  /** Of all databases, one after another. */
  readonly setup: readonly SetupStep[];
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  /** For the setup commands and every process. */
  readonly env: Readonly<Record<string, Template>>;
  /** Config files, rendered into the temporary folder `${files}`. */
  readonly files: readonly { readonly path: string; readonly text: Template }[];
  /** In the order in which they start. */
  readonly processes: readonly ServiceProcess[];
  /** The processes that are not under test, such as Redis. They start first, and no fault reaches them. */
  readonly helpers: readonly Helper[];
  /** HTTP peers that answer every call and count it. */
  readonly stubs: readonly Stub[];
  readonly input: readonly Input[];
  /** Tables, columns, topics and fields that are not compared, as written: `outbox.note`. */
  readonly ignore: readonly string[];
  /** Written like `ignore`. They are compared even if a rule would leave them out. */
  readonly compare: readonly string[];
  /** The topics on which events of one key must keep their order. */
  readonly ordered: readonly string[];
  /** What the user says happens outside the processes and Kafka: sending the outbox, and keeping offsets. */
  readonly elsewhere: { readonly relay: boolean; readonly offsets: boolean };
  /** Whether two copies may run at once. `copies: 1` says that they never do. */
  readonly hasCopies: boolean;
  /** What the user says is meant to become of a record that cannot be handled. */
  readonly poison: 'blocks' | 'drops' | null;
  /** The bugs that the team lives with. */
  readonly known: readonly KnownBug[];
  /** Each copy runs in a network namespace of its own. */
  readonly isolate: boolean;
  /** `port` is set if the service has it written into its code. */
  readonly postgres: { readonly port: number | null; readonly connects: 'at-start' | 'later' | 'never' };
  readonly kafka: { readonly port: number | null };
  /** How long a difference must last before it counts, in milliseconds. */
  readonly patience: number;
  /** How long a start may take, in milliseconds. */
  readonly startTimeout: number;
  readonly parallel: boolean;
}

/** The outcomes that a line of `known` may name. */
export const knownOutcomes = [
  ...(['lost', 'doubled', 'half-done', 'stuck', 'different'] as const),
  ...(['reordered', 'parked', 'interleaved', 'needs-restart'] as const),
];

/** What sets a bug off. */
export const triggers = ['kill', 'error', 'repeat', 'overlap', 'poison'] as const;

/** It describes one bug by facts alone, which neither the ids of schedules nor a guess of the cause can change. */
export interface KnownBug {
  readonly is: readonly (typeof knownOutcomes)[number][];
  /** The tables, topics and stubs that may differ. */
  readonly in: readonly string[];
  readonly after: readonly (typeof triggers)[number][];
}

export interface Command {
  /** For the shell. */
  readonly run: Template;
  /** Absolute once it is filled in, or else relative to the service's folder. */
  readonly cwd: Template;
  readonly env: Readonly<Record<string, Template>>;
  /** In a file with `databases`, the one that `${postgres.url}` stands for; null if the command has none. */
  readonly database?: string | null;
}

export type SetupStep =
  /** SQL files in the order in which they run, without the down parts of migrations. */
  | {
      readonly kind: 'sql';
      readonly files: readonly { readonly path: string; readonly text: string }[];
      readonly database?: string;
    }
  | ({ readonly kind: 'run' } & Command);

export interface ServiceProcess extends Command {
  readonly name: string;
  /** Set if the process has it written into its code. Otherwise `${port}` is a free one. */
  readonly port: number | null;
}

export interface Helper extends ServiceProcess {
  /** Whether the file names its port, so that the service must wait until it listens. */
  readonly listens: boolean;
}

export interface Stub {
  readonly name: string;
  readonly port: number | null;
  /** The first that fits a call answers it. A call that fits none gets 404. */
  readonly routes: readonly Route[];
}

export interface Route {
  /** Null for any. */
  readonly method: string | null;
  /** `*` stands for any text within one part of the path, and `**` for any text. */
  readonly path: string;
  readonly status: number;
  readonly contentType: string;
  /** It may name the addresses of stubs. */
  readonly body: Template;
  /** The body is `\x` and the hexadecimal digits of bytes that are not UTF-8. */
  readonly isBinary: boolean;
}

export type Input = SendInput | HttpInput | RunInput;

interface Message {
  /** The saved values that it needs. If there are any, its texts are templates. */
  readonly uses?: readonly string[];
  /** How a saved value is written into the value or the body; as it is, unless given. */
  readonly syntax?: 'json' | 'form';
  /** The texts that are `\x` and the hexadecimal digits of bytes that are not UTF-8. A number is a header's index. */
  readonly binary?: readonly ('key' | 'content' | number)[];
}

/** A part of a reply that later inputs name as `${saved.NAME}`. */
export interface SavedPart {
  readonly name: string;
  /** As written: `body`, `output`, `json.order.id` or `header.Location`. */
  readonly from: string;
}

export interface SendInput extends Message {
  readonly kind: 'send';
  readonly topic: string;
  /** Null leaves it to the key, as in the Java client; a record without a key goes to partition 0. */
  readonly partition: number | null;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Headers;
}

export interface HttpInput extends Message {
  readonly kind: 'http';
  /** The name of a process. */
  readonly to: string;
  readonly method: string;
  readonly path: string;
  /** With the content type of the body. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
  /** The service promises that sending it again does no harm. */
  readonly idempotent: boolean;
  readonly saves?: readonly SavedPart[];
}

/** A client of the service. It has succeeded if it exits with 0. */
export interface RunInput extends Command {
  readonly kind: 'run';
  /** The processes whose ports it is given. */
  readonly to: readonly string[];
  readonly idempotent: boolean;
  /** Whether it must happen wholly or not at all. Null if the file does not say. */
  readonly atomic: boolean | null;
  readonly uses?: readonly string[];
  readonly saves?: readonly SavedPart[];
}

/** The preferred spelling in `known` for each outcome whose JSON code is different. */
export const outcomeAliases: ReadonlyMap<string, string> = new Map([['doubled', 'duplicated']]);
