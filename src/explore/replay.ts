import { platform } from '#platform';
import { limits } from '../common/base/limits.ts';
import { setSetupChecks } from '../common/model/program-module.ts';
import type { Derivation } from '../simulator/scenario/generate/derivation.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import type { Schedule } from '../simulator/scenario/generate/schedule.ts';
import { computeReplayHash } from '../simulator/scenario/replay-hash.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import { deriveScenario } from './conditions/derive.ts';
import type { Counterexample } from './counterexample/counterexample.ts';
import { scheduleToYaml } from './counterexample/schedule-yaml.ts';

/** A token is valid for one release. Increment this if a token of the last one would now replay something else. */
const version = '2';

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
  /** Set if the schedule was still allowed to blame a module's setup; see `ProgramModule.setupChecks`. */
  readonly checksSetup?: true;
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
    ...(scenario.processes.some(({ module }) => module?.setupChecks === 'once') && { checksSetup: true }),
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

/** Rewrites the scenario's source so that its steps run the token's schedule. */
export function applyReplayToken(
  source: string,
  scenario: Scenario,
  token: string,
  hasProgram = false,
): { readonly text: string } | { readonly problem: TokenProblem } {
  const [tokenVersion, hash, packed] = token.split('.');
  if (!tokenVersion || !hash || !packed) return { problem: 'no-token' };
  if (tokenVersion !== version) return { problem: 'other-version' };
  if (hash !== computeReplayHash(source, scenario)) return { problem: 'other-scenario' };
  const payload = unpack(packed);
  const branch = (payload?.origin ?? payload)?.branch ?? null;
  if (!payload || !scenario.branches.some(({ name }) => name === branch)) return { problem: 'no-token' };
  if (payload.needsProgram && !hasProgram) return { problem: 'needs-program' };
  if (payload.needsModule && !hasModule(scenario)) return { problem: 'needs-module' };
  if (!payload.checksSetup) setSetupChecks(scenario.processes, 'off');
  const { variant, processes, instances, partitions, violates, recovery } = payload;
  try {
    const base = {
      ...(payload.origin ? unpackOrigin(source, scenario, payload.origin) : { source, scenario, branch }),
      variant,
      processes,
      instances: instances && new Map(instances),
      partitions,
      recovery,
      asWritten: payload.asWritten === true,
    };
    // A token from `check` changes only one step of a lesson, so keep the lesson's title.
    const { title, teaches } = scenario;
    return {
      text: scheduleToYaml(
        base,
        unpackOpening(payload, base.scenario),
        { violates },
        base.asWritten ? { title, teaches } : undefined,
      ),
    };
  } catch {
    return { problem: 'no-token' };
  }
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
