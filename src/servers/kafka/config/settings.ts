import type { NotSimulatedReason, SettingNeed, SettingTrigger } from '../../../common/model/kafka-setting.ts';
import { KafkaRejection } from '../errors.ts';

export type Setting = SettingValues & SettingEffect;

/** When a setting takes effect in a scenario. */
interface SettingEffect {
  /** The first one that is missing gets a warning. */
  readonly needs?: readonly SettingNeed[];
  /** A value that asks for nothing, and so gets no warning or note. */
  readonly offValue?: number | boolean;
  readonly trigger?: SettingTrigger;
  /** Shows whether the default made a difference, if the scenario sets it explicitly. */
  readonly contrast?: string;
}

/** The type, default and allowed values of a setting. Durations are whole milliseconds, as in Kafka. */
type SettingValues =
  | {
      readonly type: 'duration-ms' | 'int' | 'ratio';
      readonly default: number;
      readonly min: number;
      readonly max: number;
    }
  | { readonly type: 'bool'; readonly default: boolean }
  | {
      readonly type: 'enum';
      readonly default: string;
      readonly values: readonly string[];
      /** Whether the setting accepts a comma-separated list of values. */
      readonly isList?: true;
    }
  | { readonly type: 'text'; readonly default: string | null };

export type SettingTable = Readonly<Record<string, Setting>>;

/** The settings of one component: the simulated ones, and the others with the reason for omitting them. */
export interface Settings<T extends SettingTable = SettingTable> {
  /** The component: `topic`, `broker`, `consumer` or `producer`. */
  readonly component: string;
  readonly simulated: T;
  readonly notSimulated: Readonly<Record<string, NotSimulatedReason>>;
}

type ValueOf<S extends Setting> = S extends { readonly type: 'bool' }
  ? boolean
  : S extends { readonly isList: true }
    ? string
    : S extends { readonly type: 'enum'; readonly values: readonly (infer V)[] }
      ? V
      : S extends { readonly type: 'text' }
        ? string | null
        : number;

/** A value for every setting of the table. */
export type ResolvedConfig<T extends SettingTable> = { readonly [Name in keyof T]: ValueOf<T[Name]> };

/** The explicitly set values. The other settings take Kafka's defaults. */
export type Overrides<T extends SettingTable> = Partial<ResolvedConfig<T>>;

/** `not-simulated` means that the setting is valid in Kafka but unsupported here. */
export type SettingProblem =
  | { readonly kind: 'unknown-name' }
  | { readonly kind: 'not-simulated'; readonly setting: string; readonly reason: NotSimulatedReason }
  | { readonly kind: 'wrong-value'; readonly expected: Setting };

/** Returns the problem with a setting, or null if it is valid. Pass durations in milliseconds. */
export function validateSetting(settings: Settings, name: string, value: unknown): SettingProblem | null {
  const reason = Object.hasOwn(settings.notSimulated, name) ? settings.notSimulated[name] : undefined;
  if (reason !== undefined) return { kind: 'not-simulated', setting: name, reason };
  const setting = Object.hasOwn(settings.simulated, name) ? settings.simulated[name] : undefined;
  if (!setting) return { kind: 'unknown-name' };
  return isValidValue(setting, value) ? null : { kind: 'wrong-value', expected: setting };
}

const listSeparator = / *, */;

function isValidValue(setting: Setting, value: unknown): boolean {
  switch (setting.type) {
    case 'bool':
      return typeof value === 'boolean';
    case 'text':
      return value === null || typeof value === 'string';
    case 'enum':
      if (typeof value !== 'string') return false;
      return setting.isList
        ? value.split(listSeparator).every((item) => setting.values.includes(item))
        : setting.values.includes(value);
    case 'ratio':
      return typeof value === 'number' && value >= setting.min && value <= setting.max;
    case 'int':
    case 'duration-ms':
      return Number.isSafeInteger(value) && Number(value) >= setting.min && Number(value) <= setting.max;
  }
}

const defaultsCache = new WeakMap<Settings, Readonly<Record<string, unknown>>>();

function defaultsOf(settings: Settings): Readonly<Record<string, unknown>> {
  const defaults =
    defaultsCache.get(settings) ??
    Object.fromEntries(Object.entries(settings.simulated).map(([name, setting]) => [name, setting.default]));
  defaultsCache.set(settings, defaults);
  return defaults;
}

/**
 * Merges `overrides` into Kafka's defaults.
 * @throws KafkaRejection ConfigException if a name or value is invalid or not simulated.
 */
export function configure<T extends SettingTable>(settings: Settings<T>, overrides: Overrides<T>): ResolvedConfig<T> {
  const config: Record<string, unknown> = { ...defaultsOf(settings) };
  for (const [name, value] of Object.entries(overrides)) {
    const problem = validateSetting(settings, name, value);
    if (problem) throw new KafkaRejection('ConfigException', `${problem.kind}: ${name}`);
    config[name] = value;
  }
  return config as ResolvedConfig<T>;
}
