import { UsageError } from '../../common/model/errors.ts';
import type { PortFaults } from '../../serve/port-faults.ts';
import type { PortNarrator } from '../../serve/report/port-narrator.ts';
import { ruleText, type ServeRule } from '../../serve/report/rule-text.ts';
import type { ServeLine, Tone } from '../../serve/report/serve-line.ts';
import { OPERATIONS, parseRule, tokenize, unquote } from '../../serve/rule-parser.ts';
import type { NodeState } from '../../servers/kafka/broker/replicas/replica-set.ts';
import type { Cluster, GroupMember } from '../../servers/wire/kafka/cluster.ts';
import type { LineFeed } from './line-feed.ts';

/** Limits the number of rules, because every request is checked against all of them. */
const maxArmedRules = 1000;

const nodeTransitions = new Map<string, { readonly to: NodeState; readonly from: readonly NodeState[] }>([
  ['stall', { to: 'stalled', from: ['running'] }],
  ['catch-up', { to: 'running', from: ['stalled'] }],
  ['stop', { to: 'stopped', from: ['running', 'stalled'] }],
  ['start', { to: 'running', from: ['stopped'] }],
]);

export interface NamedMember extends GroupMember {
  readonly name: string;
}

/** The actions that a keypress or a stdin command can perform on the port. Each prints a confirmation line. */
export class Controls {
  readonly faults: PortFaults;
  private readonly cluster: Pick<Cluster, 'members' | 'expire' | 'transactions' | 'timeOut' | 'nodes'>;
  private readonly narrator: PortNarrator;
  private readonly feed: Pick<LineFeed, 'add'>;
  /** `faults.armedRules()` returns the same object until a rule fires for the first time. */
  readonly #unfiredRules = new WeakSet<ServeRule>();
  /** The stdin command that is running and has no confirmation yet. In JSON, each gets exactly one. */
  #unconfirmedCommand: string | null = null;

  constructor(
    faults: PortFaults,
    cluster: Pick<Cluster, 'members' | 'expire' | 'transactions' | 'timeOut' | 'nodes'>,
    narrator: PortNarrator,
    feed: Pick<LineFeed, 'add'>,
  ) {
    this.faults = faults;
    this.cluster = cluster;
    this.narrator = narrator;
    this.feed = feed;
  }

  /** Executes one command line from stdin. */
  execute(line: string): void {
    const { words } = this.narrator;
    const [command, ...rest] = tokenize(line);
    const [name] = rest;
    const hasOneArgument = name !== undefined && rest.length === 1;
    if (command === undefined || command.startsWith('#')) return;
    this.#unconfirmedCommand = line.trim();
    try {
      if (command === 'release' && name === undefined) this.release();
      else if (command === 'disarm' && name === undefined) this.disarm();
      else if (command === 'expire' && hasOneArgument) this.#expireByName(unquote(name));
      else if (command === 'time-out' && hasOneArgument) this.#timeOut(unquote(name));
      else if (nodeTransitions.has(command) && hasOneArgument) this.#setNode(command, name);
      else if (OPERATIONS.some((operation) => operation === command)) this.arm(parseRule(line, words.wrongRule));
      else throw new UsageError(words.unknownCommand);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.#print(words.notUnderstood(line.trim(), error.message), 'bad');
    }
  }

  arm(rule: ServeRule): void {
    const { words } = this.narrator;
    if (rule.operation === 'commit' && !this.faults.hasPostgres) this.#print(words.postgres.notArmed, 'bad');
    else if (this.faults.armedRules().length >= maxArmedRules) this.#print(words.tooManyRules(maxArmedRules), 'bad');
    else {
      this.faults.arm(rule);
      this.#unfiredRules.add(rule);
      this.#print(words.armed(ruleText(rule)), 'code', { rule: ruleText(rule) });
    }
  }

  disarm(): void {
    this.#print(this.narrator.words.disarmed(this.faults.armedRules().length));
    this.faults.disarm();
  }

  release(): void {
    this.#print(this.narrator.words.released(this.faults.heldCount()));
    this.faults.release();
  }

  /** Lists the rules that are still armed, for printing at shutdown. */
  unfiredLines(): ServeLine[] {
    const { neverFired, partlyFired } = this.narrator.words;
    return this.faults.armedRules().map((armed) => {
      const rule = ruleText(armed);
      const text = this.#unfiredRules.has(armed) ? neverFired(rule) : partlyFired(rule);
      return { text, tone: 'warning', json: () => [{ type: 'unfired', rule, message: text }] };
    });
  }

  members(): NamedMember[] {
    return this.cluster.members().map((member) => ({ ...member, name: this.narrator.names.nameOf(member) }));
  }

  /** Expires the members. Prints a notice if there are none, or if they have already left. */
  expire(members: readonly NamedMember[]): void {
    const { words } = this.narrator;
    const liveMembers = this.members().filter(({ group, memberId }) =>
      members.some((member) => member.group === group && member.memberId === memberId),
    );
    if (liveMembers.length === 0) this.#print(words.nothingToExpire, 'bad');
    for (const { name, ...member } of liveMembers) {
      this.#print(words.expiring(name, member.group));
      this.cluster.expire(member).catch((error: Error) => this.#print(words.notExpired(name, error.message), 'bad'));
    }
  }

  /** A client id selects all members with that id. */
  #expireByName(requestedId: string): void {
    const allMembers = this.members();
    const matches = allMembers.filter(({ name, clientId, memberId }) =>
      [name, clientId, memberId].includes(requestedId),
    );
    if (matches.length > 0 || allMembers.length === 0) this.expire(matches);
    else
      this.#print(this.narrator.words.noSuchMember(requestedId, allMembers.map(({ name }) => name).join(', ')), 'bad');
  }

  /** Times out the transactions that match `requestedId`, a transactional id or a client id. */
  #timeOut(requestedId: string): void {
    const { transactions: words } = this.narrator.words;
    const matches = this.cluster
      .transactions()
      .filter(({ transactionalId, clientId }) => [transactionalId, clientId].includes(requestedId));
    if (matches.length === 0) this.#print(words.noneOpen(requestedId), 'bad');
    for (const transaction of matches) {
      this.#print(words.timingOut(transaction.transactionalId));
      void this.cluster.timeOut(transaction);
    }
  }

  #setNode(command: string, name: string): void {
    const { replicas: words } = this.narrator.words;
    const { nodes } = this.cluster;
    const transition = nodeTransitions.get(command);
    const node = /^\d+$/.test(name) ? Number(name) : -1;
    if (!nodes || !transition) throw new UsageError(words.realCluster);
    const ids = nodes.ids();
    if (ids.length === 1) throw new UsageError(words.none);
    if (!ids.includes(node)) throw new UsageError(words.noSuchNode(Math.min(...ids), Math.max(...ids)));
    if (!transition.from.includes(nodes.state(node))) throw new UsageError(words.wrongState[nodes.state(node)](node));
    this.#print(words.node[transition.to](node));
    nodes.set(node, transition.to);
  }

  #print(text: string, tone: Tone = 'code', details: { readonly rule?: string } = {}): void {
    const command = this.#unconfirmedCommand;
    const ok = tone !== 'bad';
    this.#unconfirmedCommand = null;
    const lineType = ok ? 'log' : 'warning';
    const commonFields = command === null ? { type: lineType } : { type: 'confirmation', command, ok, ...details };
    this.feed.add(() => [
      { ...this.narrator.line(ok ? '»' : '✗', text, tone), json: () => [{ ...commonFields, message: text }] },
    ]);
  }
}
