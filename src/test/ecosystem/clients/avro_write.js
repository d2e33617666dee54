// Writes an order for each line of the input, with kafkajs and its registry client. Each tenth order has a new schema.
// Arguments: brokers, the registry's URL, topic.
const readline = require('readline')
const { Kafka, logLevel } = require('kafkajs')
const { SchemaRegistry, SchemaType } = require('@kafkajs/confluent-schema-registry')

const [brokers, host, topic] = process.argv.slice(2)

function schemaOf(id) {
  const note = { name: `note${Math.floor(id / 10)}`, type: ['null', 'string'], default: null }
  const order = { type: 'record', name: 'Order', namespace: 'shop', fields: [{ name: 'id', type: 'int' }, note] }
  return { type: SchemaType.AVRO, schema: JSON.stringify(order) }
}

async function main() {
  const registry = new SchemaRegistry({ host })
  const producer = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.WARN }).producer()
  await producer.connect()
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const order = { id: Number(line) }
    const { id } = await registry.register(schemaOf(order.id), { subject: `${topic}-value` })
    await producer.send({ topic, messages: [{ value: await registry.encode(id, order) }] })
  }
}

main()
