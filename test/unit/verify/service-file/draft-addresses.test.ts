import { expect, test } from 'vitest';
import { draft } from './draft-support.ts';

const inputMark = 'Add two or three records or requests to "input".';
const buildMark = 'Build api in the folder ".".';

function draftApi(environment: object, command = 'api') {
  const broker = { image: 'kafka', environment: { KAFKA_CREATE_TOPICS: 'shop.refunds:1:1' } };
  const api = { build: '.', command, environment: { BROKERS: 'broker:9092', ...environment } };
  return draft(JSON.stringify({ services: { broker, api } }), { 'shop/settings.py': '', 'shop/worker/main.py': '' });
}

test('names of topics, classes and modules are not taken for hosts', async () => {
  const environment = {
    KAFKA_EVENT_TOPIC: 'shop.order.events',
    KAFKA_TOPIC_PAYMENTS: 'shop.payments.v1',
    TOPIC_NAMES: 'orders.in, orders.out',
    SOURCE: 'shop.refunds',
    DRIVER_CLASS_NAME: 'org.postgresql.Driver',
    JAVA_OPTS: '-Dserializer=org.apache.kafka.common.serialization.StringSerializer',
    DJANGO_SETTINGS_MODULE: 'shop.settings',
  };
  const run = 'python -m shop.worker --topic shop.audit';
  expect(await draftApi(environment, run)).toEqual({
    todo: [buildMark, inputMark],
    postgres: 'none',
    topics: { 'shop.refunds': { partitions: 1 } },
    processes: { api: { run, env: { BROKERS: '${kafka.brokers}', ...environment } } },
    input: [],
  });
});

test.each([
  ['TOPIC', '192.0.2.7', '192.0.2.7'],
  ['TOPIC', 'kafka.example.com:9092', 'kafka.example.com'],
  ['TOPIC', 'kafka.example.com/orders', 'kafka.example.com'],
  ['TOPIC_SERVICE', 'topics.example.com', 'topics.example.com'],
  ['UPSTREAM', 'Billing.Example.Com', 'Billing.Example.Com'],
  ['UPSTREAM', 'billing.example.COM', 'billing.example.COM'],
  ['UPSTREAM', 'shop.example', 'shop.example'],
])('still asks about %s=%s', async (name, value, word) => {
  expect((await draftApi({ [name]: value })).todo).toEqual([
    `Check whether these values of api are outside hosts (${name}: ${word}). Replace each host with a stub or a helper.`,
    buildMark,
    inputMark,
  ]);
});

const confluent = {
  image: 'confluentinc/cp-kafka',
  ports: ['19092:29092', '9093:9093', '9101:9101'],
  environment: { KAFKA_JMX_PORT: 9101, KAFKA_ADVERTISED_LISTENERS: 'A://broker:9092,B://localhost:19092' },
};

test.each([
  [confluent, '19092'],
  [{ image: 'apache/kafka', ports: ['9094:9092', '7071:9101'], environment: { KAFKA_JMX_PORT: 9101 } }, '9094'],
  [
    {
      image: 'redpandadata/redpanda',
      ports: ['18081:8081', '19092:19092', '9644:9644'],
      command: ['redpanda start', '--advertise-kafka-addr a://broker:9092,b://localhost:19092', '--rpc-addr :9644'],
    },
    '19092',
  ],
  [{ image: 'apache/kafka', ports: ['9092:9092', '29092:29092'] }, '9092 | 29092'],
])('offers only the ports on which a broker serves Kafka clients: %#', async (broker, ports) => {
  const service = await draft(JSON.stringify({ services: { broker } }));
  expect(service.todo.slice(1)).toEqual([
    `If the service always connects to the published ports on localhost, add "isolate: true", "kafka: {port: ${ports}}".`,
    inputMark,
  ]);
});

test('another port of the broker is not mapped to Kafka', async () => {
  const environment = {
    A: 'localhost:19092',
    B: 'broker:9092',
    C: 'broker:9101',
    D: 'localhost:9101',
    METRICS_HOST: 'broker',
    METRICS_PORT: '9101',
    KAFKA_JMX_PORT: '9999',
  };
  const service = await draft(JSON.stringify({ services: { broker: confluent, api: { build: '.', environment } } }));
  expect(service.processes.api.env).toEqual({
    A: '${kafka.brokers}',
    B: '${kafka.brokers}',
    C: 'removed.invalid',
    D: 'removed.invalid',
    METRICS_HOST: 'removed.invalid',
    METRICS_PORT: '9101',
    KAFKA_JMX_PORT: '9999',
  });
});
