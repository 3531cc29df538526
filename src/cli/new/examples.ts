// The programs in the `examples` folder of the package.

import { dirname, join } from 'node:path';
import { platform } from '#platform';
import { findOnPath, withCmdShim } from '../../common/api/path-lookup.ts';
import { commandInFolder, pathArgument } from '../../simulator/api/suggest-command.ts';
import type { ExampleName } from './templates/template.ts';

interface Example {
  /** Listed by name, so that build output in a clone is never copied. */
  readonly files: readonly string[];
  /** The file with the code that the user will change. */
  readonly handler: string;
  /** False for Go, which builds automatically, and for Python, which needs no build. */
  readonly needsRebuild: boolean;
  commands(location: ExampleLocation): ExampleCommands;
}

interface ExampleCommands {
  readonly setup: readonly string[];
  /** Runs the handler's unit test. */
  readonly test: string;
  readonly start: string;
}

interface ExampleLocation {
  readonly id: string;
  /** The program's folder, as seen from the user's shell. */
  readonly folder: string;
  readonly isInGoModule: boolean;
}

/**
 * These files go next to the program's folder, because `go run ./history` looks for a module in the current directory.
 */
export const goModuleFiles = ['go.mod', 'go.sum'];

/** The files of `examples/service-go`, which is a separate Go module. */
export const serviceFiles = [
  'go.mod',
  'go.sum',
  'main.go',
  'orders.go',
  'relay.go',
  'payments.go',
  'migrations/001_shop.sql',
  'service.yaml',
];

export const examples: Readonly<Record<ExampleName, Example>> = {
  go: {
    files: ['main.go', 'process.go', 'process_test.go', 'repository.go'],
    handler: 'process.go',
    needsRebuild: false,
    commands: ({ id, folder, isInGoModule }) => {
      const go = (verb: string, args: string) => goCommand(dirname(folder), verb, args);
      // Build in advance, because the first build can exceed the handler's startup timeout.
      const build = go('build', `-o ${platform.isWindows() ? 'NUL' : '/dev/null'} ./${id}`);
      const setup = isInGoModule ? [go('get', `./${id}`), build] : [build];
      return { setup, test: go('test', `./${id}`), start: go('run', `./${id}`) };
    },
  },
  typescript: {
    files: ['main.ts', 'process.ts', 'process.test.ts', 'repository.ts', 'package.json', 'tsconfig.json'],
    handler: 'process.ts',
    needsRebuild: true,
    commands: ({ folder }) => ({
      setup: [
        // On Windows, `npm install --prefix` in npm 10 looks for package.json in the current folder.
        platform.isWindows() ? commandInFolder(folder, 'npm install') : `npm install --prefix ${pathArgument(folder)}`,
        withCmdShim(`npm run build --prefix ${pathArgument(folder)}`),
      ],
      test: `node --test ${quotedPath(folder, 'dist/process.test.js')}`,
      start: `node ${quotedPath(folder, 'dist/main.js')}`,
    }),
  },
  python: {
    files: ['main.py', 'process.py', 'repository.py', 'test_process.py', 'requirements.txt'],
    handler: 'process.py',
    needsRebuild: false,
    commands: ({ folder }) => {
      const { python, pip, venvPython } = findPythonTools(folder);
      return {
        setup: [
          `${python} -m venv ${quotedPath(folder, '.venv')}`,
          `${pip} install -r ${quotedPath(folder, 'requirements.txt')}`,
        ],
        test: `${python} ${quotedPath(folder, 'test_process.py')}`,
        start: `${venvPython} ${quotedPath(folder, 'main.py')}`,
      };
    },
  },
  java: {
    files: [
      'pom.xml',
      'src/main/java/Event.java',
      'src/main/java/History.java',
      'src/main/java/Repository.java',
      'src/main/java/SqlRepository.java',
      'src/test/java/HistoryTest.java',
    ],
    handler: 'src/main/java/History.java',
    needsRebuild: true,
    commands: ({ folder }) => ({
      setup: [`mvn -q -f ${pathArgument(folder)} package -DskipTests`],
      test: `mvn -q -f ${pathArgument(folder)} test`,
      start: `java -jar ${quotedPath(folder, 'target/history.jar')}`,
    }),
  },
};

function goCommand(folder: string, verb: string, args: string): string {
  return folder === '.' ? `go ${verb} ${args}` : `go ${verb} -C ${pathArgument(folder)} ${args}`;
}

function findPythonTools(folder: string): Record<'python' | 'pip' | 'venvPython', string> {
  if (!platform.isWindows())
    return {
      python: 'python3',
      pip: quotedPath(folder, '.venv/bin/pip'),
      venvPython: quotedPath(folder, '.venv/bin/python'),
    };
  // By default, the python.org installer puts only `py` on PATH.
  const python = findOnPath('py.exe') ? 'py' : 'python';
  // The path of the environment's own pip may need quotes, and PowerShell does not run a quoted path.
  const pip = `${python} -m pip --python ${quotedPath(folder, '.venv')}`;
  return { python, pip, venvPython: quotedPath(folder, '.venv/Scripts/python') };
}

function quotedPath(folder: string, file: string): string {
  return pathArgument(join(folder, file));
}
