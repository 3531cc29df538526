// The simulated broker on a port, for SimulatedBroker.java. Arguments: its port, the port to give to clients, and
// settings as NAME=VALUE. Each line of the input changes the replication of a topic or a broker, and gets a line back.
import { createInterface } from 'node:readline';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import { openKafkaPort } from '../../../../src/servers/wire/kafka/port.ts';
import { simulatedCluster } from '../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';

const [own, advertised, ...pairs] = process.argv.slice(2);
const settings = pairs.map((pair) => pair.split('=')).map(([name, value]) => [name, JSON.parse(value)]);
const broker = new Broker(Object.fromEntries(settings), Date.now());

const cluster = simulatedCluster(broker);
const attach = cluster.attach.bind(cluster);
cluster.attach = (host) => {
  // The requests for every node must pass the gateway that injects the faults.
  const address = { ...host.address, port: Number(advertised) };
  attach({ ...host, address, listenerFor: async () => address });
};

const port = await openKafkaPort({
  port: Number(own),
  cluster,
  onEvent(event) {
    if (event.kind !== 'bug') return;
    console.error(event.error);
    process.exit(1);
  },
});
console.log('ready');

const setNode = (state) => (node) => broker.setNode(Number(node), state, Date.now());
const changes = {
  stall: setNode('stalled'),
  'catch-up': setNode('running'),
  stop: setNode('stopped'),
  start: setNode('running'),
  'pause-replication': (topic) => broker.pauseReplication(topic),
  'resume-replication': (topic) => broker.resumeReplication(topic, Date.now()),
  'fail-over': (topic) => broker.failOver(topic, Date.now()),
};
for await (const line of createInterface({ input: process.stdin })) {
  const [change, subject] = line.split(' ');
  changes[change](subject);
  console.log('done');
}
await port.close();
