package barnabas.ecosystem;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.SchemaBuilder;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecord;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroDeserializationSchema;
import org.apache.flink.formats.avro.registry.confluent.ConfluentRegistryAvroSerializationSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Reads orders of any version with Flink, and writes them to another topic with a schema of its own. */
public final class CopyAvroWithFlink {
    private CopyAvroWithFlink() {}

    /**
     * Runs until the process ends.
     *
     * @param arguments addresses of brokers, URLs of the registry, topic to read, topic to write
     */
    public static void main(String[] arguments) throws Exception {
        String brokers = arguments[0];
        String registry = arguments[1];
        Schema order =
                SchemaBuilder.record("shop.Order").fields().requiredLong("id").endRecord();
        // By default, Flink listens at all addresses.
        Configuration local = new Configuration()
                .set(JobManagerOptions.BIND_HOST, "127.0.0.1")
                .set(RestOptions.BIND_ADDRESS, "127.0.0.1");
        StreamExecutionEnvironment environment = StreamExecutionEnvironment.createLocalEnvironment(1, local);
        KafkaSource<GenericRecord> source = KafkaSource.<GenericRecord>builder()
                .setBootstrapServers(brokers)
                .setTopics(arguments[2])
                .setStartingOffsets(OffsetsInitializer.earliest())
                .setValueOnlyDeserializer(ConfluentRegistryAvroDeserializationSchema.forGeneric(order, registry))
                .build();
        KafkaSink<GenericRecord> sink = KafkaSink.<GenericRecord>builder()
                .setBootstrapServers(brokers)
                .setRecordSerializer(KafkaRecordSerializationSchema.<GenericRecord>builder()
                        .setTopic(arguments[3])
                        .setValueSerializationSchema(ConfluentRegistryAvroSerializationSchema.forGeneric(
                                arguments[3] + "-value", order, registry))
                        .build())
                .build();
        environment
                .fromSource(source, WatermarkStrategy.noWatermarks(), "source")
                .sinkTo(sink);
        environment.execute();
    }
}
