"""first_batches.py BROKERS TOPIC [TRANSACTIONAL_ID]

Sends each line of the input with librdkafka's idempotent producer. After an empty line, the program waits for the
results, commits its transaction if it has one, and ends. It prints `acked VALUE` or `failed VALUE CAUSE` for each record.
"""

import sys

from confluent_kafka import Producer

brokers, topic, *transactional_id = sys.argv[1:]
settings = {"bootstrap.servers": brokers, "enable.idempotence": True}
if transactional_id:
    settings["transactional.id"] = transactional_id[0]


def report(error, message):
    value = message.value().decode()
    print(f"failed {value} {error}" if error else f"acked {value}", flush=True)


producer = Producer(settings)
if transactional_id:
    producer.init_transactions()
    producer.begin_transaction()
print("ready", flush=True)
while line := sys.stdin.readline().strip():
    producer.produce(topic, line, on_delivery=report)
producer.flush()
if transactional_id:
    producer.commit_transaction()
