import { grade } from '../../course/messages/grade.en.js';
import { menu } from '../../course/messages/menu.en.js';
import { pages } from '../../course/messages/pages.en.js';
import { server } from '../../servers/messages/server.en.js';
import { programFlag } from '../../simulator/messages/program-flag.en.js';
import { sandbox } from '../../simulator/messages/sandbox.en.js';
import { stepping } from '../../simulator/messages/stepping.en.js';
import { examples } from './examples.en.js';
import { help } from './help.en.js';
import { usage } from './usage.en.js';

/** The file system error codes that have a translation. */
type FileErrorCode =
  'ENOENT' | 'EACCES' | 'EPERM' | 'EROFS' | 'ENOSPC' | 'EDQUOT' | 'EISDIR' | 'ENOTDIR' | 'ENAMETOOLONG';

const replay: Readonly<
  Record<
    'no-token' | 'other-version' | 'other-scenario' | 'needs-program' | 'needs-module',
    (scenario: string) => string
  >
> = {
  'no-token': () => 'invalid replay token; copy the whole token from "inbox-sim explore", including the leading number',
  'needs-module': () => 'this schedule was found with your own code; add the same --module or --entry',
  'needs-program': () => 'this schedule was found with an external handler; add --program with its command',
  'other-version': () =>
    'this token is from another release of inbox-sim, and a token is valid only for the release that printed it; run "inbox-sim explore" again, and add --save to keep the failure as a scenario',
  'other-scenario': (scenario) =>
    `this token does not match ${scenario}: it was made for another scenario, or the file has been edited since; run "inbox-sim explore" again to get a new one`,
};

/** Errors, help and prompts of the command line. Callers escape the names that they pass. */
export const en = {
  fileErrors: {
    ENOENT: 'there is no such file or folder',
    EACCES: 'permission denied',
    EPERM: 'permission denied',
    EROFS: 'the file system is read-only',
    ENOSPC: 'no space is left on the device',
    EDQUOT: 'the disk quota is exceeded',
    EISDIR: 'it is a folder',
    ENOTDIR: 'a part of the path is not a folder',
    ENAMETOOLONG: 'the name is too long',
  } satisfies Record<FileErrorCode, string>,
  cannotRead: (name: string, reason: string) => `${name} cannot be read: ${reason}`,
  cannotWrite: (name: string, reason: string) => `${name} cannot be written: ${reason}`,
  cannotWriteStdout: (reason: string) => `cannot write to standard output: ${reason}`,
  outIsInput: (name: string) =>
    `${name} is an input of this command and would be overwritten; choose another output file`,
  outIsFolder: (name: string, flag: string) => `${name} is a folder; ${flag} needs the name of a file`,
  /** `reason` is one of `protections`. */
  needsForce: (name: string, reason: string) =>
    `${name} ${reason}; choose another file, or add --force to overwrite it`,
  protections: {
    'read-only': 'is read-only',
    snapshot: 'is reserved for a snapshot',
    scenario: 'is a scenario that was written or edited by hand',
    sql: 'is an SQL file',
    project: 'looks like a source file of your project',
    results: "holds a student's results that would be lost",
  },
  /** This message and the next are appended to the error about an unwritable snapshot. */
  snapshotIsReadOnly: 'it is read-only; add --force to overwrite it',
  duplicateSnapshotId: (otherFile: string) =>
    `${otherFile} has the same id, which names the snapshot; change the id in one of the files`,

  /** A command follows. */
  missingCommand: 'Did you mean this command?',
  /** `suggestions` lists similar ids; `path` shows how to refer to a file with that name. */
  noScenario: (name: string, suggestions: string, path: string | null) => {
    const suggestion = suggestions === '' ? '"inbox-sim list" shows them all.' : `did you mean ${suggestions}?`;
    const pathHint = path === null ? '' : ` To use a file, give its path: ${path}`;
    return `there is no scenario "${name}"; ${suggestion}${pathHint}`;
  },
  noScenarioFolder: (name: string, suggestions: string) =>
    `there is no folder "${name}"${suggestions === '' ? '' : `; did you mean ${suggestions}?`}`,
  noFolderOrLesson: (name: string) => `there is no folder or lesson "${name}"`,
  scenarioIsFolder: (name: string) => `${name} is a folder; a scenario is a YAML file`,
  notRegularFile: (name: string) => `${name} is not a regular file; a scenario is a YAML file`,
  tooLarge: (name: string, mebibytes: string, max: number) =>
    `${name} is ${mebibytes} MiB; the limit for a scenario is ${max} MiB`,
  nameNotUtf8: (name: string) =>
    `the name ${name} is not in UTF-8; rename it, or unpack its archive again with the right encoding, such as "unzip -O CP866" for Russian Windows`,
  noStateFolder: 'neither HOME nor XDG_STATE_HOME is set',
  progressNotSaved: (reason: string) =>
    `warning: your progress cannot be saved, so your answers and wins will be lost: ${reason}. Fix that, or set XDG_STATE_HOME to a writable folder.`,
  notUtf8: (name: string) => `${name} is not UTF-8 text; save it as UTF-8`,
  nothingMatches: (pattern: string) => `no file matches ${pattern}`,
  isComposeFile: (file: string, argument: string) =>
    `${file} is a compose file; draft a service file from it:\n  inbox-sim new --template service --from ${argument}`,
  isServiceFile: (path: string) => `${path} is a service file, not a scenario; run it with "inbox-sim verify ${path}"`,
  onlyDefinitions: (path: string) => `there are only definitions in ${path}; pass a scenario that includes them`,
  noScenarioIn: (folder: string) => `${folder} contains no scenarios (.yaml or .yml files)`,
  noVariant: (name: string, suggestions: string, knownNames: string) => {
    if (suggestions !== '') return `there is no variant "${name}"; did you mean ${suggestions}?`;
    if (knownNames === '') return `there is no variant "${name}"; this scenario has none.`;
    return `there is no variant "${name}"; this scenario has ${knownNames}.`;
  },
  variantOfOtherProgram: (name: string, program: string, usedPrograms: string) =>
    `"${name}" is a variant of the program ${program}, which this scenario does not run; it runs ${usedPrograms}.`,
  variantTwice: (name: string) => `"${name}" is given twice; choose two different variants`,
  variantsOfDifferentPrograms: (one: string, other: string) =>
    `"${one}" and "${other}" are variants of different programs; choose two variants of the same program`,
  nothingToCompare: (scenario: string) =>
    `${scenario} runs no program, so there are no variants to compare; run it instead: inbox-sim run ${scenario}`,
  noBranch: (name: string, suggestions: string, knownNames: string) => {
    if (suggestions !== '') return `there is no branch "${name}"; did you mean ${suggestions}?`;
    if (knownNames === '') return `there is no branch "${name}"; this scenario has none.`;
    return `there is no branch "${name}"; this scenario has ${knownNames}.`;
  },
  addedPartitionNotExplored: (id: string) =>
    `${id} cannot be explored: a step uses a partition that "add-partitions" creates, and "explore" skips that step`,
  replicaNotExplored: (scenario: string, replica: string) =>
    `${scenario} cannot be explored: its database ${replica} is a replica, and "explore" does not vary replication lag`,
  tooManyCrashes: (crashes: number, faults: number) =>
    `--crashes ${crashes} exceeds --max-faults ${faults}; a crash counts as a fault, so raise --max-faults too`,
  sameFile: (flag: string, otherFlag: string) => `${flag} and ${otherFlag} name the same file; use two different files`,
  nothingToSave: 'nothing was saved: no failing schedule was found',
  replay,
  noCaseFor: (filter: string) => `no case matches --filter ${filter}; use --list without --filter to see all cases`,
  noCaseOfVariant: (variant: string) => `none of these scenarios has a program with the variant "${variant}"`,
  needsTerminal: (flag: string) => `${flag} needs a terminal`,
  noWorkersOnServer:
    'scenarios run one at a time on a server, because advisory locks and open transactions of one would affect the others; remove --workers, or use --postgres local',
  watching: 'Watching. Keys: a runs all, f reruns failures, u updates snapshots, q quits.',
  noArchive:
    'warning: no prebuilt data directory matches this PGlite version, so initdb must run, which takes a few seconds; reinstall inbox-sim, or in a clone run "npm run build".',

  grade,
  help,
  usage,
  server,
  stepping,
  menu,
  pages,
  programFlag,
  sandbox,
  /** Hints shown with prompts. */
  prompts: {
    keys: '↑ ↓ and Enter · Esc or q to exit',
    leaveText: 'Esc, or q and Enter, to exit',
    leaveLine: 'q to exit',
    number: (max: number) => `A number from 1 to ${max}`,
    pasteHeld: 'Only keys work here. Your pasted text will appear in the next text prompt.',
    leaveMenu: 'leave this menu',
    unavailable: 'That option is not available now.',
  },

  needsId: 'a new scenario needs an id: inbox-sim new <id>',
  needsTemplate: (flags: readonly string[]) => `a new scenario needs a template: use ${flags.join(' or ')}`,
  invalidId: (id: string) =>
    `"${id}" is not a valid id; use at most 64 lowercase letters, digits and "-", starting with a letter or a digit`,
  noFolder: (name: string) => `there is no folder ${name}; create it, or choose another with --dir`,
  notFolder: (name: string) => `${name} is not a folder; pass a folder to --dir`,
  fileExists: (name: string) => `${name} already exists; choose another id, or another folder with --dir`,
  schemaNameTaken: (name: string) => `${name} already exists and is not an inbox-sim schema; rename it`,
  askId: 'Scenario id (also the file name)',
  askTemplate: 'Which template?',
  templates: {
    code: 'code: you write a handler in a few lines of SQL and commands',
    operations: 'operations: you write each SQL statement and Kafka operation as a step',
    program: 'program: a built-in consumer and a fault',
    challenge: 'challenge: an exercise in which students fix a consumer',
  },
  examples,
  nothingWritten: 'interrupted; nothing was written',

  bug: (message: string, versions: string) =>
    `this is a bug in inbox-sim or its database engine: ${message}\nPlease report it with the command you ran and these versions: ${versions}.`,
};

export type CliWording = typeof en;
