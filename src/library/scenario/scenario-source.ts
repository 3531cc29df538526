import { platform } from '#platform';
import { isFileUrl, shapeCheck, stringCheck, wrongType } from '../../common/api/arguments.ts';
import { ScenarioError } from '../../common/api/errors.ts';
import { isObject } from '../../common/base/is-object.ts';
import { limits } from '../../common/base/limits.ts';
import { ModuleStopped, SetupAborted, UsageError } from '../../common/model/errors.ts';
import { escapeMultiline } from '../../common/text/visible.ts';
import { type LoadedScenario, loadFile, type WarningOptions } from '../../simulator/load/load.ts';
import { readScenario, type ScenarioFile } from '../../simulator/load/scenario-files.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { ScenarioSource } from './scenario-types.ts';

/** Also serves as the path of an inline scenario, which places it in the current directory. */
export const inlineName = '<inline>';

const bytesPerMiB = 2 ** 20;
const checkInlineSource = shapeCheck({ yaml: stringCheck('a string') });

export interface ResolvedSource {
  readonly target: string;
  /** @throws UsageError */
  read(): ScenarioFile;
}

/** @throws TypeError */
export function resolveSource(source: ScenarioSource): ResolvedSource {
  if (typeof source === 'string' || isFileUrl(source)) {
    const target = typeof source === 'string' ? source : platform.files.urlToPath(source);
    return { target, read: () => readPath(target) };
  }
  if (!isObject(source) || !('yaml' in source))
    throw wrongType('scenario', 'a path, a lesson id, a file: URL or { yaml }', source);
  checkInlineSource(source, 'scenario');
  return { target: inlineName, read: () => readInline(source.yaml) };
}

function readPath(target: string): ScenarioFile {
  if (target.trim().includes('\n') && !platform.files.exists(target))
    throw new UsageError('a string must be a path or a lesson id; pass the text of a scenario as { yaml }');
  return readScenario(target);
}

function readInline(text: string): ScenarioFile {
  const sizeMiB = Buffer.byteLength(text) / bytesPerMiB;
  const maxMiB = limits.scenarioBytes / bytesPerMiB;
  if (sizeMiB > maxMiB) throw new UsageError(simulatorMessages().tooLarge(inlineName, sizeMiB.toFixed(1), maxMiB));
  return { target: inlineName, path: inlineName, name: inlineName, text };
}

/** Loads the scenario for `work`, and converts the errors that the user can fix to {@link ScenarioError}. */
export async function withScenario<T>(
  source: ScenarioSource,
  { postgres }: Pick<WarningOptions, 'postgres'>,
  work: (loaded: LoadedScenario) => Promise<T>,
): Promise<T> {
  const { read } = resolveSource(source);
  await platform.preloadStringWidth();
  try {
    return await work(loadFile(read(), 'en', undefined, { postgres }));
  } catch (error) {
    throw toScenarioError(error);
  }
}

/** Returns an error that the user cannot fix unchanged. */
export function toScenarioError(error: unknown): unknown {
  if (!(error instanceof UsageError || error instanceof SetupAborted)) return error;
  return new ScenarioError(
    escapeMultiline(error.message),
    error instanceof ModuleStopped && error.failure.cause ? { cause: error.failure.cause } : undefined,
  );
}
