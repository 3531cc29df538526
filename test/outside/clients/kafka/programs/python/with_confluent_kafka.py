import threading

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewPartitions, NewTopic

from lines import BROKERS, CLIENT_ID, FEATURE, answer, parse, show, tell

CONFIG = {
    "bootstrap.servers": BROKERS,
    "client.id": CLIENT_ID,
    "error_cb": lambda error: tell("warning", error),
    **{
        "tls": {"security.protocol": "SSL"},
        "sasl": {
            "security.protocol": "SASL_PLAINTEXT",
            "sasl.mechanism": "PLAIN",
            "sasl.username": "user",
            "sasl.password": "password",
        },
        "transactions": {"transactional.id": CLIENT_ID},
    }.get(FEATURE, {}),
}
leaving = threading.Event()


def member(topic, group):
    classic = {"session.timeout.ms": 6000, "heartbeat.interval.ms": 100}
    protocol = {"group.protocol": "consumer"} if FEATURE == "consumer-protocol" else classic
    own = {"group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False, "fetch.wait.max.ms": 100}
    consumer = Consumer(CONFIG | protocol | own)
    consumer.subscribe([topic])
    while not leaving.is_set():
        try:
            message = consumer.poll(0.1)
            if message is None:
                continue
            if message.error():
                raise KafkaException(message.error())
            if show(message.offset(), message.partition(), message.key(), message.value(), message.headers() or []):
                consumer.commit(message, asynchronous=False)
        except KafkaException as error:
            if error.args[0].fatal() or error.args[0].name() == "_FATAL":
                return tell("stopped", error)
            tell("warning", error)
    consumer.close()


class Commands:
    _admin = None

    @property
    def admin(self):
        if self._admin is None:
            self._admin = AdminClient(CONFIG)
        return self._admin

    def produce(self, topic, compression, *words):
        producer = Producer(CONFIG | {"compression.type": compression, "enable.idempotence": True})
        if FEATURE == "transactions":
            producer.init_transactions()
            producer.begin_transaction()
        errors = []
        for partition, key, value, headers in map(parse, words):
            producer.produce(topic, value, key, partition, lambda error, _: errors.append(error), headers=headers)
        producer.flush()
        for error in filter(None, errors):
            raise KafkaException(error)

    def consume(self, topic, group):
        threading.Thread(target=member, args=(topic, group)).start()

    def create_topic(self, topic, partitions):
        self.admin.create_topics([NewTopic(topic, int(partitions), 1)])[topic].result()

    def add_partitions(self, topic, total):
        self.admin.create_partitions([NewPartitions(topic, int(total))])[topic].result()

    def delete_topic(self, topic):
        self.admin.delete_topics([topic])[topic].result()

    def topics(self):
        return [f"{name}:{len(topic.partitions)}" for name, topic in self.admin.list_topics().topics.items()]

    def groups(self):
        return [group.group_id for group in self.admin.list_consumer_groups().result().valid]

    def members(self, group):
        return [each.client_id for each in self.admin.describe_consumer_groups([group])[group].result().members]

    def offsets(self, group, topic):
        request = ConsumerGroupTopicPartitions(group, [TopicPartition(topic, number) for number in range(3)])
        reply = self.admin.list_consumer_group_offsets([request])[group].result()
        return [f"{each.partition}:{each.offset}" for each in reply.topic_partitions]


commands = Commands()
answer(lambda name, arguments: getattr(commands, name)(*arguments))
leaving.set()
