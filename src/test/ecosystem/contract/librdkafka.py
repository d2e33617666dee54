from confluent_kafka import Consumer, Producer

from workload import brokers, metadata_age_ms, report, report_result, run, topic

settings = {"bootstrap.servers": brokers}
if metadata_age_ms:
    settings["topic.metadata.refresh.interval.ms"] = metadata_age_ms


class IdempotentProducer:
    def __init__(self):
        self.producer = Producer({**settings, "enable.idempotence": True})

    def send(self, key, value, timestamp):
        self.producer.produce(
            topic, value, key, timestamp=timestamp, on_delivery=lambda error, _: report_result(value, error)
        )
        self.producer.poll(0)

    def flush(self):
        self.producer.flush()


def consume():
    consumer = Consumer({**settings, "group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    while True:
        if (message := consumer.poll(1)) is not None:
            report(message.error() or f"read {message.value().decode()}")


run(IdempotentProducer, consume)
