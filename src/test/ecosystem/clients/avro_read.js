// Prints the order of each bill, which Confluent's client for JavaScript decodes.
// Arguments: brokers, the registry's URLs, topic.
const { Kafka, logLevel } = require('kafkajs')
const { AvroDeserializer, SchemaRegistryClient, SerdeType } = require('@confluentinc/schemaregistry')

const [brokers, urls, topic] = process.argv.slice(2)

async function main() {
  const deserializer = new AvroDeserializer(new SchemaRegistryClient({ baseURLs: urls.split(',') }), SerdeType.VALUE, {})
  const consumer = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.WARN }).consumer({ groupId: 'printer' })
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({
    eachMessage: async ({ message }) => console.log(`bill ${(await deserializer.deserialize(topic, message.value)).order}`),
  })
}

main()
