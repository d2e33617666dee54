from kafka import KafkaConsumer, KafkaProducer

from workload import brokers, metadata_age_ms, report, report_result, run, topic

settings = {"bootstrap_servers": brokers}
if metadata_age_ms:
    settings["metadata_max_age_ms"] = metadata_age_ms


class IdempotentProducer:
    def __init__(self):
        self.producer = KafkaProducer(**settings, enable_idempotence=True)

    def send(self, key, value, timestamp):
        sent = self.producer.send(topic, value.encode(), key, timestamp_ms=timestamp)
        sent.add_callback(lambda _: report_result(value, None))
        sent.add_errback(lambda error: report_result(value, repr(error)))

    def flush(self):
        self.producer.flush()


def consume():
    for message in KafkaConsumer(topic, **settings, group_id=topic, auto_offset_reset="earliest"):
        report(f"read {message.value.decode()}")


run(IdempotentProducer, consume)
