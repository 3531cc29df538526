import type { LocalText } from '../../common/model/text.ts';
import type { PortRejection } from '../../servers/wire/kafka/port-event.ts';
import type { ProxyRejection } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { RegistryProblem } from '../../servers/wire/registry/api.ts';
import type { Difference, Sink } from '../compare/difference.ts';
import type { Reply } from '../harness/reply.ts';
import type { Service } from '../service-file/service.ts';
import type { UnmetExpectation } from './expectations.ts';
import type { DeadLetteredInput, Failure, WaitingWork } from './failure.ts';
import type { InputEffects } from './input-effects.ts';

export type RejectedRequest =
  | { readonly server: 'kafka'; readonly rejection: PortRejection }
  | { readonly server: 'postgres'; readonly rejection: ProxyRejection }
  | { readonly server: 'registry'; readonly rejection: RegistryProblem }
  | { readonly server: 'stub'; readonly rejection: StubProblem };

/** A call matches no route and gets 404, or lacks the value with this template name. `request` is its method and path. */
export type StubProblem = { readonly stub: string; readonly request: string } & (
  | { readonly reason: 'no-route' }
  | { readonly reason: 'no-value'; readonly name: string }
);

/**
 * Why no baseline could be established. `isServiceFailure` tells which of these count as failures of the service.
 */
export type SetupError =
  | { readonly kind: 'setup-failed'; readonly step: string; readonly detail: string }
  /** A command printed an error that file protection may have caused. The log has that line. */
  | { readonly kind: 'overlay-error' }
  | { readonly kind: 'port-taken'; readonly port: number }
  | { readonly kind: 'exits'; readonly process: string; readonly status: string }
  /** The service did not log in to PostgreSQL. With several databases, `database` names the one without a login. */
  | { readonly kind: 'no-postgres'; readonly database?: string }
  | { readonly kind: 'no-kafka' }
  /** The processes used the CPU for this long and still are not ready. */
  | { readonly kind: 'still-starting'; readonly milliseconds: number }
  /** After a restart, the service saw our triggers in the catalog and did not become ready. */
  | { readonly kind: 'sees-triggers' }
  | { readonly kind: 'not-listening'; readonly process: string; readonly port: number }
  /** No consumer reads the input's topic. `reads` are the topics that the service does read. */
  | { readonly kind: 'topic-not-read'; readonly topic: string; readonly reads: readonly string[] }
  /** The group assigned the topic to a consumer, which never fetched. `hasListedOffsets` is about that topic. */
  | {
      readonly kind: 'never-fetches';
      readonly topic: string;
      readonly group: string;
      readonly hasListedOffsets: boolean;
    }
  /** The service read this slot in an earlier run, but this time did not read it before the input. */
  | { readonly kind: 'slot-not-read'; readonly source: string }
  /** A helper exited or, if `status` is null, is not listening on its port. */
  | { readonly kind: 'helper-failed'; readonly process: string; readonly status: string | null; readonly port: number }
  | ({ readonly kind: 'request-failed'; readonly input: number } & Reply)
  | ({ readonly kind: 'command-failed'; readonly input: number } & Reply)
  /** The reply does not contain the value that `from` refers to. */
  | ({ readonly kind: 'not-saved'; readonly input: number; readonly from: string } & Reply)
  /** With its saved values filled in, a record does not fit its schema. */
  | { readonly kind: 'schema-mismatch'; readonly topic: string; readonly field: string; readonly expected: LocalText }
  /** No input changed a table, topic or stub. `statuses` are the HTTP response statuses. */
  | { readonly kind: 'nothing-changed'; readonly statuses: readonly number[] }
  | {
      /** The service keeps sending old events to the topic, and after each of these rounds stores its progress in the table. */
      readonly kind: 'events-repeat';
      readonly topic: string;
      readonly table: string;
      readonly rounds: number;
      readonly milliseconds: number;
    }
  | {
      /** The state never stops changing. `work-repeats` means that the service keeps redoing an input's work. */
      readonly kind: 'never-quiet' | 'work-repeats';
      /** The input index, or -1 before the first input. */
      readonly input: number;
      readonly differences: readonly Difference[];
    }
  /**
   * The baseline runs disagree. `work-varies` means that one only lacked some of the other's work, even after the
   * recovery timeout.
   */
  | { readonly kind: 'clean-runs-differ' | 'work-varies'; readonly differences: readonly Difference[] }
  /** This input's record had no effect, and is still uncommitted after the recovery timeout. */
  | { readonly kind: 'unhandled'; readonly input: number; readonly group: string; readonly topic: string }
  | UnworkableBaseline
  | {
      readonly kind: 'unmet-expectations';
      readonly unmet: readonly UnmetExpectation[];
      readonly effects: readonly InputEffects[];
    }
  /** The service logs an unknown topic error, but never sent the topic name to the broker. */
  | { readonly kind: 'unknown-topic' }
  /** Each attempt created the topics that were missing so far, and the service then requested another one. */
  | { readonly kind: 'missing-topics'; readonly topics: Service['topics'] }
  /** The service requested a feature that our servers do not support. */
  | ({ readonly kind: 'refused' } & RejectedRequest)
  | { readonly kind: 'too-many-rows'; readonly table: string; readonly limit: number };

/** The service runs, but does not do its work. */
export type UnworkableBaseline =
  /** Every input got this error, and had no effect other than a dead letter in one of `sinks`. */
  | { readonly kind: 'inputs-fail'; readonly failure: Failure; readonly sinks: readonly Sink[] }
  | { readonly kind: 'inputs-dead-lettered'; readonly inputs: readonly DeadLetteredInput[] }
  /** The request still failed after the recovery timeout. */
  | { readonly kind: 'keeps-failing'; readonly failure: Failure; readonly work: WaitingWork };

export type ServerName = 'postgres' | 'kafka';

export class CannotVerify extends Error {
  readonly setupError: SetupError;
  /** The last lines of the service's output. */
  readonly log: readonly string[];
  /** The servers that the failed process or setup command is known to have reached. */
  readonly connectedTo: readonly ServerName[];

  constructor(setupError: SetupError, log: readonly string[] = [], connectedTo: readonly ServerName[] = []) {
    super(setupError.kind);
    this.setupError = setupError;
    this.log = log;
    this.connectedTo = connectedTo;
  }
}
