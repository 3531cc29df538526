import type { Located, Reader } from '../../common/yaml/reader.js';
import type { ReadCommand, ReadService, ReadStub, ReadVariables } from './grammar.js';
import { serviceDefaults, serviceLimits } from './limits.js';
import { DatabaseLinker } from './link-databases.js';
import { contentTypes, linkInput } from './link-input.js';
import type { Command, Service, SetupStep, Stub, Template } from './service.js';
import { ServiceFiles, type Surroundings } from './service-files.js';
import { problemsIn, type TemplateScope } from './template-check.js';
import { expected } from './texts.js';

/** Checks the names and the templates of a service, and reads its files. The result counts only without errors. */
export class ServiceLinker {
  readonly #read: ReadService;
  readonly #reader: Reader;
  readonly #files: ServiceFiles;
  readonly #databases: DatabaseLinker;
  readonly #setupSteps: ReturnType<DatabaseLinker['setup']>;
  readonly #scope: TemplateScope;
  readonly #folder: string;
  readonly #ports = new Set<number>();

  constructor(read: ReadService, reader: Reader, surroundings: Surroundings) {
    this.#read = read;
    this.#reader = reader;
    this.#files = new ServiceFiles(surroundings, reader);
    this.#folder = surroundings.absolutePath('.');
    this.#databases = new DatabaseLinker(read, reader);
    this.#setupSteps = this.#databases.setup();
    this.#scope = {
      databases: this.#databases.names,
      processes: read.processes.value.map(({ name }) => name.value),
      stubs: (read.stubs?.value ?? []).map(({ name }) => name.value),
      hasPostgres: read.databases !== undefined || !(read.postgres && 'value' in read.postgres),
      hasVariable: (name) => surroundings.hasVariable(name),
      isBroken: (name) => reader.isBroken(name),
    };
  }

  link(file: string | null): Service | undefined {
    const [read, reader] = [this.#read, this.#reader];
    const { processes, stubs, hasPostgres } = this.#scope;
    if (processes.length > serviceLimits.processes) return reader.wrongValue(read.processes.span, expected.processes);
    if (read.stubs && stubs.length > serviceLimits.stubs) return reader.wrongValue(read.stubs.span, expected.stubs);
    if (processes.length === 0 && !reader.hasReportedIn(read.processes.span))
      reader.wrongValue(read.processes.span, expected.processes);
    const topics = (read.topics ?? []).map(({ name, value }) => ({
      name: name.value,
      partitions: value.partitions?.value ?? serviceDefaults.partitions,
    }));
    const postgres = read.postgres && !('value' in read.postgres) ? read.postgres : undefined;
    return {
      file,
      folder: this.#folder,
      ...(read.databases && { databases: this.#databases.names }),
      setup: this.#setup(),
      topics,
      env: this.#variables(read.env),
      files: this.#configFiles(),
      processes: read.processes.value.map(({ name, value }) => ({
        name: name.value,
        ...this.#command(value, this.#databases.ofProcess(name, value)),
        port: this.#port(value.port),
      })),
      stubs: (read.stubs?.value ?? []).map(({ name, value }) => this.#stub(name.value, value)),
      input: linkInput(read.input, { topics, processes, files: this.#files, reader }),
      ignore: (read.ignore ?? []).map(({ value }) => value),
      compare: (read.compare ?? []).map(({ value }) => value),
      ordered: (read.topics ?? []).flatMap(({ name, value }) => (value.ordered?.value ? name.value : [])),
      elsewhere: { relay: read.relay !== undefined, offsets: read.offsets !== undefined },
      hasCopies: read.copies?.value !== 1,
      poison: read['on-poison']?.value ?? null,
      known: (read.known ?? []).map((bug) => ({
        is: bug.is.map(({ value }) => value),
        in: (bug.in ?? []).map(({ value }) => value),
        after: bug.after.map(({ value }) => value),
      })),
      isolate: read.isolate?.value ?? false,
      postgres: {
        port: this.#port(postgres?.port),
        connects: hasPostgres ? (postgres?.connects?.value ?? 'at-start') : 'never',
      },
      kafka: { port: this.#port(read.kafka?.port) },
      patience: read.patience ?? serviceDefaults.patience,
      startTimeout: read['start-timeout'] ?? serviceDefaults.startTimeout,
      // Last, when all files have been read.
      sources: this.#files.sources,
      parallel: read.parallel?.value ?? true,
    };
  }

  #setup(): SetupStep[] {
    const listed = this.#setupSteps.flatMap(({ step }) => ('run' in step ? [] : step.value));
    return this.#setupSteps.flatMap(({ step, database }): SetupStep | [] => {
      if ('run' in step)
        return { kind: 'run', ...this.#command(step, this.#databases.ofCommand(step.database, database)) };
      if (!this.#scope.hasPostgres) return this.#reader.wrongValue(step.span, expected.database) ?? [];
      const sql = this.#files.sql(step, listed);
      return sql ? { ...sql, ...(database !== undefined && { database }) } : [];
    });
  }

  #command({ run, cwd, env }: ReadCommand, database: Command['database']): Command {
    if (run.value.trim() === '') this.#reader.wrongValue(run.span, expected.command);
    // A setup command may create the folder.
    const mustExist =
      cwd &&
      !cwd.value.includes('${') &&
      !this.#setupSteps.some(({ step }) => 'run' in step && step.span.end <= cwd.span.start);
    if (mustExist) this.#files.requireFolder(cwd);
    const lacksDatabase = database === null;
    return {
      run: this.#template(run, 'command', lacksDatabase),
      cwd: cwd ? this.#template(cwd, 'command', lacksDatabase) : '.',
      env: this.#variables(env, lacksDatabase),
      ...(database !== undefined && { database }),
    };
  }

  #variables(variables: ReadVariables = [], lacksDatabase = false): Record<string, Template> {
    return Object.fromEntries(
      variables.map(({ name, value }) => [name.value, this.#template(value, 'command', lacksDatabase)]),
    );
  }

  #template(
    text: Located<string>,
    place: 'command' | 'file',
    lacksDatabase = this.#scope.databases.length > 1,
  ): Template {
    for (const { span, found, why } of problemsIn(text.value, { ...this.#scope, lacksDatabase }, place)) {
      if (this.#reader.isAtLimit('wrong-template')) break;
      this.#reader.report('wrong-template', this.#reader.spanWithin(text, span), { found, why });
    }
    return text.value;
  }

  #configFiles(): Service['files'] {
    const all = (this.#read.files ?? []).map(({ name, value }) => ({
      span: name.span,
      parts: name.value.split('/').filter((part) => part !== '' && part !== '.'),
      text: 'from' in value ? this.#templateFile(value.from) : this.#template(value, 'file'),
    }));
    const byPath = new Map(all.toReversed().map((file) => [file.parts.join('/'), file]));
    return all.map((file) => {
      const { span, parts, text } = file;
      const paths = parts.map((_, index) => parts.slice(0, index + 1).join('/'));
      const taken = paths.find((path) => (byPath.get(path) ?? file) !== file);
      if (taken !== undefined) this.#reader.wrongValue(span, expected.otherPath(taken));
      return { path: parts.join('/'), text };
    });
  }

  #templateFile(path: Located<string>): Template {
    const text = this.#files.text(path) ?? '';
    const file = this.#reader.append(path, text);
    return this.#template({ value: text, span: { start: file.offset, end: file.offset + text.length } }, 'file');
  }

  #stub(name: string, stub: ReadStub | null): Stub {
    if (stub?.json && stub.body) this.#reader.wrongValue(stub.body.span, expected.atMostOneOf(['json', 'body']));
    return {
      name,
      port: this.#port(stub?.port),
      status: stub?.status?.value ?? 200,
      contentType: stub?.['content-type']?.value ?? contentTypes[stub?.body ? 'body' : 'json'],
      body: (stub?.json ?? stub?.body)?.value ?? '{}',
    };
  }

  #port(port: Located<number> | undefined): number | null {
    if (!port) return null;
    if (this.#ports.has(port.value)) this.#reader.wrongValue(port.span, expected.otherPort);
    this.#ports.add(port.value);
    return port.value;
  }
}
