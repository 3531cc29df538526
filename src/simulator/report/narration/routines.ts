// Finds the routines in a lesson: steps that the reader already knows, which the terminal and the page show as one.

import { assertDefined } from '../../../common/base/assert.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import { hasPhrase } from '../../../servers/postgres/sql/phrases.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { runsDefaultVariants } from '../../engine/participants/running-variants.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import { eventsOf, groupBySteps, type StepEvents } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';
import type { ReportOptions } from '../report.ts';
import type { LazyText } from './moment.ts';
import { operationBrief } from './operation.ts';
import { isImmediateSuccess } from './reply.ts';
import { statementName } from './sql.ts';

/** Consecutive steps in which one actor processes a record or runs a whole transaction, and nothing else happens. */
export interface Routine {
  readonly firstStep: number;
  readonly lastStep: number;
  readonly heading: LazyText<string>;
}

/** Matches one letter per step: Fetch, Begin, Statement, End of the transaction, Offset commit. Others are `-`. */
const routinePattern = /F?BS+EO?|FS+O/g;

const ordinaryEvents: readonly TraceEvent['kind'][] = [
  'operation',
  'rows-committed',
  'offset-committed',
  'position-moved',
  'expectation',
  'step-ended',
];

/** Only a course lesson that runs as written has routines. In any other run, each step may be the one that matters. */
export function collapsesRoutines(scenario: Scenario, { target, variant }: ReportOptions): boolean {
  return target === scenario.id && !scenario.challenge && runsDefaultVariants(scenario, variant);
}

/** `excludedSteps` stay outside routines, as does every step with a remark, a question, a fault, an error or a wait. */
export function findRoutines(trace: readonly TraceEvent[], excludedSteps: readonly number[]): Routine[] {
  const steps = groupBySteps(trace);
  // Without the author's remarks, nothing distinguishes the important steps.
  if (!steps.some(({ began }) => began.say || began.ask)) return [];
  const seenStatements = new Set<string>();
  const letters = steps.map((step) => {
    const isOrdinary = isUneventful(step) && !excludedSteps.includes(step.began.step);
    const letter = isOrdinary ? classifyStep(step, seenStatements) : '-';
    seenStatements.add(step.began.subject.text ?? '');
    return letter;
  });
  return [...new Set(steps.map(sessionOf))]
    .flatMap((session) => {
      const sessionLetters = steps.map((step, index) => (sessionOf(step) === session ? letters[index] : '-'));
      return [...sessionLetters.join('').matchAll(routinePattern)];
    })
    .sort((one, other) => one.index - other.index)
    .map((match) => buildRoutine(steps.slice(match.index, match.index + match[0].length)));
}

function sessionOf({ began: { actor, subject } }: StepEvents): string {
  return sessionName(actor ?? '', subject.session ?? '');
}

function isUneventful({ began, events }: StepEvents): boolean {
  if (began.say || began.ask) return false;
  if (events.some(({ kind }) => !ordinaryEvents.includes(kind))) return false;

  // Overlapping transactions are a race, so the reader must see the order of the statements.
  const openTransactions = eventsOf(events, 'step-ended').flatMap(({ uncommitted }) => uncommitted);
  if (openTransactions.some(({ session }) => session !== sessionOf({ began, events }))) return false;

  if (eventsOf(events, 'position-moved').some(({ cause }) => cause !== 'committed')) return false;
  return eventsOf(events, 'operation').every((operation) => isImmediateSuccess(operation) && !operation.fault);
}

const singleKeyword = /^\w+;?$/;

function classifyStep({ began: { action, subject }, events }: StepEvents, seenStatements: ReadonlySet<string>): string {
  const operations = eventsOf(events, 'operation');
  if (operations.length > 1) return '-';
  if (action === 'fetch') return operations.flatMap(fetchedRecords).length === 1 ? 'F' : '-';
  if (action === 'commit-offset') return 'O';
  if (action !== 'sql') return '-';
  const { text = '' } = subject;
  const { verb } = summarizeSql(text);
  // A summary omits the SQL. That is enough for a plain INSERT, but the reader must see any other statement once.
  const isPlain = verb === 'insert' ? !hasPhrase(text, 'select|update') : singleKeyword.test(text);
  if (!isPlain && !seenStatements.has(text)) return '-';
  if (verb === 'begin') return 'B';
  return verb === 'commit' || verb === 'rollback' ? 'E' : 'S';
}

function buildRoutine(steps: readonly StepEvents[]): Routine {
  const { step: firstStep, actor } = assertDefined(steps[0], 'a step').began;
  const events = steps.flatMap((step) => step.events);
  const [record] = eventsOf(events, 'operation').flatMap(fetchedRecords);
  const facts = {
    changesRows: eventsOf(events, 'rows-committed').some(({ changes }) => changes.length > 0),
    commitsOffset: steps.at(-1)?.began.action === 'commit-offset',
  };
  return {
    firstStep,
    lastStep: firstStep + steps.length - 1,
    heading: (format) =>
      format.words.routine(actor ?? '', record && record.event !== null ? format.record(record) : null, facts),
  };
}

/** Describes one step of a routine in a few words, such as `INSERT INTO inbox: 1 row`. */
export function summarizeRoutineStep({ began, events }: StepEvents, world: WorldState, format: Formatter): string {
  const [operation] = eventsOf(events, 'operation');
  if (operation) return format.truncate(operationBrief(operation, world, format)[0]?.text ?? '');
  return format.words.skippedInRoutine(began.action === 'sql' ? statementName(began.subject.text ?? '') : began.action);
}
