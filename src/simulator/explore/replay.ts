import { platform } from '#platform';
import { limits } from '../../common/base/limits.js';
import { setSetupChecks } from '../../common/model/program-module.js';
import { type ClientSetting, listClientBehaviors } from '../scenario/client-behaviors.js';
import { toCurrentName } from '../scenario/former-names.js';
import type { Derivation } from '../scenario/generate/derivation.js';
import type { BaseScenario } from '../scenario/generate/scenario-yaml.js';
import type { Schedule } from '../scenario/generate/schedule.js';
import { computeReplayHash, hashChars } from '../scenario/replay-hash.js';
import type { Scenario } from '../scenario/scenario.js';
import { deriveScenario } from './conditions/derive.js';
import { type Counterexample, scheduleToYaml } from './counterexample/counterexample.js';
import { rewordedLessons } from './reworded-lessons.js';

/** Increment this when the meaning of a token changes. */
const version = '1';

/** The keys are stored in tokens. `asWritten` marks a schedule from a manual run or from `check`, not from a search. */
interface TokenPayload
  extends Schedule,
    Pick<BaseScenario, 'branch' | 'variant' | 'processes' | 'partitions' | 'asWritten' | 'recovery'> {
  readonly instances?: readonly (readonly [process: string, count: number])[];
  readonly violates: readonly string[];
  /** Set if the schedule was found with an external handler. The token never contains the handler's command. */
  readonly needsProgram?: true;
  /** Set if the schedule was found with a module. The token never names its file. */
  readonly needsModule?: true;
  /** Set for an entry since release 0.10.0, in which kafkajs no longer sees a test runner's `NODE_ENV`. */
  readonly realRetries?: true;
  /** Set since release 0.13.0 if the scenario has a setting that earlier releases ignored; see `listClientBehaviors`. */
  readonly clientBehavior?: true;
  /** Set if the schedule was still allowed to blame a module's setup; see `ProgramModule.setupChecks`. */
  readonly checksSetup?: true;
  /** Set if `processes` counts the instances of each inline program. */
  readonly byCode?: true;
  /** Set if the schedule belongs to a scenario that a condition derived. The other keys describe that scenario. */
  readonly origin?: Derivation & Pick<BaseScenario, 'branch' | 'variant' | 'recovery'>;
  /** The schedule begins with this many steps of the derived scenario, such as a backlog. `steps` omits them. */
  readonly opening?: number;
}

/** Encodes a schedule for `run --replay`. The token is valid only while the scenario's setup and steps are unchanged. */
export function encodeReplayToken(
  { source, scenario, branch, variant, processes, instances, partitions, asWritten, recovery, origin }: BaseScenario,
  { schedule, violated }: Pick<Counterexample, 'schedule' | 'violated'>,
  needsProgram = false,
): string {
  const hasInlineCode = scenario.processes.some(({ programOptions }) => programOptions.code !== undefined);
  const payload: TokenPayload = {
    ...schedule,
    branch,
    variant,
    processes,
    ...(instances && { instances: [...instances] }),
    ...(partitions && { partitions }),
    ...(needsProgram ? { violates: [], needsProgram } : { violates: violated }),
    ...(asWritten && { asWritten }),
    ...(recovery && { recovery }),
    ...(hasModule(scenario) && { needsModule: true }),
    ...(scenario.processes.some(({ module }) => module?.isEntry) && { realRetries: true }),
    ...(listClientBehaviors(scenario, branch).length > 0 && { clientBehavior: true }),
    ...(scenario.processes.some(({ module }) => module?.setupChecks === 'once') && { checksSetup: true }),
    ...((hasInlineCode || hasModule(scenario)) && (processes > 1 || instances) && { byCode: true }),
    ...(origin && { origin: packOrigin(origin), ...packOpening(schedule) }),
  };
  const file = origin?.base ?? { source, scenario };
  const packed = platform.deflate(JSON.stringify(payload));
  return [version, computeReplayHash(file.source, file.scenario), packed].join('.');
}

function packOrigin({ base: { branch, variant, recovery }, derivation }: NonNullable<BaseScenario['origin']>) {
  return { ...derivation, branch, variant, recovery };
}

function packOpening({ steps }: Schedule) {
  const firstOther = steps.findIndex((step, index) => JSON.stringify(step) !== JSON.stringify({ step: index }));
  const opening = firstOther < 0 ? steps.length : firstOther;
  return opening > 2 && { opening, steps: steps.slice(opening) };
}

function unpackOpening({ opening = 0, steps, without }: TokenPayload, { branches }: Scenario): Schedule {
  const openingSteps = branches[0]?.steps.slice(0, opening).map((_, step) => ({ step })) ?? [];
  return { steps: [...openingSteps, ...steps], without };
}

function unpackOrigin(source: string, scenario: Scenario, origin: NonNullable<TokenPayload['origin']>): BaseScenario {
  const { branch, variant, recovery, ...derivation } = origin;
  return deriveScenario({ source, scenario, branch, variant, recovery, processes: 1 }, derivation);
}

function hasModule({ processes }: Scenario): boolean {
  return processes.some(({ module }) => module);
}

/** Why a replay token cannot be used. `no-token` means that it is malformed. */
export type TokenProblem = 'no-token' | 'other-version' | 'other-scenario' | 'needs-program' | 'needs-module';

interface AppliedToken {
  readonly text: string;
  /** The settings that `text` omits, because they had no effect in the release that made the token. */
  readonly omittedSettings: readonly ClientSetting[];
}

/** Rewrites the scenario's source so that its steps run the token's schedule. */
export function applyReplayToken(
  source: string,
  scenario: Scenario,
  token: string,
  hasProgram = false,
): AppliedToken | { readonly problem: TokenProblem } {
  const [tokenVersion, hash, packed] = token.split('.');
  if (!tokenVersion || !hash || !packed) return { problem: 'no-token' };
  if (tokenVersion !== version) return { problem: 'other-version' };
  const currentHash = computeReplayHash(source, scenario);
  const isReworded = rewordedLessons.some(([, current, ...former]) => current === currentHash && former.includes(hash));
  // Up to release 0.6.0, a token had the hash of the whole text.
  const isSameText = hash === scenario.hash.slice(0, hashChars);
  if (hash !== currentHash && !isSameText && !isReworded) return { problem: 'other-scenario' };
  const payload = unpack(packed);
  // A lesson that has gained branches keeps its original steps in the first one.
  const firstBranch = scenario.branches[0]?.name ?? null;
  const branch = (payload?.origin ?? payload)?.branch ?? (isReworded ? firstBranch : null);
  if (!payload || !scenario.branches.some(({ name }) => name === branch)) return { problem: 'no-token' };
  if (payload.needsProgram && !hasProgram) return { problem: 'needs-program' };
  if (payload.needsModule && !hasModule(scenario)) return { problem: 'needs-module' };
  for (const { module } of scenario.processes) if (module) module.keepsTestRetries = !payload.realRetries;
  if (!payload.checksSetup) setSetupChecks(scenario.processes, 'off');
  const { variant, processes, instances, partitions, violates, recovery } = payload;
  const omittedSettings = payload.clientBehavior ? [] : listClientBehaviors(scenario, branch);
  try {
    const base = {
      ...(payload.origin ? unpackOrigin(source, scenario, payload.origin) : { source, scenario, branch }),
      variant,
      processes,
      instances: instances && new Map(instances),
      partitions,
      recovery,
      ignoresCode: !payload.byCode,
      omittedSettings,
      asWritten: payload.asWritten === true,
    };
    // A token from `check` changes only one step of a lesson, so keep the lesson's title.
    const { title, teaches } = scenario;
    return {
      omittedSettings,
      text: scheduleToYaml(
        base,
        withCurrentNames(unpackOpening(payload, base.scenario), scenario),
        { violates },
        base.asWritten ? { title, teaches } : undefined,
      ),
    };
  } catch {
    return { problem: 'no-token' };
  }
}

/** Matches `billing` in `billing: ...` and in `billing.session: ...`. */
const leadingParticipantName = /^[^:.]+/;

function withCurrentNames({ steps, without }: Schedule, scenario: Scenario): Schedule {
  const rename = (name: string) => toCurrentName(name, scenario);
  return {
    steps: steps.map((step) => {
      if ('crash' in step) return { ...step, crash: rename(step.crash) };
      if ('restart' in step) return { ...step, restart: rename(step.restart) };
      return 'yaml' in step ? { ...step, yaml: step.yaml.replace(leadingParticipantName, rename) } : step;
    }),
    without: { ...without, actors: without.actors?.map(rename) ?? [] },
  };
}

function unpack(packed: string): TokenPayload | null {
  try {
    const text = platform.inflate(packed, limits.scenarioBytes);
    const payload: unknown = JSON.parse(text);
    return typeof payload === 'object' && payload !== null && 'steps' in payload && 'without' in payload
      ? (payload as TokenPayload)
      : null;
  } catch {
    return null;
  }
}
