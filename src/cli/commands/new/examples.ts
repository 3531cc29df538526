// The programs in the `examples` folder of the package.

import { dirname, join } from 'node:path';
import { pathWord } from '../../advised-command.js';
import type { ExampleName } from './templates/template.js';

interface Example {
  /** Listed by name, so that build output in a clone is never copied. */
  readonly files: readonly string[];
  /** The file with the code that the user will change. */
  readonly handler: string;
  /** Go builds by itself, and Python needs no build. */
  readonly needsRebuild: boolean;
  commands(place: Place): { readonly setup: readonly string[]; readonly start: string };
}

interface Place {
  readonly id: string;
  /** The program's folder, as seen from the user's shell. */
  readonly folder: string;
  readonly isInGoModule: boolean;
}

/** They go next to the program's folder, because `go run ./history` looks for a module in the current one. */
export const goModuleFiles = ['go.mod', 'go.sum'];

/** The files of `examples/service-go`, which is a module of its own. */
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
    files: ['main.go', 'process.go', 'repository.go'],
    handler: 'process.go',
    needsRebuild: false,
    commands: ({ id, folder, isInGoModule }) => {
      const parent = dirname(folder);
      const go = (args: string) => (parent === '.' ? `go ${args}` : `(cd ${pathWord(parent)} && go ${args})`);
      // The first build can take longer than a program may stay silent.
      const build = go(`build -o /dev/null ./${id}`);
      return { setup: isInGoModule ? [go(`get ./${id}`), build] : [build], start: go(`run ./${id}`) };
    },
  },
  typescript: {
    files: ['main.ts', 'package.json', 'tsconfig.json'],
    handler: 'main.ts',
    needsRebuild: true,
    commands: ({ folder }) => ({
      setup: [`npm install --prefix ${pathWord(folder)}`, `npm run build --prefix ${pathWord(folder)}`],
      start: `node ${inside(folder, 'dist/main.js')}`,
    }),
  },
  python: {
    files: ['main.py', 'requirements.txt'],
    handler: 'main.py',
    needsRebuild: false,
    commands: ({ folder }) => ({
      setup: [
        `python3 -m venv ${inside(folder, '.venv')}`,
        `${inside(folder, '.venv/bin/pip')} install -r ${inside(folder, 'requirements.txt')}`,
      ],
      start: `${inside(folder, '.venv/bin/python')} ${inside(folder, 'main.py')}`,
    }),
  },
  java: {
    files: ['pom.xml', 'src/main/java/History.java'],
    handler: 'src/main/java/History.java',
    needsRebuild: true,
    commands: ({ folder }) => ({
      setup: [`mvn -q -f ${pathWord(folder)} package`],
      start: `java -jar ${inside(folder, 'target/history.jar')}`,
    }),
  },
};

function inside(folder: string, file: string): string {
  return pathWord(join(folder, file));
}
