"""Sends generated records both ways between Barnabas and Confluent's serializers, and prints each difference.

Arguments: the format, the first and the last seed, the brokers, the registry's URL, and that of the management port. The topics
FORMAT-theirs and FORMAT-ours must exist, be empty, and have one partition.
"""

import importlib
import random
import sys
from collections import Counter
from collections.abc import Iterator

import httpx
from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.serialization import MessageField, SerializationContext

import cases

name, first_seed, last_seed, brokers, registry_url, management_url = sys.argv[1:]
generate = importlib.import_module(name + "_cases").generate
registry = SchemaRegistryClient({"url": registry_url})
http = httpx.Client(timeout=60, trust_env=False)
producer = Producer({"bootstrap.servers": brokers})
counts: Counter[str] = Counter()

Sent = tuple[int, cases.Case, cases.Record, bytes]
theirs: list[Sent] = []
ours: list[Sent] = []


class Refused(Exception):
    pass


def post(url: str, body: dict) -> dict:
    response = http.post(url, json=body)
    if response.is_server_error:
        response.raise_for_status()
    if response.is_error:
        raise Refused(response.json().get("error") or response.json()["message"])
    return response.json()


def report(seed: int, fault: str, *details: object) -> None:
    counts["faults"] += 1
    print(f"FAULT seed={seed}: {fault}", *(ascii(each)[:1500] for each in details), sep="\n    ")


def refused(seed: int, record: cases.Record, action: str, reason: str) -> None:
    if any(excuse in reason for excuse in record.excuses):
        counts["refused"] += 1
    else:
        report(seed, f"Barnabas does not {action} a record that fits", reason, record.json)


def send(seed: int) -> None:
    topic = f"{name}-{seed}"
    subject = topic + "-value"

    def register(reference: str, body: dict, under: str | None = None) -> str:
        under = under or f"{topic}-{reference}"
        post(f"{registry_url}/subjects/{under}/versions", body)
        return under

    case = generate(random.Random(seed), seed, registry, SerializationContext(topic, MessageField.VALUE), register)
    post(f"{registry_url}/subjects/{subject}/versions", case.schema)
    written = len(ours)
    for record in case.records:
        send_record(seed, case, record, subject)
    if len(ours) == written:
        report(seed, "no record was written", case.schema)
    if http.get(f"{registry_url}/subjects/{subject}/versions").json() != [1]:
        report(seed, "the serializer's form of the schema has become another version", case.schema)
    check = post(f"{registry_url}/compatibility/subjects/{subject}/versions/1?verbose=true", case.described)
    if not check["is_compatible"]:
        report(seed, "another description is incompatible", check, case.schema)


def send_record(seed: int, case: cases.Case, record: cases.Record, subject: str) -> None:
    serialized = case.serialize(record.value)
    if serialized is not None:
        producer.produce(name + "-theirs", serialized)
        theirs.append((seed, case, record, serialized))
    try:
        post(f"{management_url}/api/topics/{name}-ours/messages",
             {"value": record.json, "valueSubject": subject, "valueMessage": case.message})
    except Refused as refusal:
        if serialized is not None:
            refused(seed, record, "write", str(refusal))
        elif "does not fit" in str(refusal):
            counts["unfit"] += 1
        else:
            report(seed, "Barnabas refuses an unfit record for another reason", str(refusal), record.json)
    else:
        ours.append((seed, case, record, serialized))
        if serialized is None:
            report(seed, "Barnabas writes a record that does not fit", record.json, case.schema)


def decoded_by_barnabas() -> Iterator[dict]:
    response = http.get(f"{management_url}/api/topics/{name}-theirs/messages/download").raise_for_status()
    return map(cases.loads, response.content.splitlines())


def written_by_barnabas() -> Iterator[bytes]:
    consumer = Consumer({"bootstrap.servers": brokers, "group.id": "judge", "enable.auto.commit": False})
    consumer.assign([TopicPartition(name + "-ours", 0, 0)])
    messages = consumer.consume(len(ours), 60)
    consumer.close()
    return (message.value() for message in messages)


def main() -> None:
    http.put(registry_url + "/config", json={"compatibility": "FULL"}).raise_for_status()
    for seed in range(int(first_seed), int(last_seed) + 1):
        try:
            send(seed)
        except Refused as refusal:
            report(seed, "the registry refuses a schema", str(refusal))
    producer.flush()
    for (seed, case, record, _), line in zip(theirs, decoded_by_barnabas(), strict=True):
        if "valueDecoded" not in line or line.get("valueFailure"):
            refused(seed, record, "decode", str(line.get("valueFailure")))
        elif record.is_decoded_as(line["valueDecoded"]):
            counts["decoded"] += 1
        else:
            report(seed, "Barnabas decodes another value", cases.dumps(line["valueDecoded"]), record.json, case.schema)
    for (seed, case, record, serialized), written in zip(ours, written_by_barnabas(), strict=True):
        if serialized is None:
            continue
        if case.reads_alike(written, serialized):
            counts["written"] += 1
        else:
            report(seed, "Barnabas writes another value", written.hex(), serialized.hex(), record.json, case.schema)
    print("RESULT", name, dict(sorted(counts.items())))
    sys.exit(1 if counts["faults"] else 0)


main()
