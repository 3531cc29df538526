import { programFlag } from './program-flag.en.ts';
import { sandbox } from './sandbox.en.ts';
import { stepping } from './stepping.en.ts';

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

/** The errors, help and prompts of the commands. Callers escape the names that they pass. */
export const en = {
  /** This message and the next are appended to the error about an unwritable snapshot. */
  snapshotIsReadOnly: 'it is read-only; add --force to overwrite it',
  duplicateSnapshotId: (otherFile: string) =>
    `${otherFile} has the same id, which names the snapshot; change the id in one of the files`,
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
  notUtf8: (name: string) => `${name} is not UTF-8 text; save it as UTF-8`,
  isComposeFile: (file: string, argument: string) =>
    `${file} is a compose file; draft a service file from it:\n  inbox-sim new --template service --from ${argument}`,
  isServiceFile: (path: string) => `${path} is a service file, not a scenario; run it with "inbox-sim verify ${path}"`,
  onlyDefinitions: (path: string) => `there are only definitions in ${path}; pass a scenario that includes them`,
  noScenarioHere:
    'the current folder contains no scenarios; name a file or a folder, or create one with "inbox-sim new"',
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
  replay,
  noCaseFor: (filter: string) => `no case matches --filter ${filter}; use --list without --filter to see all cases`,
  noCaseOfVariant: (variant: string) => `none of these scenarios has a program with the variant "${variant}"`,
  needsTerminal: (flag: string) => `${flag} needs a terminal`,
  watching: 'Watching. Keys: a runs all, f reruns failures, u updates snapshots, q quits.',
  stepping,
  programFlag,
  sandbox,
  schemaNameTaken: (name: string) => `${name} already exists and is not an inbox-sim schema; rename it`,
  help: {
    run: {
      about: 'run a scenario and check the result',
      variant: 'run another variant of the program, correct or intentionally buggy; can be repeated with --format html',
      tables: 'which tables to show after each step; "all" also shows record keys, groups and every branch',
      branch: 'the branch to show in full: its number, its name or "all" (default: 1 in text, otherwise all)',
      sql: 'show the SQL that programs execute',
      payloads: 'show the keys and values of records, and the payloads of outbox rows',
      replay: 'replay a schedule found by "explore" instead of the steps of the scenario',
      step: 'pause before each operation, so you can see the state, go back or inject a fault',
      predict: 'quiz: predict the result of each key step',
      solution:
        'grade a solution to a challenge (a YAML file with "schema" and "code", or with "moves"); a folder or a pattern grades a whole class, as text, json or csv; without a scenario, for every challenge of the course',
      solutionTimeout: 'time limit for each solution of a class (default: 10m of CPU time)',
      hint: 'with --solution: show the first n hints, unless the solution wins',
      save: 'with --solution: save the failing run as a scenario',
      plain: 'use plain text prompts in --step and --predict, for screen readers',
      answers: 'like --predict, and save your answers to a JSON file',
    },
    show: {
      about: 'show the setup and steps of a scenario without running it',
    },
    compare: {
      about: 'run a scenario with two variants of a built-in program and compare them',
      variant: 'a variant of a program that the scenario uses',
      other: 'another variant of the same program',
    },
    play: {
      about: 'open a sandbox: type steps and see the result of each',
      scenario: 'the scenario whose setup to use (default: a small built-in setup)',
      variant: 'use another variant of the program',
      plain: 'read plain lines without completion, for screen readers',
    },
    validate: {
      about: 'check scenarios, courses and service files without running them',
      paths: 'files, or folders with *.yaml and *.yml files (default: the current folder)',
      strict: 'treat warnings as errors',
    },
    schema: {
      about: 'print the JSON Schema of scenarios, courses or service files',
      kind: 'the kind of file',
    },
    test: {
      about: 'run scenarios as tests and compare them with their snapshots',
      paths: 'files, folders or patterns such as "lessons/**/*.yaml" (default: the current folder)',
      update: 'update the snapshots from this run',
      noSnapshots: 'check only expectations and invariants; do not read or write snapshots',
      prune: 'remove snapshots that belong to no scenario',
      filter: 'run only the cases whose name or file matches a regular expression',
      variant: 'run this variant of the program instead of those listed in the scenarios',
      mutants: 'weaken the solution of each fix challenge, and show the versions that still win',
      budget: (count: number) => `limit for --mutants in each challenge: a number or a duration (default: ${count})`,
      fullDiff: 'print snapshot diffs in full',
      bail: 'stop at the first case that does not pass',
      repeat: 'run each case n times; all results must match',
      workers: 'number of databases that run cases in parallel',
      list: 'list the cases without running them',
      watch: 'rerun scenarios when their files change',
      reporter: (names: string) => `result format for CI: ${names}; junit:FILE writes to a file; can be repeated`,
    },
    exitCodes: {
      test: {
        0: 'every case passed',
        1: 'a case failed',
        3: 'no case failed, but one was inconclusive',
      },
      run: {
        0: "the run matched the scenario's expectations, or the solution won",
        1: "the run did not match the scenario's expectations, or the solution lost",
        2: 'usage error, invalid scenario, or a solution that cannot run',
        3: 'the run was inconclusive',
      },
      compare: {
        0: 'the variants were compared, even if they violate invariants',
        3: 'the scenario could not run',
      },
      validate: { 0: 'all files are valid', 2: 'a file is invalid or cannot be read' },
    },
  },
  isCourseFile: (path: string) => `${path} is a course file, not a scenario; pass it as --course ${path}`,
  localCourseHint: 'For a lesson of the course in this folder, add --course course.yaml.',
};
