import { isSqlOperation } from '../model/names.js';
import { recordName } from '../model/record.js';
import type { TraceEvent } from '../trace/event.js';
import {
  type BuiltInInvariant,
  byName,
  type Findings,
  find,
  type InvariantTexts,
  noFindings,
  verdictOf,
} from './invariant.js';

const texts = {
  explanation: {
    en: 'The handler calls begin, tryInbox, saveHistory, commit and rollback in the allowed order. If tryInbox returns no row, the handler rolls back once and returns already-applied. If a call after begin fails, it rolls back once and returns unknown with the same error. It never rolls back after a successful commit. Only programs that declare this contract are checked.',
    ru: 'Обработчик вызывает begin, tryInbox, saveHistory, commit и rollback в правильном порядке. Если tryInbox не вернул строку, он делает один rollback и возвращает already-applied. При ошибке после begin он делает один rollback и возвращает unknown с той же ошибкой. После успешного commit он rollback не вызывает. Проверяется только у программ, которые заявляют этот контракт.',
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
    'contract-no-clean-up': ({ process, record }) => ({
      en: `${process} finished ${record} without exactly one clean-up rollback.`,
      ru: `${process} закончил с ${record}, не вызвав ровно один rollback как cleanup.`,
    }),
    'contract-wrong-outcome': ({ process, record, outcome }) => ({
      en: `${process} returned ${outcome} for ${record}, which does not match what the database answered.`,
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
 * Where a unit of work stands: what it may call next and conclude. `failed` needs no clean-up, `dirty` and `known`
 * need exactly one; `clean-*` have had it.
 */
type Phase =
  | 'new'
  | 'begun'
  | 'marked'
  | 'saved'
  | 'committed'
  | 'known'
  | 'clean-known'
  | 'failed'
  | 'dirty'
  | 'clean-dirty'
  | 'broken';

interface Unit {
  phase: Phase;
  /** The operation whose error decides the outcome. */
  failedBy: number | null;
}

export interface State {
  readonly findings: Findings<Code>;
  /** The unit of work that each process is in. */
  readonly units: Record<string, { readonly unit: number; readonly call: Unit }>;
}

/**
 * The contract of `processHistoryOnce`, call by call, for programs that claim it. A unit that a crash cuts short needs
 * only to be the beginning of an allowed sequence.
 */
export const repositoryContract: BuiltInInvariant<State, Code> = {
  name: 'repository-contract',
  texts,
  isViolationFinal: true,
  claimed: true,
  initial: () => ({ findings: noFindings(), units: byName() }),
  step: (state, event, world) => {
    if (event.kind !== 'operation' && event.kind !== 'concluded') return;
    const process = event.kind === 'operation' ? event.actor : event.process;
    if (!world.processes.get(process)?.claims.includes('repository-contract')) return;
    const entry = state.units[process];
    // What a dead life had sent may arrive while the next one is at work.
    if (entry && event.unit < entry.unit) return;
    const current = entry?.unit === event.unit ? entry.call : { phase: 'new' as const, failedBy: null };
    state.units[process] = { unit: event.unit, call: current };
    const broken =
      event.kind === 'operation' ? judgeCall(state, current, event) : judgeConclusion(state, current, event);
    if (broken === null) return;
    current.phase = 'broken';
    find(state.findings, {
      code: broken,
      step: world.step,
      args: {
        process,
        ...(event.kind === 'operation'
          ? { call: event.name }
          : { outcome: event.outcome, record: recordName(event.record) }),
      },
    });
  },
  verdict: ({ findings }) => verdictOf(findings),
  // Where a unit of work stands follows from what its process has heard in it.
  fingerprint: ({ findings }) => findings,
  interest: ({ kind }) => (kind === 'operation' || kind === 'concluded' ? 'event' : 'nothing'),
};

/** Follows one call; returns what is wrong with it, or null. */
function judgeCall(state: State, unit: Unit, event: TraceEvent & { kind: 'operation' }): Code | null {
  if (!isSqlOperation(event.name) || event.client === 'waiting' || unit.phase === 'broken') return null;
  state.findings.exercised = true;
  const failed = event.client !== 'ok';
  const next = following(unit.phase, event, failed);
  if (next === null) {
    return event.name === 'rollback' && unit.phase === 'committed'
      ? 'contract-rollback-after-commit'
      : 'contract-unexpected-call';
  }
  if (failed && event.name !== 'rollback') unit.failedBy = event.id;
  unit.phase = next;
  return null;
}

/** The phase after a call that is allowed in `phase`; null where it is not. */
function following(phase: Phase, event: TraceEvent & { kind: 'operation' }, failed: boolean): Phase | null {
  const { name, result } = event;
  if (phase === 'new' && name === 'begin') return failed ? 'failed' : 'begun';
  if (phase === 'begun' && name === 'tryInbox') {
    if (failed) return 'dirty';
    return result?.kind === 'sql' && result.rows.length > 0 ? 'marked' : 'known';
  }
  if (phase === 'marked' && name === 'saveHistory') return failed ? 'dirty' : 'saved';
  if (phase === 'saved' && name === 'commit') return failed ? 'dirty' : 'committed';
  if (phase === 'known' && name === 'rollback') return 'clean-known';
  if (phase === 'dirty' && name === 'rollback') return 'clean-dirty';
  return null;
}

function judgeConclusion(state: State, unit: Unit, event: TraceEvent & { kind: 'concluded' }): Code | null {
  if (unit.phase === 'broken') return null;
  // A record that could not even be decoded never came to the repository.
  if (unit.phase === 'new') return event.outcome === 'unknown' ? null : 'contract-wrong-outcome';
  state.findings.exercised = true;
  if (unit.phase === 'known' || unit.phase === 'dirty') return 'contract-no-clean-up';
  const expected = {
    committed: 'applied',
    'clean-known': 'already-applied',
    'clean-dirty': 'unknown',
    failed: 'unknown',
  };
  if (expected[unit.phase as keyof typeof expected] !== event.outcome) return 'contract-wrong-outcome';
  if (event.outcome === 'unknown' && event.errorFrom !== unit.failedBy) return 'contract-other-error';
  return null;
}
