import os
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
        "scram": {
            "security.protocol": "SASL_SSL",
            "ssl.ca.location": os.environ.get("TLS_CA"),
            "sasl.mechanism": "SCRAM-SHA-512",
            "sasl.username": "inbox_sim",
            "sasl.password": "inbox_sim",
        },
        "transactions": {"transactional.id": CLIENT_ID},
    }.get(FEATURE, {}),
}
leaving = threading.Event()


def tell_moved(kind):
    numbers = lambda partitions: ",".join(sorted(str(each.partition) for each in partitions))
    return lambda _, partitions: partitions and tell(kind, numbers(partitions))


def show_and_commit(consumer, message):
    if show(message.offset(), message.partition(), message.key(), message.value(), message.headers() or []):
        consumer.commit(message, asynchronous=False)


def send(producer, topic, words):
    errors = []
    for partition, key, value, headers in map(parse, words):
        producer.produce(topic, value, key, partition, lambda error, _: errors.append(error), headers=headers)
    producer.flush()
    for error in filter(None, errors):
        raise KafkaException(error)


def member(topic, group, handle):
    classic = {"session.timeout.ms": 6000, "heartbeat.interval.ms": 100}
    protocol = {"group.protocol": "consumer"} if FEATURE == "consumer-protocol" else classic
    own = {"group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False, "fetch.wait.max.ms": 100}
    own["isolation.level"] = "read_committed" if FEATURE == "read-committed" else "read_uncommitted"
    if FEATURE == "cooperative":
        own["partition.assignment.strategy"] = "cooperative-sticky"
    consumer = Consumer(CONFIG | protocol | own)
    consumer.subscribe([topic], on_assign=tell_moved("assigned"), on_revoke=tell_moved("revoked"))
    while not leaving.is_set():
        try:
            message = consumer.poll(0.1)
            if message is None:
                continue
            if message.error():
                raise KafkaException(message.error())
            handle(consumer, message)
        except KafkaException as error:
            if error.args[0].fatal() or error.args[0].name() == "_FATAL":
                return tell("stopped", error)
            tell("warning", error)
    consumer.close()


class Commands:
    _admin = None
    _transactional = None
    _has_aborted = False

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
        send(producer, topic, words)
        if FEATURE == "transactions":
            producer.commit_transaction()

    def consume(self, topic, group):
        threading.Thread(target=member, args=(topic, group, show_and_commit)).start()

    def _begun(self, transactional_id):
        if self._transactional is None:
            self._transactional = Producer(CONFIG | {"transactional.id": transactional_id})
            self._transactional.init_transactions()
        self._transactional.begin_transaction()
        return self._transactional

    def begin(self, transactional_id, topic, *words):
        send(self._begun(transactional_id), topic, words)

    def end(self, outcome):
        getattr(self._transactional, f"{outcome}_transaction")()

    def copy(self, transactional_id, source, target, group):
        def handle(consumer, message):
            producer = self._begun(transactional_id)
            producer.produce(target, message.value(), message.key(), 0, headers=message.headers() or [])
            producer.flush()
            following = TopicPartition(source, message.partition(), message.offset() + 1)
            producer.send_offsets_to_transaction([following], consumer.consumer_group_metadata())
            if self._has_aborted or not message.headers():
                return producer.commit_transaction()
            self._has_aborted = True
            producer.abort_transaction()
            consumer.seek(TopicPartition(source, message.partition(), message.offset()))

        threading.Thread(target=member, args=(source, group, handle)).start()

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
