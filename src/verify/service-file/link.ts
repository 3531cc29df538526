import type { Located, Reader } from '../../common/yaml/reader.ts';
import { withDefaultCredentials } from '../../servers/wire/kafka/sasl/credentials.ts';
import type { ParsedCommand, ParsedService, ParsedVariables } from './grammar.ts';
import { serviceDefaults, serviceLimits } from './limits.ts';
import { DatabaseLinker } from './link-databases.ts';
import { EnvFileLinker } from './link-env-files.ts';
import { linkExpectation } from './link-expect.ts';
import { linkInput } from './link-input.ts';
import { SchemaLinker } from './link-schemas.ts';
import { linkRoutes } from './link-stub.ts';
import {
  type Command,
  type PolicyName,
  policies,
  type Service,
  type ServiceProcess,
  type SetupStep,
  type Template,
} from './service.ts';
import { type LoaderHost, ServiceFiles } from './service-files.ts';
import { TLS_CA, templateNames } from './template.ts';
import { findTemplateProblems, type TemplateContext, type TemplateScope } from './template-check.ts';
import { expected } from './texts.ts';

/**
 * Validates a service's names and templates, and reads the referenced files. The result is valid only if no error was
 * reported.
 */
export class ServiceLinker {
  readonly #parsed: ParsedService;
  readonly #reader: Reader;
  readonly #files: ServiceFiles;
  readonly #databases: DatabaseLinker;
  readonly #envFiles: EnvFileLinker;
  readonly #schemas: SchemaLinker;
  readonly #setupSteps: ReturnType<DatabaseLinker['setup']>;
  readonly #scope: TemplateScope;
  readonly #folder: string;
  readonly #ports = new Set<number>();
  /** The names in all templates so far. */
  readonly #templateNames = new Set<string>();

  constructor(parsed: ParsedService, reader: Reader, host: LoaderHost) {
    this.#parsed = parsed;
    this.#reader = reader;
    this.#files = new ServiceFiles(host, reader);
    this.#folder = host.absolutePath('.');
    this.#databases = new DatabaseLinker(parsed, reader);
    this.#envFiles = new EnvFileLinker(parsed, this.#files, host);
    this.#schemas = new SchemaLinker(this.#files, reader);
    this.#setupSteps = this.#databases.setup();
    const isPostgresNone = parsed.postgres !== undefined && 'value' in parsed.postgres;
    this.#scope = {
      databases: this.#databases.names,
      processes: parsed.processes.value.map(({ name }) => name.value),
      helpers: parsed.processes.value.flatMap(({ name, value }) => (value.helper?.value ? name.value : [])),
      stubs: (parsed.stubs?.value ?? []).map(({ name }) => name.value),
      hasPostgres: parsed.databases !== undefined || !isPostgresNone,
      hasVariable: (name) => host.hasVariable(name),
      checkEnvFileValue: (template) => this.#envFiles.check(template),
      isBroken: (name) => reader.isBroken(name),
    };
  }

  link(file: string | null): Service | undefined {
    const parsed = this.#parsed;
    const reader = this.#reader;
    const { processes, stubs, hasPostgres } = this.#scope;
    for (const { value, span } of parsed.todo ?? []) reader.report('todo', span, { text: value });
    if (processes.length > serviceLimits.processes) return reader.wrongValue(parsed.processes.span, expected.processes);
    if (parsed.stubs && stubs.length > serviceLimits.stubs) return reader.wrongValue(parsed.stubs.span, expected.stubs);
    if (processes.length === 0 && !reader.hasReportedIn(parsed.processes.span))
      reader.wrongValue(parsed.processes.span, expected.processes);
    const hasOnlyHelpers = processes.length > 0 && this.#scope.helpers.length === processes.length;
    if (hasOnlyHelpers && !reader.hasReportedIn(parsed.processes.span))
      reader.wrongValue(parsed.processes.span, expected.underTest);
    const topics = (parsed.topics ?? []).map(({ name, value }) => ({
      name: name.value,
      partitions: value.partitions?.value ?? serviceDefaults.partitions,
      ...this.#schemas.link(value),
    }));
    const postgres = parsed.postgres && !('value' in parsed.postgres) ? parsed.postgres : undefined;
    const intended = (Object.keys(policies) as PolicyName[]).filter((name) => parsed[policies[name].key]);
    const unordered = (parsed.topics ?? []).flatMap(({ name, value }) =>
      value.ordered?.value === false ? name.value : [],
    );
    const unpartitioned = (parsed.topics ?? []).flatMap(({ name, value }) =>
      value.partitions?.value === 1 ? name.value : [],
    );
    const expect = parsed.expect?.flatMap(
      (expectation) => linkExpectation(expectation, { reader, databases: this.#databases, hasPostgres, stubs }) ?? [],
    );
    const keptPaths = parsed['keep-writes']?.flatMap((path) => this.#files.existingPath(path) ?? []);
    return {
      file,
      folder: this.#folder,
      ...(parsed.databases && { databases: this.#databases.names }),
      topics,
      ...this.#linkSections(topics),
      ...(parsed['env-files'] && { envFileValues: this.#envFiles.usedValues }),
      ignore: (parsed.ignore ?? []).map(({ value }) => value),
      compare: (parsed.compare ?? []).map(({ value }) => value),
      ordered: (parsed.topics ?? []).flatMap(({ name, value }) => (value.ordered?.value ? name.value : [])),
      ...(unordered.length > 0 && { unordered }),
      ...(unpartitioned.length > 0 && { unpartitioned }),
      ...(expect && { expect }),
      elsewhere: { relay: parsed.relay !== undefined, offsets: parsed.offsets !== undefined },
      allowsMultipleInstances: parsed.instances?.value !== 1,
      poison: parsed['on-poison']?.value ?? null,
      ...(intended.length > 0 && { intended }),
      known: (parsed.known ?? []).map((bug) => ({
        is: bug.is.map(({ value }) => value),
        in: (bug.in ?? []).map(({ value }) => value),
        ...(bug.origin && { origin: bug.origin.map(({ value }) => value) }),
        ...(bug.pending && { pending: bug.pending.map(({ value }) => value) }),
        after: bug.after.map(({ value }) => value),
      })),
      isolate: parsed.isolate?.value ?? null,
      ...(keptPaths && { keptPaths }),
      postgres: {
        port: this.#linkPort(postgres?.port),
        connects: hasPostgres ? (postgres?.connects?.value ?? 'at-start') : 'never',
        ...(postgres?.connects?.value === 'at-start' && { mustConnectFirst: true }),
      },
      kafka: this.#linkKafka(),
      ...(this.#templateNames.has(TLS_CA) && { needsCaFile: true }),
      ...(this.#needsRegistry && { registry: { port: this.#linkPort(parsed.registry?.port) } }),
      recoveryTimeout: parsed['recovery-timeout'] ?? serviceDefaults.recoveryTimeout,
      startTimeout: parsed['start-timeout'] ?? serviceDefaults.startTimeout,
      ...(parsed['watch-time'] !== undefined && { watchTime: parsed['watch-time'] }),
      // This must be evaluated after all files have been read.
      sources: this.#files.sources,
      parallel: parsed.parallel?.value ?? true,
    };
  }

  #linkKafka(): Service['kafka'] {
    const { port, username, password } = this.#parsed.kafka ?? {};
    const credentials = withDefaultCredentials({ username: username?.value, password: password?.value });
    return { port: this.#linkPort(port), ...((username ?? password) && { credentials }) };
  }

  /** Valid once all sections are linked. */
  get #needsRegistry(): boolean {
    const isInTemplate = [...this.#templateNames].some((name) => name.startsWith('registry.'));
    return isInTemplate || this.#schemas.hasSchemas || this.#parsed.registry !== undefined;
  }

  /** Links the sections that can refer to each other's addresses. */
  #linkSections(topics: Service['topics']) {
    const parsed = this.#parsed;
    const scope = { files: this.#files, reader: this.#reader };
    const setup = this.#linkSetup();
    const env = this.#linkEnv(parsed.env);
    const files = this.#linkConfigFiles();
    const allProcesses = parsed.processes.value.map(
      ({ name, value }): ServiceProcess => ({
        name: name.value,
        ...this.#linkCommand(
          value,
          value.helper?.value
            ? this.#databases.resolveForCommand(value.database)
            : this.#databases.resolveForProcess(name, value),
        ),
        port: this.#linkPort(value.port),
      }),
    );
    const stubs = (parsed.stubs?.value ?? []).map(({ name, value }) => ({
      name: name.value,
      port: this.#linkPort(value?.port),
      routes: linkRoutes(value, { ...scope, templates: this.#scope }),
    }));
    const processes = allProcesses.filter(({ name }) => !this.#scope.helpers.includes(name));
    const declaredHelpers = allProcesses
      .filter((process) => !processes.includes(process))
      .map((process) => ({ ...process, listens: false }));
    const command = (command: ParsedCommand) =>
      this.#linkCommand(command, this.#databases.resolveForCommand(command.database), 'input');
    const input = linkInput(parsed.input, {
      ...scope,
      schemas: this.#schemas,
      topics,
      processes,
      helpers: declaredHelpers,
      env,
      command,
    });
    const isPortUsed = ({ name, port, run, env: processEnv }: ServiceProcess) => {
      if (port !== null) return true;
      const usesOwnPort = [run, ...Object.values(processEnv)].flatMap(templateNames).includes('port');
      const isNamedInTemplate = [...this.#templateNames].some((other) => other.startsWith(`processes.${name}.`));
      const receivesRequest = input.some((item) => item.kind === 'http' && item.to === name);
      return usesOwnPort || isNamedInTemplate || receivesRequest;
    };
    const helpers = declaredHelpers.map((process) => ({ ...process, listens: isPortUsed(process) }));
    return { setup, env, files, processes, helpers, stubs, input };
  }

  #linkSetup(): SetupStep[] {
    const listedPaths = this.#setupSteps.flatMap(({ step }) => ('run' in step ? [] : step.value));
    return this.#setupSteps.flatMap(({ step, database }): SetupStep | [] => {
      if ('run' in step)
        return { kind: 'run', ...this.#linkCommand(step, this.#databases.resolveForCommand(step.database, database)) };
      if (!this.#scope.hasPostgres) return this.#reader.wrongValue(step.span, expected.database) ?? [];
      const sql = this.#files.sql(step, listedPaths);
      return sql ? { ...sql, ...(database !== undefined && { database }) } : [];
    });
  }

  #linkCommand(
    { run, cwd, env }: ParsedCommand,
    database: Command['database'],
    context: TemplateContext = 'command',
  ): Command {
    if (run.value.trim() === '') this.#reader.wrongValue(run.span, expected.command);
    // A setup command may create the folder.
    const mustCwdExist =
      cwd &&
      !cwd.value.includes('${') &&
      !this.#setupSteps.some(({ step }) => 'run' in step && step.span.end <= cwd.span.start);
    if (mustCwdExist) this.#files.requireFolder(cwd);
    const lacksDatabase = database === null;
    return {
      run: this.#linkTemplate(run, context, lacksDatabase),
      cwd: cwd ? this.#linkTemplate(cwd, context, lacksDatabase) : '.',
      env: this.#linkEnv(env, lacksDatabase, context),
      ...(database !== undefined && { database }),
    };
  }

  #linkEnv(
    variables: ParsedVariables = [],
    lacksDatabase = false,
    context: TemplateContext = 'command',
  ): Record<string, Template> {
    return Object.fromEntries(
      variables.map(({ name, value }) => [name.value, this.#linkTemplate(value, context, lacksDatabase)]),
    );
  }

  #linkTemplate(
    text: Located<string>,
    context: TemplateContext,
    lacksDatabase = this.#scope.databases.length > 1,
  ): Template {
    for (const name of templateNames(text.value)) this.#templateNames.add(name);
    for (const { span, found, why } of findTemplateProblems(text.value, { ...this.#scope, lacksDatabase }, context)) {
      if (this.#reader.isAtLimit('wrong-template')) break;
      this.#reader.report('wrong-template', this.#reader.spanWithin(text, span), { found, why });
    }
    return text.value;
  }

  #linkConfigFiles(): Service['files'] {
    const files = (this.#parsed.files ?? []).map(({ name, value }) => ({
      span: name.span,
      parts: name.value.split('/').filter((part) => part !== '' && part !== '.'),
      text: 'from' in value ? this.#linkTemplateFile(value.from) : this.#linkTemplate(value, 'file'),
    }));
    const byPath = new Map(files.toReversed().map((file) => [file.parts.join('/'), file]));
    return files.map((file) => {
      const { span, parts, text } = file;
      const paths = parts.map((_, index) => parts.slice(0, index + 1).join('/'));
      const conflictingPath = paths.find((path) => byPath.has(path) && byPath.get(path) !== file);
      if (conflictingPath !== undefined) this.#reader.wrongValue(span, expected.otherPath(conflictingPath));
      return { path: parts.join('/'), text };
    });
  }

  #linkTemplateFile(path: Located<string>): Template {
    const text = this.#files.text(path) ?? '';
    const file = this.#reader.append(path, text);
    return this.#linkTemplate({ value: text, span: { start: file.offset, end: file.offset + text.length } }, 'file');
  }

  #linkPort(port: Located<number> | undefined): number | null {
    if (!port) return null;
    if (this.#ports.has(port.value)) this.#reader.wrongValue(port.span, expected.otherPort);
    this.#ports.add(port.value);
    return port.value;
  }
}
