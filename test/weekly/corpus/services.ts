import { serviceFiles } from '../../../src/cli/new/examples.ts';
import { applyEdit, type Edit } from '../../support/examples/edits.ts';
import { springFiles } from '../../support/examples/spring-files.ts';
import { readText } from '../../support/pages.ts';
import { avroServices } from './avro.ts';
import { charges } from './charges.ts';
import { jobQueues } from './job-queues.ts';

/** A service that uses real client libraries, and its expected verdict. */
export interface TestedService {
  /** Relative to the repository root. */
  readonly source: string;
  /** Listed by name, so that build output in a clone is never copied. */
  readonly files: readonly string[];
  readonly edits?: readonly Pick<Edit, 'file' | 'from' | 'to'>[];
  /** Run by the shell, in a copy of the service's files. */
  readonly build: string;
  /** The names of the findings in the report; none for a pass. */
  readonly findings: readonly string[];
  /** The same for warnings, if they are a part of the verdict. */
  readonly warnings?: readonly string[];
  /** Passed to `verify`. */
  readonly flags?: readonly string[];
}

const spring = { source: 'examples/service-spring', files: springFiles, build: 'mvn -q -B package' };

const modulith = {
  source: 'test/weekly/corpus/modulith',
  files: [
    'pom.xml',
    'service.yaml',
    'schema.sql',
    'src/main/resources/application.yaml',
    ...['Shop', 'Orders'].map((name) => `src/main/java/shop/${name}.java`),
  ],
  build: 'mvn -q -B package',
};
const noResubmission = { file: 'src/main/java/shop/Shop.java', from: '    @Scheduled(fixedDelay = 500)\n', to: '' };
const staleness = {
  file: 'src/main/resources/application.yaml',
  from: 'staleness: { published: 3s, processing: 3s, resubmission: 3s, check-intervall: 1s }',
};

export const services: Readonly<Record<string, TestedService>> = {
  go: { source: 'examples/service-go', files: serviceFiles, build: 'go build -o bin/shop', findings: [] },
  spring: { ...spring, findings: [] },
  'default-error-handler': {
    ...spring,
    edits: [
      { file: 'src/main/java/shop/Shop.java', from: '    @Bean\n', to: '' },
      { file: 'service.yaml', from: '\ninput:', to: '\nrecovery-timeout: 10s\n\ninput:' },
    ],
    findings: ['Lost'],
  },
  'auto-commit': {
    source: 'test/weekly/corpus/auto-commit',
    files: ['main.py', 'requirements.txt', 'schema.sql', 'service.yaml'],
    build: 'python3 -m venv .venv && .venv/bin/pip install -q -r requirements.txt',
    findings: ['Lost'],
  },
  'read-message': {
    source: 'test/weekly/corpus/read-message',
    files: ['go.mod', 'go.sum', 'main.go', 'schema.sql', 'service.yaml'],
    build: 'go build -o bin/stock',
    findings: ['Lost'],
  },
  ...avroServices,
  debezium: {
    source: 'test/weekly/corpus/debezium',
    files: [
      'pom.xml',
      'package.json',
      'service.yaml',
      'database.mjs',
      ...['shop', 'billing'].flatMap((name) => [`${name}.mjs`, `${name}.sql`]),
    ],
    build: 'npm install --silent && mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib',
    findings: [],
  },
  watermill: {
    source: 'test/weekly/corpus/watermill',
    files: ['go.mod', 'go.sum', 'main.go', 'schema.sql', 'service.yaml'],
    build: 'go build -o bin/shop',
    findings: [],
    warnings: [],
  },
  ...jobQueues,
  ...charges,
  modulith: { ...modulith, findings: [], warnings: [] },
  // The service recovers from a kill, but retries a failed send only on the next start.
  'modulith-on-restart': {
    ...modulith,
    edits: [noResubmission, { ...staleness, to: 'republish-outstanding-events-on-restart: true' }],
    flags: ['--replay', '1a,4a,4d'],
    findings: ['Needs a restart'],
  },
  // A publication is never retried.
  'modulith-defaults': {
    ...modulith,
    edits: [noResubmission, { ...staleness, to: '' }],
    flags: ['--replay', '1a,4d'],
    findings: ['Half done'],
  },
};

/** The service's files after its edits. */
export function sourcesOf({ source, files, edits = [] }: TestedService): [path: string, text: string][] {
  return files.map((file) => [
    file,
    edits.filter((edit) => edit.file === file).reduce(applyEdit, readText(`${source}/${file}`)),
  ]);
}
