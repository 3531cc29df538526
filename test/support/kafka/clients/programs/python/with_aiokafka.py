import asyncio
import os
from contextlib import asynccontextmanager

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.admin import AIOKafkaAdminClient, NewPartitions, NewTopic
from aiokafka.errors import KafkaError, for_code
from aiokafka.helpers import create_ssl_context

from lines import BROKERS, CLIENT_ID, FEATURE, answer, parse, show, tell

CONFIG = {
    "bootstrap_servers": BROKERS,
    "client_id": CLIENT_ID,
    **{
        "tls": {"security_protocol": "SSL", "ssl_context": create_ssl_context()},
        "sasl": {"security_protocol": "SASL_PLAINTEXT", "sasl_plain_username": "user", "sasl_plain_password": "password"},
        "scram": {
            "security_protocol": "SASL_SSL",
            "ssl_context": create_ssl_context(cafile=os.environ.get("TLS_CA")),
            "sasl_mechanism": "SCRAM-SHA-512",
            "sasl_plain_username": "inbox_sim",
            "sasl_plain_password": "inbox_sim",
        },
        "transactions": {"transactional_id": CLIENT_ID},
    }.get(FEATURE, {}),
}
tasks = []


async def member(topic, group):
    timers = {"session_timeout_ms": 6000, "heartbeat_interval_ms": 100, "fetch_max_wait_ms": 100}
    own = {"group_id": group, "auto_offset_reset": "earliest", "enable_auto_commit": False}
    try:
        async with AIOKafkaConsumer(topic, **CONFIG, **timers, **own) as consumer:
            async for message in consumer:
                if show(message.offset, message.partition, message.key, message.value, message.headers):
                    await consumer.commit({TopicPartition(topic, message.partition): message.offset + 1})
    except KafkaError as error:
        tell("stopped", repr(error))


@asynccontextmanager
async def open_admin():
    admin = AIOKafkaAdminClient(**CONFIG)
    await admin.start()
    try:
        yield admin
    finally:
        await admin.close()


def check(results):
    for _topic, code, *_ in results:
        if code != 0:
            raise for_code(code)()


class Commands:
    async def produce(self, topic, compression, *words):
        codec = None if compression == "none" else compression
        async with AIOKafkaProducer(**CONFIG, compression_type=codec, enable_idempotence=True) as producer:
            if FEATURE == "transactions":
                await producer.begin_transaction()
            acks = [
                await producer.send(topic, value, key, partition, headers=headers)
                for partition, key, value, headers in map(parse, words)
            ]
            await asyncio.gather(*acks)
            if FEATURE == "transactions":
                await producer.commit_transaction()

    async def consume(self, topic, group):
        tasks.append(asyncio.create_task(member(topic, group)))

    async def create_topic(self, topic, partitions):
        async with open_admin() as admin:
            check((await admin.create_topics([NewTopic(topic, int(partitions), 1)])).topic_errors)

    async def add_partitions(self, topic, total):
        async with open_admin() as admin:
            await admin.create_partitions({topic: NewPartitions(int(total))})

    async def delete_topic(self, topic):
        async with open_admin() as admin:
            check((await admin.delete_topics([topic])).topic_error_codes)

    async def topics(self):
        async with open_admin() as admin:
            return [f"{topic['topic']}:{len(topic['partitions'])}" for topic in await admin.describe_topics()]

    async def groups(self):
        async with open_admin() as admin:
            return [name for name, *_ in await admin.list_consumer_groups()]

    async def members(self, group):
        async with open_admin() as admin:
            [reply] = await admin.describe_consumer_groups([group])
            return [each["client_id"] for each in reply.to_object()["groups"][0]["members"]]

    async def offsets(self, group, topic):
        async with open_admin() as admin:
            offsets = await admin.list_consumer_group_offsets(group)
            return [f"{place.partition}:{each.offset}" for place, each in offsets.items() if place.topic == topic]


async def main():
    loop, commands = asyncio.get_running_loop(), Commands()

    def call(name, arguments):
        return asyncio.run_coroutine_threadsafe(getattr(commands, name)(*arguments), loop).result()

    await asyncio.to_thread(answer, call)
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


asyncio.run(main())
