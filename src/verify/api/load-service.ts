import { platform } from '#platform';
import { limits } from '../../common/base/limits.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { DiagnosticLayout } from '../../common/text/diagnostic-layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { composeFileError } from '../../simulator/load/load.ts';
import { createFileReader, readScenario, type ScenarioFile } from '../../simulator/load/scenario-files.ts';
import { diagnosticWordings, renderDiagnostics } from '../../simulator/report/errors/diagnostics.ts';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.ts';
import { en } from '../messages/service-file.en.ts';
import { ru } from '../messages/service-file.ru.ts';
import { serviceFromCommand } from '../service-file/from-command.ts';
import { type LoadedService, loadService } from '../service-file/load.ts';
import type { Service } from '../service-file/service.ts';
import type { LoaderHost } from '../service-file/service-files.ts';
import { parseTimeoutValue } from '../service-file/values.ts';

const { files } = platform;

/** The `verify` arguments that define the service. */
export interface ServiceArguments {
  /** A service file if it ends in .yaml or .yml, and otherwise a command. */
  readonly target: string;
  /** The `--send` values, each as `topic=path`. */
  readonly send?: readonly string[] | undefined;
  /** The `--schema` values, in the same form. */
  readonly schema?: readonly string[] | undefined;
  readonly setup?: readonly string[] | undefined;
  /** The recovery timeout, as typed or in milliseconds. It overrides the service file. */
  readonly recoveryTimeout?: string | number | undefined;
  readonly isolate?: boolean | undefined;
  /** Paths that are kept besides those of the service file. */
  readonly keepWrites?: readonly string[] | undefined;
}

export interface ServiceMessages {
  readonly layout?: DiagnosticLayout;
  /** Called with the formatted warnings, if there are any. */
  onWarnings?(text: string): void;
}

const wording = () => ({ en, ru })[currentLanguage()];

function createLoaderHost(folder: string): LoaderHost {
  const absolutePath = (name: string) => files.resolve(folder, name);
  return {
    readFile: createFileReader(absolutePath),
    readBytes: (name) => readFileBytes(absolutePath(name)),
    absolutePath,
    hasVariable: (name) => platform.getEnv(name) !== undefined,
    getVariable: (name) => platform.getEnv(name),
  };
}

function readFileBytes(path: string): ReturnType<LoaderHost['readBytes']> {
  try {
    if (!files.exists(path)) return { problem: 'missing' };
    const stats = files.stat(path);
    if (stats.kind !== 'file') return { problem: 'unreadable' };
    return stats.bytes > limits.scenarioBytes ? { problem: 'too-large' } : { bytes: files.read(path) };
  } catch {
    return { problem: 'unreadable' };
  }
}

/** Validates a service file and the files that it references. `${env.NAME}` variables are required only for a run. */
export function parseServiceFile(
  { path, text }: Pick<ScenarioFile, 'path' | 'text'>,
  purpose: 'run' | 'check',
): LoadedService {
  const host = createLoaderHost(files.resolve('.', `${path}/..`));
  return loadService(path, text, purpose === 'run' ? host : { ...host, hasVariable: () => true });
}

/**
 * Loads a service without running it. Messages are in the current language.
 * @throws UsageError with all diagnostics, if there are errors.
 */
export function loadServiceOrFail(args: ServiceArguments, { layout, onWarnings }: ServiceMessages = {}): Service {
  const recoveryTimeout = parseRecoveryTimeout(args.recoveryTimeout);
  const { name, text, loaded, errorHeading } = isServicePath(args.target) ? loadFromFile(args) : loadFromCommand(args);
  const lang = currentLanguage();
  const render = (diagnostics: readonly Diagnostic[]) => renderDiagnostics(name, text, diagnostics, lang, layout);
  if (loaded.kind === 'diagnostics') {
    const errorCount = loaded.diagnostics.filter(({ code }) => !isWarning(code)).length;
    throw new UsageError(
      `${errorHeading(diagnosticWordings[lang].errors(errorCount))}\n\n${render(loaded.diagnostics).trimEnd()}`,
    );
  }
  if (loaded.warnings.length > 0) onWarnings?.(`${render(loaded.warnings)}\n`);
  const { service } = loaded;
  const addedPaths = args.keepWrites?.map((path) => files.resolve('.', path));
  return {
    ...service,
    recoveryTimeout: recoveryTimeout ?? service.recoveryTimeout,
    // A file may require isolation because the service has the addresses of real servers.
    isolate: service.isolate || (args.isolate ?? service.isolate),
    ...(addedPaths && { keptPaths: [...(service.keptPaths ?? []), ...addedPaths] }),
  };
}

/** `./api --config app.yaml` is a command, unless a file has that name. */
function isServicePath(target: string): boolean {
  return /\.ya?ml$/i.test(target) && (!/\s/.test(target) || files.exists(target));
}

function parseRecoveryTimeout(timeout: ServiceArguments['recoveryTimeout']): number | undefined {
  if (typeof timeout !== 'string') return timeout;
  const milliseconds = parseTimeoutValue(timeout);
  if (milliseconds === null) throw new UsageError(wording().invalidRecoveryTimeout(escapeControlChars(timeout)));
  return milliseconds;
}

interface Source {
  /** The source name shown in diagnostics. */
  readonly name: string;
  readonly text: string;
  readonly loaded: LoadedService;
  errorHeading(errors: string): string;
}

function loadFromFile({ target, send = [], schema = [], setup = [] }: ServiceArguments): Source {
  if (send.length > 0) throw new UsageError(wording().flagBesideFile('--send', 'input'));
  if (schema.length > 0) throw new UsageError(wording().flagBesideFile('--schema', 'topics'));
  if (setup.length > 0) throw new UsageError(wording().flagBesideFile('--setup', 'setup'));
  if (files.exists(target) && files.stat(target).kind !== 'file')
    throw new UsageError(wording().notFile(escapeControlChars(target)));
  const file = readScenario(target);
  const { name } = file;
  const kind = detectFileKind(file.text);
  if (kind === 'scenario') throw new UsageError(wording().isScenario(name));
  if (kind === 'compose') throw composeFileError(file);
  const loaded = parseServiceFile(file, 'run');
  const isDraft = loaded.kind === 'diagnostics' && loaded.diagnostics.some(({ code }) => code === 'todo');
  const errorHeading = (errors: string) => (isDraft ? wording().isDraft(name) : wording().invalidFile(name, errors));
  return { name, text: normalizeSource(file.text), loaded, errorHeading };
}

function loadFromCommand({ target, send = [], schema = [], setup = [] }: ServiceArguments): Source {
  if (send.length === 0) {
    const isLesson = catalog().some(({ id }) => id === target);
    throw new UsageError(isLesson ? wording().isScenario(target) : wording().noInput);
  }
  const toPairs = (values: readonly string[], describeError: (argument: string) => string) =>
    values.map((argument) => {
      const [, topic, path] = /^([^=]+)=(.+)$/s.exec(argument) ?? [];
      if (topic === undefined || path === undefined) throw new UsageError(describeError(escapeControlChars(argument)));
      return { topic, path };
    });
  const options = { send: toPairs(send, wording().wrongSend), schema: toPairs(schema, wording().wrongSchema), setup };
  const loaded = serviceFromCommand(target, options, createLoaderHost('.'));
  return { name: wording().commandLine, text: loaded.text, loaded, errorHeading: wording().invalidCommand };
}
