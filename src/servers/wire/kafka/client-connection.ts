import type { Socket } from 'node:net';
import type { ByteBudget } from './byte-budget.ts';
import { ClientSocket } from './client-socket.ts';
import { type AnyReply, type Cluster, type ClusterConnection, ConnectionLost, type PortHost } from './cluster.ts';
import { BrokenMessage, UnsupportedRequest } from './codec/codec-errors.ts';
import { decodeRequest, encodeReply, type WireRequest } from './codec/frames.ts';
import { findFirstError } from './faults/broker-side.ts';
import type { KafkaFaults } from './faults/fault-rule.ts';
import { expectsReply, sendWithFault } from './faults/send-with-fault.ts';
import type { PortRejection } from './port-event.ts';
import type { Credentials } from './sasl/credentials.ts';
import { type SaslAnswer, SaslSession } from './sasl/sasl-session.ts';
import { rejectUnsupportedFeature } from './unsupported-features.ts';
import { supportsRequest, versionsReply, versionsRetryReply } from './versions.ts';

/**
 * How long to wait for the cluster's reply after the client disconnects. More requests may be queued behind the current
 * one.
 */
const lingerMilliseconds = 1000;

export interface ConnectionHost extends PortHost {
  readonly cluster: Cluster;
  readonly faults: KafkaFaults;
  readonly budget: ByteBudget;
  readonly credentials: Credentials;
  readonly onRequest: ((request: WireRequest) => void) | undefined;
}

/**
 * Serves one client, processing requests one at a time and in order, as Kafka does. Any error closes only this
 * connection.
 */
export class ClientConnection {
  readonly host: ConnectionHost;
  readonly #client: ClientSocket;
  readonly #upstream: ClusterConnection;
  readonly #sasl: SaslSession;
  #clientId: string | null = null;
  /** Cancels the wait for the cluster's reply. */
  #cancelWait: (() => void) | null = null;
  #lingerTimer: NodeJS.Timeout | undefined;
  #isAborted = false;

  constructor(socket: Socket, nodeId: number | null, host: ConnectionHost) {
    this.host = host;
    this.#sasl = new SaslSession(host.credentials);
    this.#client = new ClientSocket(socket, {
      limits: host.limits,
      budget: host.budget,
      expectsRequest: () => !this.#sasl.expectsBareMessage,
      onBug: (error) => host.report({ kind: 'bug', error }),
      onRefused: (rejection) => this.#report(rejection),
      onClosed: () => this.#startLinger(),
    });
    this.#upstream = host.cluster.connect(nodeId, () => this.abort(), socket.remotePort);
  }

  /** Resolves when the connection closes. */
  async serve(): Promise<void> {
    try {
      for (let frame = await this.#client.nextFrame(); frame; frame = await this.#client.nextFrame()) {
        const reply = await this.#handleFrame(frame);
        if (reply) await this.#client.write(reply);
      }
    } catch (error) {
      if (error instanceof BrokenMessage) this.#report({ reason: 'broken-request', detail: error.message });
      else if (!(error instanceof ConnectionLost)) this.host.report({ kind: 'bug', error });
    } finally {
      this.#client.dispose();
      this.#upstream.close();
    }
  }

  /** Closes the connection immediately. No further request reaches the cluster, including a held one. */
  abort(): void {
    this.#isAborted = true;
    this.#client.close();
    this.#cancelWait?.();
  }

  /** Returns the encoded reply, or null if Kafka would send none. */
  async #handleFrame(frame: Uint8Array): Promise<Uint8Array | null> {
    const { cluster, faults, report } = this.host;
    if (this.#sasl.expectsBareMessage) return this.#authenticate(this.#sasl.answerBareMessage(frame));
    let request: WireRequest;
    try {
      request = decodeRequest(frame);
    } catch (error) {
      if (!(error instanceof UnsupportedRequest)) throw error;
      if (error.name === 'ApiVersions') return versionsRetryReply(error.correlationId);
      return this.#rejectRequest(error.clientId, error.name, error.version);
    }
    this.#clientId = request.clientId;
    if (this.#sasl.handles(request)) return this.#authenticate(await this.#sasl.answer(request));
    if (request.api === 'ApiVersions') return encodeReply(request, versionsReply(cluster));
    const unsupported = rejectUnsupportedFeature(request);
    if (unsupported) {
      this.#report(unsupported.rejection);
      return encodeReply(request, unsupported.reply);
    }
    if (!supportsRequest(cluster, request)) return this.#rejectRequest(request.clientId, request.api, request.version);
    this.host.onRequest?.(request);
    const reply = await sendWithFault(this.#capFetchSize(request), {
      faults,
      report,
      topicName: (id) => cluster.topicName(id),
      send: (sent) => this.#send(sent),
      client: this.#client,
    });
    if (expectsReply(request)) return encodeReply(request, reply);
    // With acks=0, Kafka can signal an error to the producer only by closing the connection.
    if (findFirstError(reply)) throw new ConnectionLost();
    return null;
  }

  async #authenticate({ reply, rejection }: SaslAnswer): Promise<Uint8Array | null> {
    if (!rejection) return reply;
    this.#report(rejection);
    if (reply) await this.#client.write(reply);
    throw new ConnectionLost();
  }

  /** Caps the size of a fetch. A broker is allowed to return less than `fetch.max.bytes`. */
  #capFetchSize(request: WireRequest): WireRequest {
    if (request.api !== 'Fetch') return request;
    const maxBytes = Math.min(request.body.maxBytes, this.host.limits.requestBytes);
    return { ...request, body: { ...request.body, maxBytes } };
  }

  async #send(request: WireRequest): Promise<AnyReply> {
    if (this.#isAborted) throw new ConnectionLost();
    try {
      return await new Promise((resolve, reject) => {
        this.#cancelWait = () => reject(new ConnectionLost());
        if (!this.#client.isOpen) this.#startLinger();
        this.#upstream.send(request).then(resolve, reject);
      });
    } finally {
      this.#cancelWait = null;
      clearTimeout(this.#lingerTimer);
    }
  }

  #startLinger(): void {
    if (this.#cancelWait) this.#lingerTimer = setTimeout(this.#cancelWait, lingerMilliseconds);
  }

  /** The protocol has no reply for an unknown request, so Kafka closes the connection too. */
  #rejectRequest(clientId: string | null, api: string, version: number): never {
    this.#clientId = clientId;
    this.#report({ reason: 'unsupported-request', api, version });
    throw new ConnectionLost();
  }

  #report(rejection: PortRejection): void {
    this.host.report({ kind: 'refused', clientId: this.#clientId, rejection });
  }
}
