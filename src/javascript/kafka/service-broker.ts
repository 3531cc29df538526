import { limits } from '../../common/base/limits.ts';
import { UnsupportedRequest } from '../../servers/wire/kafka/codec/codec-errors.ts';
import { decodeRequest, type WireRequest } from '../../servers/wire/kafka/codec/frames.ts';
import { keyNames } from '../../servers/wire/kafka/codec/generated/keys.ts';
import { type ApiName, apis, coordinatorTypes } from '../../servers/wire/kafka/codec/messages.ts';
import { isUserLocation, locateCaller } from '../call-stack.ts';
import type { ProgramInstance } from '../instance/instance.ts';
import type { HeldRecords } from '../loops/records.ts';
import { problems } from '../problems/problems.ts';
import { checkClientVersion } from './client-version.ts';
import { commitOffsets } from './commits.ts';
import { Channel, Exchange } from './exchange.ts';
import { LastingFaults } from './lasting-faults.ts';
import { brokerNode, describeTopics, fetchOffsets, listOffsets } from './lookups.ts';
import { Members } from './members.ts';
import type { KafkaConnection, KafkaPeer } from './peer.ts';
import { Polls } from './polls.ts';
import { kafkaProblems } from './problems.ts';
import { Producers } from './producers.ts';

/** The newest versions that kafkajs sends. Later ones name topics by id, or ask about several groups at once. */
const maxVersions: Readonly<Record<string, number>> = {
  Fetch: 11,
  FindCoordinator: 2,
  Metadata: 6,
  OffsetCommit: 5,
  OffsetFetch: 4,
  Produce: 7,
  SaslAuthenticate: 1,
};

/** kafkajs knows no later request. */
const lastApiKey = 46;

/** A client sends only what is advertised, and a request must be sent to be reported. */
const apiKeys = Array.from({ length: lastApiKey + 1 }, (_, apiKey) => {
  const name = keyNames[apiKey] as ApiName;
  return { apiKey, minVersion: apis[name]?.minVersion, maxVersion: maxVersions[name] ?? apis[name]?.maxVersion ?? 1 };
});

/** The client's own commits and retries have no line of the service in their stack. */
function locateService(): string | null {
  const location = locateCaller();
  return isUserLocation(location) ? location : null;
}

/** Kafka for one start of a service. Fetch, produce and offset commit are operations; the rest is answered at once. */
export class ServiceBroker {
  readonly instance: ProgramInstance;
  readonly held: HeldRecords;
  readonly lastingFaults: LastingFaults;
  readonly members: Members;
  readonly polls: Polls;
  readonly producers: Producers;
  /** kafkajs commits a negative offset to start at either end of a log. Only this start sees such a commit. */
  readonly resetPartitions = new Set<string>();

  readonly #channels: Channel[] = [];
  #requests = { turn: 0, count: 0 };

  constructor(instance: ProgramInstance, held: HeldRecords) {
    this.instance = instance;
    this.held = held;
    this.members = new Members(instance);
    this.lastingFaults = new LastingFaults(instance);
    this.polls = new Polls(instance, this.members, this.lastingFaults);
    this.producers = new Producers(instance, held, this.lastingFaults);
  }

  get isConnected(): boolean {
    return this.#channels.some(({ state }) => state === 'open');
  }

  connect(peer: KafkaPeer): KafkaConnection {
    const { instance } = this;
    const channel = new Channel(peer);
    this.#channels.push(channel);
    checkClientVersion(instance.module);
    const serve = async (frame: Buffer) => this.#serve(channel, decodeRequest(frame));
    const onError = (error: unknown) => {
      if (error instanceof UnsupportedRequest) this.#refuse(`${error.name} v${error.version}`);
      else instance.defer(() => Promise.reject(error));
    };
    return {
      receive: (frame) => void serve(frame).catch(onError),
      close: () => {
        if (channel.state === 'open') channel.state = 'closed';
      },
    };
  }

  #serve(channel: Channel, request: WireRequest): Promise<void> | void {
    const { api, version } = request;
    const { instance } = this;
    // Most replies come within the turn, so a client that keeps asking would never let it end.
    if (this.#requests.turn !== instance.turns) this.#requests = { turn: instance.turns, count: 0 };
    if (++this.#requests.count > limits.modules.operations) instance.fail(problems.endless(instance.caller));
    if (instance.hasEnded) return;
    if (version > (maxVersions[api] ?? version)) return this.#refuse(`${api} v${version}`);
    return this.#dispatch(new Exchange(channel, request));
  }

  #dispatch<A extends ApiName>(exchange: Exchange<A>): Promise<void> | void {
    const { api } = exchange.request;
    const handler: Handler<A> | undefined = handlers[api];
    return handler ? handler(exchange, this) : this.#refuse(api);
  }

  #refuse(request: string): void {
    this.instance.fail(kafkaProblems.unsupportedRequest(this.instance.caller, request));
  }
}

type Handler<A extends ApiName> = (exchange: Exchange<A>, broker: ServiceBroker) => Promise<void> | void;

const handlers: { readonly [A in ApiName]?: Handler<A> } = {
  ApiVersions: (exchange) => exchange.reply({ apiKeys }),
  // The scenario decides how many partitions a topic has.
  CreateTopics(exchange, { instance }) {
    for (const { name } of exchange.body.topics) instance.module.createdTopics.add(name);
    exchange.fail('TOPIC_ALREADY_EXISTS');
  },
  Fetch: (exchange, { polls }) => polls.add(exchange),
  FindCoordinator(exchange, { instance }) {
    if (exchange.body.keyType === coordinatorTypes.group) exchange.reply(brokerNode);
    else instance.fail(kafkaProblems.transactions(instance.caller));
  },
  Heartbeat: (exchange, { members }) => members.heartbeat(exchange),
  InitProducerId: (exchange, { producers }) => exchange.reply({ producerId: producers.createId(), producerEpoch: 0 }),
  JoinGroup: (exchange, { members }) => members.join(exchange),
  LeaveGroup(exchange, { members }) {
    for (const { memberId } of [exchange.body, ...exchange.body.members]) members.leave(memberId);
    exchange.reply({});
  },
  ListOffsets(exchange, { instance }) {
    exchange.reply(instance.readBroker(() => listOffsets(instance.process, exchange.body)));
  },
  Metadata(exchange, { instance }) {
    exchange.reply(instance.readBroker(() => describeTopics(instance.process, exchange.body)));
  },
  OffsetCommit(exchange, broker) {
    const location = locateService();
    return exchange.channel.inOrder(() => commitOffsets(broker, exchange, location));
  },
  OffsetFetch(exchange, { instance, resetPartitions }) {
    exchange.reply(instance.readBroker(() => fetchOffsets(instance.process, exchange.body, resetPartitions)));
  },
  Produce(exchange, { producers }) {
    const location = locateService();
    return exchange.channel.inOrder(() => producers.produce(exchange, location));
  },
  SyncGroup: (exchange, { members }) => members.sync(exchange),
};
