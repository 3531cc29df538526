import { help } from './help.js';
import { menu } from './menu.js';
import { sandbox } from './sandbox.js';
import { server } from './server.js';
import { stepping } from './stepping.js';
import { usage } from './usage.js';

/** Why the system does not let a file be read or written, by its code. */
type FileProblem = 'ENOENT' | 'EACCES' | 'EPERM' | 'EROFS' | 'ENOSPC' | 'EISDIR' | 'ENOTDIR' | 'ENAMETOOLONG';

const replay: Readonly<Record<'no-token' | 'other-version' | 'other-scenario', (scenario: string) => string>> = {
  'no-token': () =>
    'this is no token of "inbox-sim explore"; copy the whole of it, from the number in front to the end',
  'other-version': () =>
    'this token was made by another version of inbox-sim; let "inbox-sim explore" find the schedule again',
  'other-scenario': (scenario) =>
    `this token does not belong to ${scenario} as it is now: it was made for another scenario, or the file has been edited since; let "inbox-sim explore" find the schedule again`,
};

/** What the command line itself says. Names come ready to be shown. */
export const en = {
  reasons: {
    ENOENT: 'there is no such file or folder',
    EACCES: 'permission denied',
    EPERM: 'permission denied',
    EROFS: 'the file system is read-only',
    ENOSPC: 'no space is left on the device',
    EISDIR: 'it is a folder',
    ENOTDIR: 'a part of the path is no folder',
    ENAMETOOLONG: 'the name is too long',
  } satisfies Record<FileProblem, string>,
  cannotRead: (name: string, reason: string) => `${name} cannot be read: ${reason}`,
  cannotWrite: (name: string, reason: string) => `${name} cannot be written: ${reason}`,
  noStandardOutput: (reason: string) => `the result cannot be written to the standard output: ${reason}`,
  outIsScenario: (name: string) => `${name} belongs to the scenario itself; the report would overwrite it`,
  outIsFolder: (name: string) => `${name} is a folder; --out needs the name of a file`,

  /** `near` has names like the wanted one; `path` is how to name a file that is called so. */
  noScenario: (name: string, near: string, path: string | null) =>
    `there is no scenario "${name}"; ${near === '' ? '"inbox-sim list" shows them all.' : `did you mean ${near}?`}${
      path === null ? '' : ` A file is named by a path: ${path}`
    }`,
  scenarioIsFolder: (name: string) => `${name} is a folder; a scenario is a YAML file`,
  noPlainFile: (name: string) => `${name} is no plain file; a scenario is a YAML file`,
  tooLarge: (name: string, mebibytes: string, most: number) =>
    `${name} has ${mebibytes} MiB; a scenario has at most ${most} MiB`,
  notUtf8: (name: string) => `${name} is not UTF-8 text; save it as UTF-8`,
  nothingMatches: (pattern: string) => `no file matches ${pattern}`,
  noScenarioIn: (folder: string) => `${folder} holds no scenario: no file ends in .yaml or .yml`,
  noVariant: (name: string, near: string, known: string) =>
    `there is no variant "${name}"; ${near === '' ? `this scenario has ${known === '' ? 'none' : known}.` : `did you mean ${near}?`}`,
  variantElsewhere: (name: string, program: string, own: string) =>
    `"${name}" is a variant of the program ${program}, which this scenario does not run; it runs ${own}.`,
  variantTwice: (name: string) => `"${name}" twice; a comparison needs two variants`,
  variantsOfTwo: (one: string, other: string) =>
    `"${one}" and "${other}" are variants of different programs; name two of one program`,
  nothingToCompare: (scenario: string) =>
    `${scenario} runs no program: its actors write out every operation, so there are no variants to compare; "inbox-sim run ${scenario}" plays it`,
  noBranch: (name: string, near: string, known: string) =>
    `there is no branch "${name}"; ${near === '' ? (known === '' ? 'this scenario has none.' : `this scenario has ${known}.`) : `did you mean ${near}?`}`,
  replicaNotExplored: (scenario: string, replica: string) =>
    `${scenario} cannot be explored: its database ${replica} is a replica, and how far that is behind hangs on time, which stands still here`,
  moreCrashes: (crashes: number, faults: number) =>
    `${crashes} crashes are more than ${faults} ${faults === 1 ? 'fault' : 'faults'}; a crash is a fault, so raise --max-faults too`,
  sameFile: (flag: string, other: string) => `${flag} and ${other} name the same file; each needs one of its own`,
  nothingToSave: 'nothing was saved: no schedule was found that breaks anything',
  replay,
  noCaseFor: (filter: string) => `no case is called like --filter ${filter}; --list shows them`,
  noCaseOfVariant: (variant: string) => `none of these scenarios has a program with the variant "${variant}"`,
  needsTerminal: (flag: string) => `${flag} needs a terminal`,
  oneAtATime:
    'scenarios run one at a time on a server, because they see each other in its advisory locks and its oldest transaction; leave out --workers or --postgres',
  watching: 'Watching. Keys: a runs all, f those that did not pass, u stores snapshots, q quits.',
  noArchive:
    'warning: no prepared data directory fits this PGlite, so that initdb has to run, which takes seconds; reinstall inbox-sim, or in a clone run "npm run build".',

  help,
  usage,
  server,
  stepping,
  menu,
  sandbox,
  /** How questions are answered. */
  talk: {
    /** The keys of a menu. */
    keys: '↑ ↓ and Enter',
    number: (most: number) => `A number from 1 to ${most}`,
    notNow: 'That cannot be chosen now.',
  },

  needsId: 'a new scenario needs an id: inbox-sim new <id>',
  needsTemplate: (flags: readonly string[]) => `what shall it start from? Say ${flags.join(' or ')}`,
  wrongId: (id: string) =>
    `"${id}" is no id; it has at most 64 small letters, digits and "-", and begins with a letter or a digit`,
  noFolder: (name: string) => `there is no folder ${name}; create it, or name another one with --dir`,
  notFolder: (name: string) => `${name} is no folder; name one with --dir`,
  isThere: (name: string) =>
    `${name} is there already; it is not overwritten. Take another id, or another folder with --dir`,
  schemaNameTaken: (name: string) => `${name} is there already and is no schema of inbox-sim; rename it`,
  askId: 'Id of the scenario, which is also the name of its file',
  askTemplate: 'What shall it start from?',
  templates: {
    operations: 'operations: actors whose SQL and Kafka operations the steps write out',
    program: 'program: a consumer with a program of its own, and a fault',
  },
  nothingWritten: 'interrupted; nothing was written',

  bug: (message: string, versions: string) =>
    `this is a bug in inbox-sim or its database engine: ${message}\nPlease report it with the command line and: ${versions}.`,
};

export type CliWording = typeof en;
