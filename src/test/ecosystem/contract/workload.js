// What the programs for Node.js share. See ContractClient for the arguments, the input and the output.
const readline = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const PAUSE_MS = 20;
const [brokers, topic, recordAgeMs, metadataAgeMs] = process.argv.slice(2);

exports.brokers = brokers.split(",");
exports.topic = topic;
exports.metadataAgeMs = Number(metadataAgeMs) || undefined;

async function sendRange(name, send, from, to) {
    for (let first = from; first < to; first += 2) {
        const records = [first, first + 1].map((number) => ({
            key: name.startsWith("keys") ? `${topic} ${number}` : undefined,
            value: `${name}:${number}`,
            timestamp: Date.now() - Number(recordAgeMs),
        }));
        const sent = send(records).then(
            () => records.forEach(({ value }) => console.log(`acked ${value}`)),
            (error) => records.forEach(({ value }) => console.log(`failed ${value} ${error}`)),
        );
        if (name.endsWith("awaited")) await sent;
        await sleep(PAUSE_MS);
    }
}

/** `newProducer` returns a function that sends an array of records. */
exports.produce = async (newProducer) => {
    const names = ["keys-awaited", "keys-overlapping", "nokeys-awaited", "nokeys-overlapping"];
    const producers = await Promise.all(names.map(newProducer));
    for await (const line of readline.createInterface({ input: process.stdin })) {
        const [from, to] = line.split(" ").map(Number);
        await Promise.all(names.map((name, index) => sendRange(name, producers[index], from, to)));
    }
    process.exit();
};
