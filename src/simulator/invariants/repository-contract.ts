import { externalHandlerVariantName } from '../../common/model/external-handler.ts';
import { isApplied, isSqlOperation } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { CheckedEvent } from './checked-event.ts';
import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import {
  allowsOutcome,
  findNewRowEvents,
  type HandlerProgress,
  type NewRowEvents,
  newHandlerProgress,
  trackStatement,
} from './handler-contract.ts';
import { type BuiltInInvariant, type InvariantTexts, newDictionary } from './invariant.ts';

const texts = {
  explanation: {
    en: 'The handler calls begin, tryInbox, saveHistory, commit and rollback in the allowed order. If tryInbox returns no row, the handler rolls back once and returns already-applied. If a call after begin fails, it rolls back once and returns unknown with the same error. It never rolls back after a successful commit. Only programs that declare this contract are checked. With --program, calls may be in any order, but your handler must end its transaction, answer applied for a new event and already-applied for a duplicate, and not answer applied after a failed commit.',
    ru: 'Обработчик вызывает begin, tryInbox, saveHistory, commit и rollback в правильном порядке. Если tryInbox не вернул строку, он делает один rollback и возвращает already-applied. При ошибке после begin он делает один rollback и возвращает unknown с той же ошибкой. После успешного commit он rollback не вызывает. Проверяется только у программ, которые заявляют этот контракт. С --program порядок вызовов любой, но программа должна завершать транзакцию, отвечать applied на новое событие, already-applied на дубль и не отвечать applied после неудачного commit.',
  },
  lesson: 'duplicate-900',
  notExercised: { en: 'No program called its repository.', ru: 'Ни одна программа не обращалась к репозиторию.' },
  evidence: {
    'contract-unexpected-call': ({ process, call }) => ({
      en: `${process} called ${call} where the contract does not allow it.`,
      ru: `${process} вызвал ${call} там, где контракт этого не допускает.`,
    }),
    'contract-rollback-after-commit': ({ process }) => ({
      en: `${process} rolled back after a successful commit.`,
      ru: `${process} сделал rollback после успешного commit.`,
    }),
    'contract-no-clean-up': ({ process, record, isExternalHandler }) => ({
      en: `${process} finished ${record} ${isExternalHandler ? 'and left its transaction open' : 'and did not roll back after a duplicate or an error'}.`,
      ru: `${process} закончил обработку записи (${record})${isExternalHandler ? ' и оставил транзакцию открытой' : ' и не вызвал rollback после дубля или ошибки'}.`,
    }),
    'contract-wrong-outcome': ({ process, record, outcome }) => ({
      en: `${process} returned ${outcome} for ${record}, which does not match the database result.`,
      ru: `${process} вернул ${outcome} для ${record}, хотя база ответила другое.`,
    }),
    'contract-other-error': ({ process, record }) => ({
      en: `${process} returned a different error for ${record} than the one it got.`,
      ru: `${process} вернул для ${record} не ту ошибку, которую получил.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/**
 * The phase of a unit of work decides which call or outcome is allowed next. `duplicate` and `failed` need exactly one
 * rollback; `begin-failed` needs none. After `violated`, the rest of the unit is ignored.
 */
type Phase =
  | 'new'
  | 'begun'
  | 'marked'
  | 'saved'
  | 'committed'
  | 'duplicate'
  | 'duplicate-rolled-back'
  | 'begin-failed'
  | 'failed'
  | 'failed-rolled-back'
  | 'violated';

interface UnitProgress {
  phase: Phase;
  /** Used instead of `phase` for an external handler. */
  handlerProgress?: HandlerProgress;
  /** The operation whose error decides the outcome. */
  failedOperation: number | null;
}

export interface State {
  readonly findings: Findings<Code>;
  /** The current unit of work of each process. */
  readonly units: Record<string, { readonly unit: number; readonly progress: UnitProgress }>;
  /**
   * For external handlers, the new rows of the latest commit. In the trace, committed rows precede the statement that
   * committed them.
   */
  newRows?: NewRowEvents | null;
}

/**
 * Runs each unit of work through a state machine of the calls that `processHistoryOnce` may make. A unit that a crash
 * interrupts only has to be a prefix of an allowed sequence.
 */
export const repositoryContract: BuiltInInvariant<State, Code> = {
  name: 'repository-contract',
  texts,
  needs: ['operations', 'outcomes'],
  requiresClaim: true,
  isViolationFinal: true,
  waitsForWork: false,
  traits: {
    needsEventIds: false,
    dependsOnLogOrder: false,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'early-warning',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => ({ findings: newFindings(), units: newDictionary() }),
  step: (state, event, world) => {
    if (event.kind === 'transaction-left-open') {
      const { process, record } = event;
      const args = { process, record };
      addEvidence(state.findings, {
        code: 'contract-no-clean-up',
        step: world.step,
        args,
        shownArgs: { ...args, isExternalHandler: 'yes' },
      });
    }
    const { newRows = null } = state;
    if (newRows && (event.kind === 'operation' || event.kind === 'step-began')) state.newRows = null;
    if (event.kind === 'rows-committed' && hasExternalHandler(world)) state.newRows = findNewRowEvents(event, world);
    if (event.kind !== 'operation' && event.kind !== 'concluded') return;
    const process = event.kind === 'operation' ? event.actor : event.process;
    if (!world.processes.get(process)?.claims.includes('repository-contract')) return;
    const entry = state.units[process];
    // A request sent before a crash may arrive after the restart.
    if (entry && event.unit < entry.unit) return;
    const current = entry?.unit === event.unit ? entry.progress : { phase: 'new' as const, failedOperation: null };
    state.units[process] = { unit: event.unit, progress: current };
    const checker =
      world.processes.get(process)?.variant === externalHandlerVariantName ? checkExternalHandler : checkBuiltIn;
    const violation = checker(state, current, event, world, newRows);
    if (violation === null) return;
    current.phase = 'violated';
    const details: Record<string, string> =
      event.kind === 'operation' ? { call: event.name } : { outcome: event.outcome, record: recordName(event.record) };
    addEvidence(state.findings, { code: violation, step: world.step, args: { process, ...details } });
  },
  verdict: ({ findings }) => toVerdict(findings),
  // A unit's phase follows from the replies that its process has received, which `explore` already compares.
  fingerprint: ({ findings }) => findings,
  interest: ({ kind }) => (['operation', 'concluded', 'transaction-left-open'].includes(kind) ? 'event' : 'nothing'),
};

type UnitEvent = CheckedEvent & { kind: 'operation' | 'concluded' };

function checkBuiltIn(state: State, unit: UnitProgress, event: UnitEvent): Code | null {
  return event.kind === 'operation' ? checkCall(state, unit, event) : checkOutcome(state, unit, event);
}

function hasExternalHandler({ processes }: WorldState): boolean {
  return [...processes.values()].some(({ variant }) => variant === externalHandlerVariantName);
}

function checkExternalHandler(
  state: State,
  unit: UnitProgress,
  event: UnitEvent,
  world: WorldState,
  newRows: NewRowEvents | null,
): Code | null {
  if (event.kind === 'operation' && !event.sql) return null;
  state.findings.exercised = true;
  unit.handlerProgress ??= newHandlerProgress();
  if (event.kind === 'operation') {
    trackStatement(unit.handlerProgress, event, newRows);
    return null;
  }
  const database = world.processes.get(event.process)?.database ?? '';
  const tables = world.databases.get(database)?.values() ?? [];
  const roles = [...tables].flatMap(({ info }) => info.binding?.role ?? []);
  return allowsOutcome(unit.handlerProgress, event.outcome, event.record.event, roles)
    ? null
    : 'contract-wrong-outcome';
}

/** Advances the unit's phase. Returns the evidence code if the call violates the contract, or null. */
function checkCall(state: State, unit: UnitProgress, event: CheckedEvent & { kind: 'operation' }): Code | null {
  if (!isSqlOperation(event.name) || event.client === 'waiting' || unit.phase === 'violated') return null;
  state.findings.exercised = true;
  const hasFailed = event.client !== 'ok';
  const nextPhase = phaseAfter(unit.phase, event, hasFailed);
  if (nextPhase === null) {
    return event.name === 'rollback' && unit.phase === 'committed'
      ? 'contract-rollback-after-commit'
      : 'contract-unexpected-call';
  }
  if (hasFailed && event.name !== 'rollback') unit.failedOperation = event.id;
  unit.phase = nextPhase;
  return null;
}

/** Returns the phase after a call, or null if the call is not allowed in `phase`. */
function phaseAfter(phase: Phase, event: CheckedEvent & { kind: 'operation' }, hasFailed: boolean): Phase | null {
  const { name, result } = event;
  if (phase === 'new' && name === 'begin') return hasFailed ? 'begin-failed' : 'begun';
  if (phase === 'begun' && name === 'tryInbox') {
    if (hasFailed) return 'failed';
    return result?.kind === 'sql' && result.rows.length > 0 ? 'marked' : 'duplicate';
  }
  if (phase === 'marked' && name === 'saveHistory') return hasFailed ? 'failed' : 'saved';
  if (phase === 'saved' && name === 'commit') return hasFailed ? 'failed' : 'committed';
  if (phase === 'duplicate' && name === 'rollback') return 'duplicate-rolled-back';
  if (phase === 'failed' && name === 'rollback') return 'failed-rolled-back';
  return null;
}

function checkOutcome(state: State, unit: UnitProgress, event: CheckedEvent & { kind: 'concluded' }): Code | null {
  if (unit.phase === 'violated') return null;
  // A record that cannot be decoded never reaches the repository.
  if (unit.phase === 'new') return isApplied(event.outcome) ? 'contract-wrong-outcome' : null;
  state.findings.exercised = true;
  if (unit.phase === 'duplicate' || unit.phase === 'failed') return 'contract-no-clean-up';
  const outcomeByPhase = {
    committed: 'applied',
    'duplicate-rolled-back': 'already-applied',
    'failed-rolled-back': 'unknown',
    'begin-failed': 'unknown',
  };
  if (outcomeByPhase[unit.phase as keyof typeof outcomeByPhase] !== event.outcome) return 'contract-wrong-outcome';
  if (event.outcome === 'unknown' && event.errorFrom !== unit.failedOperation) return 'contract-other-error';
  return null;
}
