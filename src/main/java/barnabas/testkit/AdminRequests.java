package barnabas.testkit;

import barnabas.testkit.process.LocalBroker;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The two requests that the test kit sends to a broker's Kafka port. It encodes them itself, because the version of
 * kafka-clients is the application's choice. Both have their last version without tagged fields.
 */
record AdminRequests(int port) {
    /** What a broker tells clients. {@code leaders} has a broker's id for each partition, or -1. */
    record Metadata(int brokerCount, List<Integer> leaders, boolean isTopicUnknown) {}

    private static final short METADATA = 3;
    private static final short METADATA_VERSION = 8;
    private static final short CREATE_TOPICS = 19;
    private static final short CREATE_TOPICS_VERSION = 4;
    private static final int RESPONSE_BYTES_MAX = 16 << 20;
    private static final Duration RESPONSE_MAX = Duration.ofSeconds(30);

    /** The broker answers in time, with the cause, even if it cannot create a topic. */
    private static final Duration CREATION_MAX = RESPONSE_MAX.minusSeconds(5);

    /** @param topics one, or none */
    Metadata metadata(List<String> topics) throws IOException {
        Request request = new Request(METADATA, METADATA_VERSION);
        request.writeInt(topics.size());
        for (String topic : topics) {
            request.writeString(topic);
        }
        request.writeBoolean(false); // allow_auto_topic_creation
        request.writeBoolean(false); // include_cluster_authorized_operations
        request.writeBoolean(false); // include_topic_authorized_operations

        ByteBuffer response = send(request);
        int brokers = response.getInt();
        for (int i = 0; i < brokers; i++) {
            response.getInt(); // node_id
            readString(response); // host
            response.getInt(); // port
            readString(response); // rack
        }
        readString(response); // cluster_id
        response.getInt(); // controller_id
        if (response.getInt() == 0) {
            return new Metadata(brokers, List.of(), true);
        }
        short error = response.getShort();
        readString(response); // name
        response.get(); // is_internal
        if (TopicError.TOPIC_AUTHORIZATION_FAILED.is(error)) {
            throw TopicError.refusal("describe the topic '" + topics.get(0) + "'", error, "");
        }
        return new Metadata(
                brokers,
                readLeaders(response),
                TopicError.UNKNOWN_TOPIC_OR_PARTITION.is(error) || TopicError.INVALID_TOPIC_EXCEPTION.is(error));
    }

    private static List<Integer> readLeaders(ByteBuffer response) {
        int partitions = response.getInt();
        List<Integer> leaders = new ArrayList<>(Collections.nCopies(partitions, -1));
        for (int i = 0; i < partitions; i++) {
            response.getShort(); // error_code
            int partition = response.getInt();
            leaders.set(partition, response.getInt());
            response.getInt(); // leader_epoch
            skipIds(response); // replica_nodes
            skipIds(response); // isr_nodes
            skipIds(response); // offline_replicas
        }
        return leaders;
    }

    /** @throws IllegalArgumentException with the broker's message if it refuses */
    void createTopic(String name, int partitions, int replicas, Map<String, String> settings) throws IOException {
        Request request = new Request(CREATE_TOPICS, CREATE_TOPICS_VERSION);
        request.writeInt(1); // topics
        request.writeString(name);
        request.writeInt(partitions);
        request.writeShort(replicas);
        request.writeInt(0); // assignments
        request.writeInt(settings.size());
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            request.writeString(setting.getKey());
            request.writeString(setting.getValue());
        }
        request.writeInt((int) CREATION_MAX.toMillis());
        request.writeBoolean(false); // validate_only

        ByteBuffer response = send(request);
        response.getInt(); // topics
        readString(response); // name
        short error = response.getShort();
        if (error != 0) {
            throw TopicError.refusal("create the topic '" + name + "'", error, readString(response));
        }
    }

    /** Returns the response from its first field after {@code throttle_time_ms} on. */
    private ByteBuffer send(Request request) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(LocalBroker.address(port), (int) RESPONSE_MAX.toMillis());
            socket.setSoTimeout((int) RESPONSE_MAX.toMillis());
            socket.getOutputStream().write(request.framed());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int size = in.readInt();
            if (size < 0 || size > RESPONSE_BYTES_MAX) {
                throw new IOException("port=" + port + " does not speak Kafka's protocol without TLS");
            }
            byte[] bytes = new byte[size];
            in.readFully(bytes);
            ByteBuffer response = ByteBuffer.wrap(bytes);
            response.getInt(); // correlation_id
            response.getInt(); // throttle_time_ms
            return response;
        }
    }

    /** Returns an empty string for null. */
    private static String readString(ByteBuffer response) {
        byte[] bytes = new byte[Math.max(0, response.getShort())];
        response.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static void skipIds(ByteBuffer response) {
        int ids = response.getInt();
        response.position(response.position() + ids * Integer.BYTES);
    }

    private static final class Request extends DataOutputStream {
        Request(short api, short version) throws IOException {
            super(new ByteArrayOutputStream());
            writeShort(api);
            writeShort(version);
            writeInt(0); // correlation_id
            writeString("barnabas-testkit");
        }

        void writeString(String text) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            if (bytes.length > Short.MAX_VALUE) {
                throw new IllegalArgumentException("A name or value has more than " + Short.MAX_VALUE + " bytes.");
            }
            writeShort(bytes.length);
            write(bytes);
        }

        byte[] framed() {
            return ByteBuffer.allocate(Integer.BYTES + size())
                    .putInt(size())
                    .put(((ByteArrayOutputStream) out).toByteArray())
                    .array();
        }
    }
}
