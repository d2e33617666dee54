package barnabas.client.net;

import akka.actor.Cancellable;
import barnabas.client.net.ConnectionOptions.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * One client's view of the cluster, and its connections. It keeps the metadata up to date, and has one channel to each
 * broker and {@link Lane} in use. After each failed connection to a broker, the pause before the next attempt grows.
 *
 * <p>While a broker owes a response for too long, the others are asked for metadata. When they no longer list that
 * broker, all its channels are closed, so that their requests go elsewhere. A broker that is only slow is left alone.
 */
public final class Brokers {
    /**
     * Separate connections to one broker. A broker answers the requests of a connection in order, so a request that may
     * wait for long has its own connection.
     */
    public enum Lane {
        /** Metadata, consumer groups and offsets. */
        CONTROL,
        /** Produce requests, and fetches that may wait for records. */
        DATA,
        /** Fetches that never wait for records. */
        QUICK,
        /** Metadata while {@link #CONTROL} is busy. There it could time out, and end a request that is only slow. */
        SPARE
    }

    /** Is notified of changes, in the loop. */
    public interface Listener {
        /** There is newer metadata. */
        void onMetadata();

        /**
         * The client cannot work: no broker has responded within the bootstrap timeout, or TLS or SASL fails with these
         * settings.
         */
        void onBroken(Failure failure);
    }

    private record ChannelKey(int nodeId, Lane lane) {}

    private record Unsent(Call call, RequestFailure failure) {}

    private static final int METADATA_VERSION_MAX = 12;
    /**
     * Timeout of Metadata requests, once a broker has responded. A broker that exceeds it is asked again only after the
     * others.
     */
    private static final long METADATA_TIMEOUT_MS = 1000;

    private static final int UNREACHABLE = 2;

    private final Loop loop;
    private final Link.Opener links;
    private final ConnectionOptions options;
    private final Listener listener;
    private final Metadata metadata = new Metadata();
    private final Map<ChannelKey, Channel> channels = new HashMap<>();
    private final Map<ChannelKey, Backoff> reconnects = new HashMap<>();
    private final Map<ChannelKey, Long> reconnectAtMs = new HashMap<>();
    private final Map<ChannelKey, Integer> closings = new HashMap<>();
    private final Set<String> topics = new HashSet<>();
    private final Backoff metadataRetries;
    private final StallTimer stalls;
    private final List<Channel> bootstraps = new ArrayList<>();
    /** Requests for any broker, while no broker is known. */
    private final List<Call> awaitingBroker = new ArrayList<>();
    /** The failures of requests that cannot be sent. Each is reported after a back-off. */
    private final Set<Unsent> unsent = new HashSet<>();

    private final long openedMs;
    private boolean allTopics;
    private boolean hasMetadata;
    /** Where the current question for metadata waits for its response. Each question has a set of its own. */
    private Set<Address> asked = new HashSet<>();

    private boolean refreshDue;
    private boolean closed;
    private int rotation;
    /** Number of Metadata requests without a response since the last one that had one. */
    private int failures;

    private long askedMs;
    private String lastFailure = "no broker has been contacted yet";
    private @Nullable Cancellable timer;

    public Brokers(Loop loop, Link.Opener links, ConnectionOptions options, Listener listener) {
        this.loop = loop;
        this.links = links;
        this.options = options;
        this.listener = listener;
        this.metadataRetries = options.newRetryBackoff();
        this.stalls = new StallTimer(loop, options, channels.values(), this::refreshSoon);
        this.openedMs = loop.nowMs();
    }

    public Metadata metadata() {
        return metadata;
    }

    /** Why a connection has ended last, with the broker's address. */
    public String lastFailure() {
        return lastFailure;
    }

    /** Keeps the metadata of these topics up to date, too. Requests it if a topic is new. */
    public void addTopics(Set<String> wanted) {
        if (topics.addAll(wanted)) {
            refresh();
        }
    }

    /** Keeps the metadata of all topics up to date. */
    public void addAllTopics() {
        allTopics = true;
        refresh();
    }

    /** Stops requesting the metadata of this topic, and forgets its last error. */
    public void removeTopic(String topic) {
        topics.remove(topic);
        metadata.forgetError(topic);
    }

    /** Requests metadata now. If a request is in progress, another one follows it. */
    public void refresh() {
        if (!asked.isEmpty()) {
            refreshDue = true;
        } else if (!closed) {
            requestMetadata();
        }
    }

    /** Requests metadata soon, but at most once per retry back-off. */
    public void refreshSoon() {
        long sinceMs = loop.nowMs() - askedMs;
        if (closed || !asked.isEmpty()) {
            return;
        }
        if (sinceMs >= options.retryBackoff().toMillis()) {
            requestMetadata();
        } else {
            schedule(Duration.ofMillis(options.retryBackoff().toMillis() - sinceMs));
        }
    }

    /**
     * Sends a request to a broker. If the broker is unknown, or could not be reached a moment ago, the request fails
     * after the back-off. The metadata may have changed by then, so the caller can repeat the request at once.
     */
    public void send(int nodeId, Lane lane, Call call) {
        ChannelKey key = new ChannelKey(nodeId, lane);
        Channel channel = channels.get(key);
        if (channel != null) {
            channel.send(call);
            return;
        }
        Node node = metadata.node(nodeId);
        long pauseMs = reconnectAtMs.getOrDefault(key, 0L) - loop.nowMs();
        if (closed) {
            fail(call, "to broker=" + nodeId + ": the client is closed", options.retryBackoff());
        } else if (node == null) {
            long waitMs = Math.max(pauseMs, options.retryBackoff().toMillis());
            fail(call, "to broker=" + nodeId + ": the broker is unknown", Duration.ofMillis(waitMs));
        } else if (pauseMs > 0) {
            fail(call, "to broker=" + nodeId + ": the broker cannot be reached", Duration.ofMillis(pauseMs));
        } else {
            connect(key, node).send(call);
        }
    }

    private void fail(Call call, String reason, Duration delay) {
        Unsent failed =
                new Unsent(call, new RequestFailure(RequestFailure.Kind.NOT_SENT, call.api().name + " " + reason));
        unsent.add(failed);
        loop.after(delay, () -> report(failed));
    }

    private void report(Unsent failed) {
        if (unsent.remove(failed)) {
            failed.call().reply().onFailure(failed.failure());
        }
    }

    /**
     * Sends a request to any broker, preferably one that responds. The request waits while no broker is known. It fails
     * as {@link #send} does.
     */
    public void sendToAny(Call call) {
        Node node = pickNode(Set.of());
        if (node == null) {
            awaitingBroker.add(call);
        } else {
            send(node.id(), Lane.CONTROL, call);
        }
    }

    /** The connection to a broker, or null if there is none. */
    public @Nullable Channel channel(int nodeId, Lane lane) {
        return channels.get(new ChannelKey(nodeId, lane));
    }

    /** How many connections of this lane to this broker have ended so far. */
    public int closings(int nodeId, Lane lane) {
        return closings.getOrDefault(new ChannelKey(nodeId, lane), 0);
    }

    /** Closes all connections. Every request without a response fails. */
    public void close() {
        closed = true;
        stopTimer();
        new ArrayList<>(channels.values()).forEach(channel -> channel.close("the client is closed"));
        new ArrayList<>(bootstraps).forEach(channel -> channel.close("the client is closed"));
        List.copyOf(awaitingBroker).forEach(call -> fail(call, "was not sent: the client is closed", Duration.ZERO));
        awaitingBroker.clear();
        List.copyOf(unsent).forEach(this::report);
    }

    private Channel connect(ChannelKey key, Node node) {
        Address address = options.addressOf(node);
        Channel channel = new Channel(loop, options, node.id() + " (" + address + ")", new Channel.Owner() {
            @Override
            public void onReady(Channel ready) {
                reconnects.remove(key);
                reconnectAtMs.remove(key);
            }

            @Override
            public void onSent() {
                stalls.onSent();
            }

            @Override
            public void onClosed(Channel gone, String reason) {
                Brokers.this.onClosed(key, gone, reason);
            }

            @Override
            public void onRefused(Channel channel, String reason, RuntimeException cause) {
                Brokers.this.onRefused(channel, reason, cause);
            }
        });
        channels.put(key, channel);
        channel.open(links, address);
        return channel;
    }

    private void onClosed(ChannelKey key, Channel gone, String reason) {
        lastFailure = "broker=" + gone + ": " + reason;
        channels.remove(key, gone);
        closings.merge(key, 1, Integer::sum);
        if (!closed) {
            Backoff backoff = reconnects.computeIfAbsent(key, any -> options.newReconnectBackoff());
            reconnectAtMs.put(key, loop.nowMs() + backoff.next().toMillis());
            refreshSoon(); // there may be new leaders
        }
    }

    private void onRefused(Channel channel, String reason, RuntimeException cause) {
        if (!closed) {
            listener.onBroken(Failure.of(
                    Failure.Remedy.GIVE_UP,
                    "broker=" + channel + ": TLS or SASL failed, check the client's settings: " + reason,
                    cause));
        }
    }

    private @Nullable Node pickNode(Set<Address> except) {
        long now = loop.nowMs();
        List<Node> rotated = new ArrayList<>(metadata.nodes());
        Collections.rotate(rotated, rotation);
        // Silent and unreachable brokers come last. Among the others, connected ones come first.
        return rotated.stream()
                .filter(node -> !except.contains(options.addressOf(node)))
                .min(Comparator.comparingInt(node -> connectionCost(node.id(), now)))
                .orElse(null);
    }

    private int connectionCost(int nodeId, long now) {
        Channel channel = channels.get(new ChannelKey(nodeId, Lane.CONTROL));
        if (isSilent(nodeId) || reconnectAtMs.getOrDefault(new ChannelKey(nodeId, Lane.CONTROL), 0L) > now) {
            return UNREACHABLE;
        }
        return channel != null && channel.isReady() ? 0 : 1;
    }

    private boolean isSilent(int nodeId) {
        return Stream.of(Lane.values())
                .map(lane -> channel(nodeId, lane))
                .anyMatch(channel -> channel != null && stalls.isStalled(channel));
    }

    private boolean isControlBusy(int nodeId) {
        Channel channel = channel(nodeId, Lane.CONTROL);
        return channel != null
                && (channel.isReady() ? channel.responseDueMs() != Long.MAX_VALUE : stalls.isStalled(channel));
    }

    private void requestMetadata() {
        refreshDue = false;
        askedMs = loop.nowMs();
        askNext();
    }

    /** Asks one more broker, and again after each {@code stall-after}, without giving up the earlier ones. */
    private void askNext() {
        rotation++;
        int known = metadata.nodes().size();
        List<Address> addresses = new ArrayList<>(options.bootstrap());
        // KIP-899: after one failure for each known broker, the bootstrap addresses get their turn as well, because all
        // brokers may have moved.
        boolean isTurnOfBootstrap = failures >= known && rotation % (known + addresses.size()) >= known;
        Collections.rotate(addresses, -rotation);
        addresses.removeAll(asked);
        Node node = pickNode(asked);
        schedule(options.stallAfter(), this::askNextIfUnanswered);
        if (!addresses.isEmpty() && (node == null || isTurnOfBootstrap)) {
            askBootstrap(addresses.get(0));
        } else if (node != null) {
            Lane lane = isControlBusy(node.id()) ? Lane.SPARE : Lane.CONTROL;
            send(node.id(), lane, metadataCall(options.addressOf(node)));
        }
    }

    /** A timer can fire just before it is cancelled. */
    private void askNextIfUnanswered() {
        if (!closed && !asked.isEmpty()) {
            askNext();
        }
    }

    private void askBootstrap(Address address) {
        Channel channel = new Channel(loop, options, address.toString(), new Channel.Owner() {
            @Override
            public void onReady(Channel ready) {}

            @Override
            public void onSent() {}

            @Override
            public void onClosed(Channel gone, String reason) {
                bootstraps.remove(gone);
                lastFailure = "bootstrap address=" + gone + ": " + reason;
            }

            @Override
            public void onRefused(Channel channel, String reason, RuntimeException cause) {
                Brokers.this.onRefused(channel, reason, cause);
            }
        });
        bootstraps.add(channel);
        channel.send(metadataCall(address));
        channel.open(links, address);
    }

    /** The first response to a question counts. A later one may be outdated. */
    private Call metadataCall(Address to) {
        Set<Address> question = asked;
        question.add(to);
        long timeoutMs =
                hasMetadata ? METADATA_TIMEOUT_MS : options.requestTimeout().toMillis();
        return Call.of(ApiKeys.METADATA, METADATA_VERSION_MAX, this::metadataCall, timeoutMs, new Call.Reply() {
            @Override
            public void on(ApiMessage response, short version) {
                if (question.contains(to)) {
                    question.clear();
                    asked = new HashSet<>();
                    List.copyOf(bootstraps).forEach(channel -> channel.close("a response has arrived"));
                    onAnswer((MetadataResponseData) response);
                }
            }

            @Override
            public void onFailure(RequestFailure failure) {
                if (question.remove(to)) {
                    Brokers.this.onFailure();
                }
            }
        });
    }

    private MetadataRequestData metadataCall(short version) {
        MetadataRequestData request =
                new MetadataRequestData().setAllowAutoTopicCreation(version < 4 || options.createTopics());
        // Null requests all topics, an empty list none.
        return request.setTopics(
                allTopics
                        ? null
                        : topics.stream()
                                .map(name -> new MetadataRequestTopic().setName(name))
                                .toList());
    }

    private void onAnswer(MetadataResponseData response) {
        if (closed) {
            return;
        }
        if (response.brokers().isEmpty()) {
            lastFailure = "a broker returned metadata without any brokers";
            onFailure();
            return;
        }
        hasMetadata = true;
        failures = 0;
        metadataRetries.reset();
        metadata.update(response);
        if (refreshDue) {
            requestMetadata();
        } else {
            schedule(options.metadataMaxAge());
        }
        closeChannelsToLostBrokers();
        List<Call> calls = List.copyOf(awaitingBroker);
        awaitingBroker.clear();
        calls.forEach(this::sendToAny);
        listener.onMetadata();
    }

    /** A broker that still responds keeps its channels, because the one that does not list it may be wrong. */
    private void closeChannelsToLostBrokers() {
        List<Channel> lost = channels.entrySet().stream()
                .filter(each -> metadata.node(each.getKey().nodeId()) == null
                        && isSilent(each.getKey().nodeId()))
                .map(Map.Entry::getValue)
                .toList();
        lost.forEach(channel -> channel.close("the broker does not respond, and the cluster no longer lists it"));
    }

    private void onFailure() {
        failures++;
        if (closed) {
            return;
        }
        long waitedMs = loop.nowMs() - openedMs;
        if (!hasMetadata && waitedMs >= options.bootstrapTimeout().toMillis()) {
            stopTimer();
            listener.onBroken(Failure.unreachable(lastFailure));
        } else if (asked.isEmpty()) {
            schedule(metadataRetries.next());
        }
    }

    private void schedule(Duration delay) {
        schedule(delay, this::refresh);
    }

    private void schedule(Duration delay, Runnable task) {
        stopTimer();
        timer = loop.after(delay, task);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }
}
