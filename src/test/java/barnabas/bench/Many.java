package barnabas.bench;

import barnabas.gateway.RawClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The things whose number {@link Growth} raises. */
final class Many {
    private static final int ANSWER_SECONDS_MAX = 60;

    private Many() {}

    /** Empty partitions. */
    static final class Partitions implements Growth.Things {
        private final List<String> prefixes = new ArrayList<>();

        @Override
        public void add(Bout bout, int count) throws Exception {
            String prefix = "growing-" + prefixes.size();
            prefixes.add(prefix);
            ManyPartitions.create(bout.cluster(), prefix, count);
            ManyPartitions.awaitLed(bout.cluster(), prefix, count);
        }

        @Override
        public void remove(Bout bout) throws Exception {
            for (String prefix : prefixes) {
                ManyPartitions.delete(bout.cluster(), prefix);
            }
        }
    }

    /** Clients that have asked for the API versions and are silent since. */
    static final class Connections implements Growth.Things {
        /** A broker accepts only a few thousand connections from one address. */
        private static final int PER_ADDRESS = 4000;

        private final List<Socket> open = new ArrayList<>();

        @Override
        public void add(Bout bout, int count) throws Exception {
            String[] broker = bout.cluster().nodes().get(0).bootstrap().split(":");
            InetSocketAddress address = new InetSocketAddress(broker[0], Integer.parseInt(broker[1]));
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                open.add(socket);
                socket.bind(new InetSocketAddress(
                        InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) (1 + open.size() / PER_ADDRESS)}), 0));
                socket.connect(address);
                socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(ANSWER_SECONDS_MAX));
                askForVersions(socket);
            }
        }

        private static void askForVersions(Socket socket) throws IOException {
            socket.getOutputStream().write(RawClient.frame(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData()));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readFully(new byte[in.readInt()]);
        }

        @Override
        public void remove(Bout bout) throws IOException {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    /** Things that need a topic with one partition. */
    abstract static class OnOneTopic implements Growth.Things {
        String topic;

        @Override
        public void begin(Bout bout) throws Exception {
            topic = bout.createTopic(1);
        }

        @Override
        public void remove(Bout bout) throws Exception {
            bout.deleteTopic(topic);
        }
    }

    /** Consumer groups, each of which has committed an offset. */
    static final class Groups extends OnOneTopic {
        private static final int AT_ONCE = 200;

        private final List<String> names = new ArrayList<>();

        @Override
        public void add(Bout bout, int count) throws Exception {
            Map<TopicPartition, OffsetAndMetadata> offset =
                    Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
            Admin admin = bout.cluster().admin();
            for (int begun = 0; begun < count; begun += AT_ONCE) {
                List<KafkaFuture<Void>> commits = IntStream.range(begun, Math.min(count, begun + AT_ONCE))
                        .mapToObj(i -> admin.alterConsumerGroupOffsets(newName(), offset)
                                .all())
                        .toList();
                KafkaFuture.allOf(commits.toArray(new KafkaFuture<?>[0])).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            }
        }

        private String newName() {
            names.add("group-" + names.size());
            return names.getLast();
        }

        @Override
        public void remove(Bout bout) throws Exception {
            bout.cluster().admin().deleteConsumerGroups(names).all().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
            super.remove(bout);
        }
    }

    /** Megabytes in a log. */
    static final class Megabytes extends OnOneTopic {
        private static final int RECORD_BYTES = 10_000;

        @Override
        public void add(Bout bout, int count) throws Exception {
            Produce.fill(bout, topic, RECORD_BYTES, count * 1_000_000L / RECORD_BYTES);
        }
    }
}
