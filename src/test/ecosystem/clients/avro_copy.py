"""Turns orders into bills, with confluent-kafka and its serializers. Each tenth bill has a new schema.

Arguments: brokers, the registry's URLs, topic to read, topic to write.
"""
import functools
import json
import sys

from confluent_kafka import Consumer, Producer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

brokers, urls, orders, bills = sys.argv[1:]
registry = SchemaRegistryClient({"url": urls})


@functools.cache
def serializer(generation):
    fields = [{"name": "order", "type": "long"}, {"name": f"tax{generation}", "type": "int", "default": 0}]
    return AvroSerializer(registry, json.dumps({"type": "record", "name": "Bill", "fields": fields}))


deserialize = AvroDeserializer(registry)
producer = Producer({"bootstrap.servers": brokers})
consumer = Consumer({"bootstrap.servers": brokers, "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe([orders])
while True:
    message = consumer.poll(1)
    if message is not None and not message.error():
        number = deserialize(message.value(), SerializationContext(orders, MessageField.VALUE))["id"]
        bill = serializer(number // 10)({"order": number}, SerializationContext(bills, MessageField.VALUE))
        producer.produce(bills, bill)
        producer.flush()
