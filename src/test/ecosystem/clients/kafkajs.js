// See CopyingClient. The arguments are a module, the brokers and the first part of the topics' names. The module is
// kafkajs or @confluentinc/kafka-javascript, which has nearly the same interface. Confluent's client expects its
// settings in an object 'kafkaJS', and those of a consumer when it is created.
const { lines } = require("./input");

const [library, brokers, name] = process.argv.slice(2);
const confluent = library !== "kafkajs";
const { Kafka } = confluent ? require(library).KafkaJS : require(library);
const settings = (values) => (confluent ? { kafkaJS: values } : values);

const kafka = new Kafka(settings({ brokers: brokers.split(",") }));
const idempotent = { idempotent: true, maxInFlightRequests: 1 };
const clients = [];

async function connected(client) {
    clients.push(client);
    await client.connect();
    return client;
}

async function consume(suffix, topic, eachBatch) {
    const reading = { fromBeginning: true, autoCommit: false };
    const [early, late] = confluent ? [reading, {}] : [{}, reading];
    const consumer = await connected(kafka.consumer(settings({ groupId: `${name}-${suffix}`, ...early })));
    await consumer.subscribe({ topics: [topic], ...late });
    await consumer.run({ ...late, eachBatch: ({ batch }) => eachBatch(batch, consumer) });
}

const next = (batch) => (BigInt(batch.messages.at(-1).offset) + 1n).toString();

async function copy() {
    const producer = await connected(kafka.producer(settings({ ...idempotent, transactionalId: name })));
    await consume("copy", `${name}-in`, async (batch, consumer) => {
        for (const [end, prefix] of [["abort", "aborted "], ["commit", ""]]) {
            const messages = batch.messages.map(({ value }) => ({ value: prefix + value }));
            const transaction = await producer.transaction();
            try {
                await transaction.send({ topic: `${name}-out`, messages });
                await transaction.sendOffsets({
                    ...(confluent ? { consumer } : { consumerGroupId: `${name}-copy` }),
                    topics: [{ topic: batch.topic, partitions: [{ partition: batch.partition, offset: next(batch) }] }],
                });
            } catch (error) {
                await transaction.abort();
                throw error;
            }
            await transaction[end]();
        }
    });
}

/** The printed lines whose offsets are committed. If a commit fails, the batch comes again. */
const done = new Set();

async function print() {
    await consume("print", `${name}-out`, async (batch, consumer) => {
        const values = batch.messages.map(({ value }) => value.toString());
        values.forEach((value) => console.log(value));
        await consumer.commitOffsets([{ topic: batch.topic, partition: batch.partition, offset: next(batch) }]);
        values.forEach((value) => done.add(value));
    });
}

async function write() {
    const producer = await connected(kafka.producer(settings(idempotent)));
    let written = 0;
    for await (const values of lines()) {
        await producer.send({ topic: `${name}-in`, messages: values.map((value) => ({ value })) });
        written += values.length;
    }
    return written;
}

async function main() {
    await Promise.all([copy(), print()]);
    const written = await write();
    while (done.size < written) await new Promise((resolve) => setTimeout(resolve, 50));
    // Everything is committed. After the loss of a broker, kafkajs does not reliably finish disconnecting.
    if (confluent) await Promise.all(clients.map((client) => client.disconnect()));
    process.exit();
}

main().catch((error) => {
    console.error(error);
    process.exit(1);
});
