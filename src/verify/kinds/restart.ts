import { serverErrors } from '../../servers/wire/postgres-proxy/real-errors.ts';
import { notTested, tested } from '../model/evidence.ts';
import { isRequest } from '../model/inputs.ts';
import type { RunRecord } from '../model/observations.ts';
import type { Schedule, ServerRestart } from '../model/schedule.ts';
import { toSideEffect } from '../model/side-effect.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { timing } from '../model/timing.ts';
import { type PlanningContext, serialDraft } from '../plan/planning.ts';
import { Injection, type InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { cannotApply, requireFaults } from './requirements.ts';

/** Restarts PostgreSQL or Kafka. */
export const restartKind: KindDefinition<ServerRestart> = {
  plan: planServerRestarts,
  inject: (fault, context) => new RestartInjection(fault, context),
  checkEvidence(run) {
    const missingEvidence = requireFaults(run);
    if (missingEvidence) return missingEvidence;
    const { restart } = run.observations;
    if (restart) return restart === 'noticed' ? tested : notTested({ name: 'restart-unnoticed' });
    return hasReconnected(run) ? tested : cannotApply('not-needed');
  },
  isLikelyToExposeBug: () => false,
  waitsBeforeRestart: true,
  retriesFailedRequest: true,
  dropsConnections: true,
};

/** The restarts happen after the first input, once the service has opened its long-lived connections. */
function planServerRestarts({ service, baseline, faultPoints }: PlanningContext): Schedule<ServerRestart>[] {
  const effectKinds = faultPoints.byInput.flat().map(({ faultPoint }) => faultPoint.change.kind);
  const input = Math.min(1, service.input.length - 1);
  const faults = new Map<string, ServerRestart>();
  if (effectKinds.includes('commit')) faults.set('postgres', { kind: 'server-restart', server: 'postgres', input });
  if (effectKinds.includes('produce') || baseline.subscriptions.topics.length > 0)
    faults.set('kafka', { kind: 'server-restart', server: 'kafka', input });
  if (baseline.runs[0].streamsSlot)
    faults.set('silent', { kind: 'server-restart', server: 'postgres', input, isSilent: true });
  return [...faults].map(([name, fault]) => ({ id: `restart-${name}`, kind: 'restart', ...serialDraft(fault) }));
}

/** The restart closed every connection, so any later work on that server took a new one. */
function hasReconnected({ timeline }: RunRecord): boolean {
  const restart = timeline.findLast((event) => event.kind === 'server');
  if (!restart) return false;
  const usesServer = (event: TimelineEvent) =>
    restart.server === 'postgres'
      ? event.kind === 'commit'
      : event.kind === 'fetched' || toSideEffect(event)?.kind === 'produce';
  return timeline.slice(timeline.indexOf(restart)).some(usesServer);
}

class RestartInjection extends Injection {
  readonly fault: ServerRestart;
  #rejectedLogins = 0;

  constructor(fault: ServerRestart, context: InjectionContext) {
    super(context);
    this.fault = fault;
  }

  /**
   * Takes the server down. A record is sent while PostgreSQL is down. In other cases the input would simply fail, so
   * this waits until the server is back.
   */
  override async prepare(): Promise<void> {
    const { harness } = this.context;
    const { journal, servers, service } = harness;
    const { server, input, isSilent } = this.fault;
    if (isSilent) {
      const streams = servers.proxy?.streams() ?? [];
      for (const stream of streams) stream.goSilent();
      journal.add({ kind: 'server', server, what: 'silent' });
      if (streams.length > 0) this.recordHit();
      return;
    }
    const resume = server === 'kafka' ? servers.port.startOutage() : this.#stopPostgres();
    journal.add({ kind: 'server', server, what: 'away' });
    this.recordHit();
    const sendsDuringDowntime = server === 'postgres' && !isRequest(service.input[input]);
    const minDowntime = harness.waitFor(timing.serverDowntime);
    const downtime = Promise.all([minDowntime, sendsDuringDowntime && this.#awaitReaction()]).then(() => {
      resume();
      journal.add({ kind: 'server', server, what: 'back' });
    });
    this.runInBackground(downtime);
    if (!sendsDuringDowntime) await downtime;
  }

  /** Closes the sessions, and counts the logins that it rejects until the returned function is called. */
  #stopPostgres(): () => void {
    const { proxy, watchers } = this.context.harness.servers;
    let isDown = true;
    watchers.push({
      login: () => {
        if (!isDown) return null;
        this.#rejectedLogins++;
        return serverErrors.startingUp;
      },
    });
    // End the proxy's outage at once. It only has to close the sessions, because the watcher rejects the logins.
    const acceptLogins = proxy?.startOutage();
    acceptLogins?.();
    return () => (isDown = false);
  }

  /** Waits until the service has the record, and either tries to reconnect or acknowledges it. It may also exit. */
  async #awaitReaction(): Promise<void> {
    const { harness, limits } = this.context;
    const { journal } = harness;
    const timelineLength = journal.timeline.length;
    const hasEvent = (kind: TimelineEvent['kind']) =>
      journal.timeline.slice(timelineLength).some((event) => event.kind === kind);
    const hasTried = () => this.#rejectedLogins > 0 || journal.lags().length === 0;
    const hasReacted = () => hasEvent('exited') || (hasEvent('fetched') && hasTried());
    const waitResult = await harness.waitWhile(() => !hasReacted(), limits.evidenceTimeout);
    // A consumer may stop fetching while it cannot reach its database.
    journal.observations.restart = waitResult === 'event' || this.#rejectedLogins > 0 ? 'noticed' : 'timeout';
  }
}
