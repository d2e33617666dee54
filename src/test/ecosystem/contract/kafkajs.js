const { Kafka, Partitioners } = require("kafkajs");
const { brokers, topic, metadataAgeMs, produce } = require("./workload");

const kafka = new Kafka({ brokers });

async function consume() {
    const consumer = kafka.consumer({ groupId: topic, metadataMaxAge: metadataAgeMs });
    await consumer.connect();
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => console.log(`read ${message.value}`) });
}

consume().catch((error) => console.error("The consumer has ended:", error));
produce(async () => {
    const producer = kafka.producer({
        idempotent: true,
        createPartitioner: Partitioners.DefaultPartitioner,
        metadataMaxAge: metadataAgeMs,
    });
    await producer.connect();
    return (messages) => producer.send({ topic, messages });
});
