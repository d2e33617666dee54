package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Serializers, interceptors and partitioners that properties name. */
public class PluginsTest {
    private static final List<String> calls = new ArrayList<>();

    /** Every kind of plugin but a partitioner. Notes its calls. */
    public static class Noting
            implements Serializer<String>,
                    Deserializer<String>,
                    ProducerInterceptor<String, String>,
                    ConsumerInterceptor<String, String> {
        @Override
        public void configure(Map<String, ?> properties, boolean isKey) {
            calls.add((isKey ? "key " : "value ") + properties.get("shop.region"));
        }

        @Override
        public void configure(Map<String, ?> properties) {
            calls.add("interceptor " + properties.get("shop.region"));
        }

        @Override
        public void close() {
            calls.add("close");
        }

        @Override
        public byte[] serialize(String topic, String data) {
            return new byte[0];
        }

        @Override
        public String deserialize(String topic, byte[] data) {
            return "";
        }

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            return record;
        }

        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            return records;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}
    }

    public static class ThrowsInClose extends Noting {
        @Override
        public void close() {
            throw new IllegalStateException("stuck");
        }
    }

    public static class ThrowsInConfigure extends Noting {
        @Override
        public void configure(Map<String, ?> properties) {
            throw new IllegalStateException("no registry");
        }
    }

    public static class MissesALibrary extends Noting {
        public MissesALibrary() {
            throw new NoClassDefFoundError("org/example/Library");
        }
    }

    public static class NeedsAnArgument extends Noting {
        public NeedsAnArgument(int argument) {}
    }

    @BeforeEach
    void forgetCalls() {
        calls.clear();
    }

    /** A name that begins with $ is that of a class above. */
    private static Config section(String properties) {
        return ConfigFactory.parseString("kafka-clients { bootstrap.servers = \"one:9092\", shop.region = north, "
                + properties.replaceAll("\\$\\w+", "\"" + PluginsTest.class.getName() + "$0\"") + " }");
    }

    private static ProducerSettings<String, String> producer(String properties) {
        return ProducerSettings.create(section(properties), Optional.empty(), Optional.empty());
    }

    @Test
    void aConsumerCreatesConfiguresAndClosesTheClassesThatPropertiesName() {
        ConsumerSettings<String, String> settings = ConsumerSettings.create(
                section("key.deserializer = $Noting, value.deserializer = $Noting,"
                        + " interceptor.classes = [$ThrowsInClose, $Noting]"),
                Optional.empty(),
                Optional.empty());
        var plugins = settings.openPlugins();
        assertThat(plugins.keyDeserializer()).isNotSameAs(plugins.valueDeserializer());
        assertThat(plugins.interceptors()).hasExactlyElementsOfTypes(ThrowsInClose.class, Noting.class);
        assertThat(calls).containsExactly("key north", "value north", "interceptor north", "interceptor north");
        calls.clear();
        plugins.close();
        plugins.close();
        assertThat(calls).as("once each, although one throws").containsExactly("close", "close", "close");
        assertThat(settings.openPlugins().keyDeserializer()).isNotSameAs(plugins.keyDeserializer());
    }

    @Test
    void anInstanceThatTheUserPassedIsNeitherConfiguredNorClosed() {
        Serializer<String> passed = new Noting();
        var plugins = ProducerSettings.<String, String>create(
                        section("key.serializer = $ThrowsInClose, value.serializer = $Noting"), passed, null)
                .openPlugins();
        plugins.close();
        assertThat(plugins.keySerializer()).isSameAs(passed);
        assertThat(plugins.partitioner()).isNull();
        assertThat(calls).containsExactly("value north", "close");
    }

    @Test
    void aProducerHasItsInterceptorsInOrderAndItsPartitioner() {
        var plugins = producer("key.serializer = $Noting, value.serializer = $Noting")
                .withProperty("interceptor.classes", Noting.class.getName() + " , " + ThrowsInClose.class.getName())
                .withProperty("partitioner.class", RoundRobinPartitioner.class.getName())
                .openPlugins();
        assertThat(plugins.interceptors()).hasExactlyElementsOfTypes(Noting.class, ThrowsInClose.class);
        assertThat(plugins.partitioner()).isInstanceOf(RoundRobinPartitioner.class);
    }

    @ParameterizedTest
    @CsvSource({
        "interceptor.classes = shop.Missing, 'interceptor.classes has class=shop.Missing, which is not on the class path', 2",
        "partitioner.class = java.lang.String, which is no org.apache.kafka.clients.producer.Partitioner, 2",
        "interceptor.classes = $NeedsAnArgument, a public constructor without arguments, 2",
        "interceptor.classes = $MissesALibrary, NoClassDefFoundError: org/example/Library, 2",
        "interceptor.classes = $ThrowsInConfigure, IllegalStateException: no registry, 3",
        "value.serializer = null, 'value.serializer is not set: name a class there, or pass a Serializer', 1"
    })
    void aPluginThatCannotBeCreatedIsNamedAndTheOthersAreClosed(String property, String message, int created) {
        var settings = producer("key.serializer = $Noting, value.serializer = $Noting, " + property);
        assertThatThrownBy(settings::openPlugins)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        ClientException.class,
                        refused -> assertThat(refused.advice()).isEqualTo(ClientException.Advice.GIVE_UP));
        assertThat(calls).filteredOn("close"::equals).hasSize(created);
    }

    @Test
    void theWarningLeavesOutWhatAPluginMayRead() {
        var named = producer("key.serializer = $Noting, value.serializer = $Noting, buffer.memory = 1");
        assertThat(SettingsTest.warnings(named::resolve))
                .containsExactly("client properties=[buffer.memory] have no effect");
        var passed = ProducerSettings.create(
                section("key.serializer = $Noting"), new StringSerializer(), new StringSerializer());
        assertThat(SettingsTest.warnings(passed::resolve))
                .containsExactly("client properties=[key.serializer, shop.region] have no effect");
    }
}
