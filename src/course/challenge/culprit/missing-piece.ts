// Names one thing that the author's solution does and a losing one does not. It compares their runs, never their texts.

import { assertDefined } from '../../../common/base/assert.ts';
import { findDeclared } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { findHarm, type Harm } from '../../../explore/cause/harm.ts';
import type { CachingServerPool } from '../../../explore/reply-cache/caching-server-pool.ts';
import type { FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { type Action, missingTexts } from '../../messages/challenge-missing.ts';
import type { PartTexts } from '../edited-challenge.ts';
import { solutionTexts } from '../soundness.ts';
import { Conduct, isSameAction } from './conduct.ts';
import { type FailingSchedule, runBranches } from './screening.ts';

interface Comparison {
  readonly process: string;
  readonly own: Conduct;
  readonly authors: Conduct;
  /** What the process did in the run that the student has seen. */
  readonly failing: Conduct;
  /** Null if the explanation of that run is about another process. */
  readonly harm: Harm | null;
  /** Translates an action of the author's code, because a student may name a table differently. */
  toOwn(action: Action): Action;
}

interface Difference {
  readonly text: LocalText;
  /** Whether it accounts for the failing run. Otherwise, fixing it would bring back the same loss. */
  readonly isCause: boolean;
}

type Rule = (comparison: Comparison) => Difference[];

/** Work flows in this order, so a gap in one process may only leave the later ones idle. */
const roles = ['endpoint', 'poller', 'handler'];

/** Prefers a difference that accounts for the loss, and calls any other a second problem. Null if the runs show none. */
export async function findMissingPiece(
  schedule: FailingSchedule,
  texts: PartTexts,
  servers: CachingServerPool,
): Promise<LocalText | null> {
  const { loaded } = schedule;
  const challenge = assertDefined(loaded.scenario.challenge, 'challenge') as FixChallenge;
  const failing = await schedule.repeat(texts, servers);
  if (!failing) return null;
  const authorsTexts = solutionTexts(challenge);
  const authorsRepeat = await schedule.repeat(authorsTexts, servers);
  const ownRuns = [...(await runBranches(loaded, texts, servers)), failing];
  const authorsRuns = [
    ...(await runBranches(loaded, authorsTexts, servers)),
    ...(authorsRepeat ? [authorsRepeat] : []),
  ];
  const harm = findHarm(failing.run, challenge.losses);
  const blamedProcess = schedule.loss.lines[0]?.part.replace('code:', '');
  const differences = listEditableProcesses(loaded.scenario, challenge).flatMap((process) => {
    const own = new Conduct(process, ownRuns, loaded.scenario);
    if (!own.hasRun) return [];
    const authors = new Conduct(process, authorsRuns, loaded.scenario);
    const comparison = {
      process,
      own,
      authors,
      failing: new Conduct(process, [failing], loaded.scenario),
      harm: (blamedProcess ?? process) === process ? harm : null,
      toOwn: matchTables(own, authors),
    };
    // A split transaction or an early step loses work, while a missing table or key lets it repeat.
    const rules = isDuplicate(comparison)
      ? [findMissingActions, findIdleKeys, findSplitTransactions, findEarlyActions]
      : [findSplitTransactions, findEarlyActions, findMissingActions, findIdleKeys];
    return [...rules, findMissingAfterErrors].flatMap((rule) => rule(comparison));
  });
  const [first] = differences;
  return differences.find(({ isCause }) => isCause)?.text ?? (first ? missingTexts.secondProblem(first.text) : null);
}

/** A counter or a custom invariant does not say whether work was repeated. */
function isDuplicate({ harm, failing }: Comparison): boolean {
  const isVague = harm !== null && (harm.kind === undefined || harm.evidence?.code === 'counter-differs');
  return harm?.kind === 'duplicated' || (isVague && failing.repeatsWork);
}

/** The processes whose code or tables the student may change. */
function listEditableProcesses({ processes }: Scenario, { parts }: FixChallenge): string[] {
  const editable = parts.filter(({ solution }) => solution !== null).map(({ id }) => id);
  const owners = parts.flatMap(({ kind, of: owner }) => {
    const spec = kind === 'code' ? findDeclared(owner, processes) : undefined;
    const isEditable = editable.includes(`code:${owner}`) || editable.includes(`schema:${spec?.database}`);
    return spec && isEditable ? { owner, rank: roles.indexOf(spec.program) } : [];
  });
  return owners.sort((one, other) => one.rank - other.rank).map(({ owner }) => owner);
}

/** Pairs the tables that only one of the two schemas has, in the order of their first writes. */
function matchTables(own: Conduct, authors: Conduct): Comparison['toOwn'] {
  const listUnshared = (conduct: Conduct, other: Conduct) => {
    const written = conduct.actions.flatMap(({ kind, name }) => (kind === 'write' ? name : []));
    return [...new Set([...written, ...conduct.tables])].filter((table) => !other.tables.includes(table));
  };
  const ownTables = listUnshared(own, authors);
  const authorsTables = listUnshared(authors, own);
  return (action) => {
    const name = action.kind === 'write' ? ownTables[authorsTables.indexOf(action.name)] : undefined;
    return name === undefined ? action : { ...action, name };
  };
}

const findMissingActions: Rule = (comparison) => {
  const { process, own, authors, toOwn } = comparison;
  // A process that is not to blame may just keep its data in other tables.
  const matters = ({ kind }: Action) => kind !== 'write' || comparison.harm !== null;
  const actions = authors.actions.map(toOwn).filter((action) => !own.does(action) && matters(action));
  return actions.map((action) => {
    const lacksTable = action.kind === 'write' && !own.tables.includes(action.name);
    const text = lacksTable ? missingTexts.noTable(process) : missingTexts.never(process, action);
    return { text, isCause: explainsHarm(action, comparison) };
  });
};

const findMissingAfterErrors: Rule = (comparison) => {
  const { process, own, authors, toOwn } = comparison;
  const ownActions = own.actionsAfterErrors;
  if (!ownActions) return [];
  return (authors.actionsAfterErrors ?? [])
    .map(toOwn)
    .filter((action) => own.does(action) && !ownActions.some((ownAction) => isSameAction(ownAction, action)))
    .map((action) => ({
      text: missingTexts.neverAfterError(process, action),
      isCause: explainsHarm(action, comparison),
    }));
};

/** Whether the harm is the kind that follows from never doing `action`. */
function explainsHarm({ kind, name }: Action, comparison: Comparison): boolean {
  const { harm, own } = comparison;
  if (!harm) return false;
  if (isDuplicate(comparison)) return kind === 'write';
  if (kind === 'commit-offset') return harm.invariant === 'drained';
  if (harm.kind === 'wrong') return false;
  if (kind !== 'write') return true;
  // A write to another table matters only if the harm is further downstream, as with an outbox.
  const harmedTables = [harm.table, ...(harm.queriedTables ?? [])].flatMap((table) =>
    own.tables.filter((ownTable) => table.endsWith(`.${ownTable}`)),
  );
  return harmedTables.length === 0 || harmedTables.includes(name);
}

const findIdleKeys: Rule = (comparison) => {
  const { own, authors, failing, toOwn } = comparison;
  const keyedWrites = authors.actions.filter(({ kind, name }) => kind === 'write' && authors.isRejectedBy(name));
  return keyedWrites.map(toOwn).flatMap(({ name }) => {
    const failingEvent = failing.findRepeatedInsert(name);
    const event = failingEvent ?? own.findRepeatedInsert(name);
    if (event === undefined || own.isRejectedBy(name) || own.listChangeKinds(name).includes('delete')) return [];
    return { text: missingTexts.idleKey(name, event), isCause: failingEvent !== undefined && isDuplicate(comparison) };
  });
};

/** Lists the pairs of actions that always have `authorsOrder` in the author's runs, and at least once one that `isWrong`. */
function listPairs({ own, authors, toOwn }: Comparison, authorsOrder: string, isWrong: (order: string) => boolean) {
  // The student's first write is the one that a failure leaves behind.
  const rank = (action: Action) => own.actions.findIndex((other) => isSameAction(toOwn(action), other));
  const actions = authors.actions.toSorted((one, other) => rank(one) - rank(other));
  const pairs = actions.flatMap((one) => actions.flatMap((other) => (one === other ? [] : { one, other })));
  return pairs
    .filter(({ one, other }) => [...authors.listOrders(one, other)].join() === authorsOrder)
    .map(({ one, other }) => ({ one: toOwn(one), other: toOwn(other) }))
    .filter(({ one, other }) => [...own.listOrders(one, other)].some(isWrong));
}

const findSplitTransactions: Rule = (comparison) => {
  const { process, own, authors, failing } = comparison;
  // The student may also write tables that the author's solution lacks.
  const tables = authors.listSplitTables().length === 0 ? own.listSplitTables() : [];
  return listPairs(comparison, 'together', (order) => order !== 'together').map(({ one, other }) => ({
    text:
      tables.length > 2
        ? missingTexts.severalTransactions(process, tables)
        : missingTexts.splitTransaction(process, one.name, other.name),
    isCause: failing.isCutBetween(one, other),
  }));
};

const findEarlyActions: Rule = (comparison) =>
  listPairs(comparison, 'before', (order) => order === 'after').map(({ one: late, other: early }) => ({
    text: missingTexts.wrongOrder(comparison.process, early, late),
    isCause: comparison.failing.isCutBetween(early, late),
  }));
