const { Consumer, Producer, stringDeserializers, stringSerializers } = require("@platformatic/kafka");
const { brokers, topic, metadataAgeMs, produce } = require("./workload");

const options = { clientId: topic, bootstrapBrokers: brokers, ...(metadataAgeMs && { metadataMaxAge: metadataAgeMs }) };

async function consume() {
    const consumer = new Consumer({ ...options, groupId: topic, deserializers: stringDeserializers });
    for await (const message of await consumer.consume({ topics: [topic], mode: "committed", fallbackMode: "earliest" })) {
        console.log(`read ${message.value}`);
    }
}

consume().catch((error) => console.error("The consumer has ended:", error));
produce(async () => {
    const producer = new Producer({ ...options, idempotent: true, serializers: stringSerializers });
    return (records) =>
        producer.send({ messages: records.map((record) => ({ ...record, topic, timestamp: BigInt(record.timestamp) })) });
});
