"""Writes two orders in one format, and prints the first orders of the topic as JSON, with confluent-kafka.

Arguments: brokers, the registry's URL, the format (also the topic), the folder of protoc's output, how many to print.
The second order names its schema in a header.
"""
import json
import pathlib
import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf.json_format import MessageToDict

brokers, url, topic, compiled, count = sys.argv[1:]
sys.path.append(compiled)
from order_pb2 import Shop  # noqa: E402

here = pathlib.Path(__file__).parent
order = {"item": "python", "count": 2, "to": {"city": "Prague"}}


def serialize(conf, context):
    registry = SchemaRegistryClient({"url": url})
    if topic == "protobuf":
        return ProtobufSerializer(Shop.Order, registry, conf)(Shop.Order(**order), context)
    if topic == "avro":
        return AvroSerializer(registry, (here / "order.avsc").read_text(), conf=conf)(order, context)
    return JSONSerializer((here / "order.json").read_text(), registry, conf=conf)(order, context)


def deserialize(value, context):
    registry = SchemaRegistryClient({"url": url})
    if topic == "protobuf":
        return MessageToDict(ProtobufDeserializer(Shop.Order, schema_registry_client=registry)(value, context))
    if topic == "avro":
        return AvroDeserializer(registry)(value, context)
    return JSONDeserializer(None, schema_registry_client=registry)(value, context)


producer = Producer({"bootstrap.servers": brokers})
for conf in [{}, {"schema.id.serializer": header_schema_id_serializer}]:
    context = SerializationContext(topic, MessageField.VALUE, [])
    producer.produce(topic, serialize(conf, context), headers=context.headers)
producer.flush()

consumer = Consumer({"bootstrap.servers": brokers, "group.id": "python"})
consumer.assign([TopicPartition(topic, 0, 0)])
for message in consumer.consume(int(count), 60):
    read = deserialize(message.value(), SerializationContext(topic, MessageField.VALUE, message.headers()))
    print(json.dumps(read, separators=(",", ":")))
