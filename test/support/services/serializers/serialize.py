"""Prints an event as Confluent's Python serializer encodes it: serialize.py TYPE JSON"""

import base64
import os
import sys
from pathlib import Path

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pool, json_format, message_factory, timestamp_pb2  # noqa: F401

pool = descriptor_pool.Default()
pool.AddSerializedFile(base64.b64decode(Path(__file__).with_name("decision.base64").read_text()))
message_class = message_factory.GetMessageClass(pool.FindMessageTypeByName(sys.argv[1]))
serialize = ProtobufSerializer(message_class, SchemaRegistryClient({"url": os.environ["SCHEMA_REGISTRY_URL"]}))
event = json_format.Parse(sys.argv[2], message_class())
sys.stdout.buffer.write(serialize(event, SerializationContext("decisions", MessageField.VALUE)))
