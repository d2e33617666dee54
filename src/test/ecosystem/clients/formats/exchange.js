// Writes an order in one format, and prints the first orders of the topic as JSON, with Confluent's serializers.
// Arguments: brokers, the registry's URL, the format (also the topic), the folder of protoc's output, how many to print.
const fs = require('fs')
const { create, createFileRegistry, fromBinary } = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')
const confluent = require('@confluentinc/schemaregistry')
const { Kafka, logLevel } = require('kafkajs')

const [brokers, url, topic, compiled, count] = process.argv.slice(2)
const order = { item: 'javascript', count: 2, to: { city: 'Prague' } }
const { VALUE } = confluent.SerdeType
const registry = () => new confluent.SchemaRegistryClient({ baseURLs: [url] })

async function serialize() {
  if (topic === 'protobuf') {
    const files = createFileRegistry(fromBinary(FileDescriptorSetSchema, fs.readFileSync(`${compiled}/all.pb`)))
    const serializer = new confluent.ProtobufSerializer(registry(), VALUE, { autoRegisterSchemas: true })
    serializer.registry.add(files.getMessage('shop.Shop.Order'))
    return serializer.serialize(topic, create(files.getMessage('shop.Shop.Order'), order))
  }
  const schema = fs.readFileSync(`${__dirname}/order.${topic === 'avro' ? 'avsc' : 'json'}`, 'utf8')
  await registry().register(`${topic}-value`, { schemaType: topic.toUpperCase(), schema })
  const Serializer = topic === 'avro' ? confluent.AvroSerializer : confluent.JsonSerializer
  return new Serializer(registry(), VALUE, { useLatestVersion: true, validate: true }).serialize(topic, order)
}

async function main() {
  const kafka = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.ERROR })
  const producer = kafka.producer()
  await producer.connect()
  await producer.send({ topic, messages: [{ value: await serialize() }] })

  const Deserializer = confluent[`${topic[0].toUpperCase()}${topic.slice(1)}Deserializer`]
  const deserializer = new Deserializer(registry(), VALUE, {})
  const consumer = kafka.consumer({ groupId: `javascript-${process.pid}`, maxWaitTimeInMs: 100 })
  consumer.on(consumer.events.CRASH, () => process.exit(1))
  await consumer.subscribe({ topic, fromBeginning: true })
  let left = Number(count)
  await consumer.run({
    async eachMessage({ message }) {
      const { item, count, to } = await deserializer.deserialize(topic, message.value, message.headers)
      console.log(JSON.stringify({ item, count, to: { city: to.city } }))
      if (--left === 0) process.exit()
    },
  })
}

main()
