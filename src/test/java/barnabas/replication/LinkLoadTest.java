package barnabas.replication;

import static barnabas.replication.LinkedBroker.NOTHING;
import static barnabas.replication.LinkedBroker.ONE;
import static barnabas.replication.LinkedBroker.TWO;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.consensus.Links;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Links under load. */
class LinkLoadTest {
    private static final int MIB = 1 << 20;

    private LinkedBroker one;
    private LinkedBroker two;

    @BeforeEach
    void start() {
        one = new LinkedBroker(ONE);
        two = new LinkedBroker(TWO, settings -> settings.withLimits(64 * MIB, 8 * MIB));
        one.knows(two);
        await().until(() -> one.connectedTo(two) && two.connectedTo(one));
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    /** A busy machine delays all links, so the link is compared with one that has nothing else to do. */
    @Test
    void pingsAreEchoedUnderLoad() throws InterruptedException {
        long bytes = 200L * MIB;
        Sink sink = new Sink(two);
        TestMember leader = one.member(0, TWO);
        try (LinkedBroker idle = new LinkedBroker(ONE);
                LinkedBroker other = new LinkedBroker(TWO)) {
            idle.knows(other);
            TestMember beside = idle.member(0, TWO);
            await().until(() -> leader.link.echoedMs(TWO) != Links.NEVER && beside.link.echoedMs(TWO) != Links.NEVER);
            long oldestEcho = 0;
            long oldestBeside = 0;
            long sent = 0;
            for (int i = 0; sent < bytes; i++) {
                ByteBuffer records = ByteBuffer.allocate((64 << 10) << i % 5);
                records.put(0, (byte) i);
                records.put(records.limit() - 1, (byte) -i);
                sink.window.acquire(records.remaining());
                leader.link.send(one.append(two, i), records);
                sent += records.remaining();
                oldestEcho = Math.max(oldestEcho, one.links.nowMs() - leader.link.echoedMs(TWO));
                oldestBeside = Math.max(oldestBeside, idle.links.nowMs() - beside.link.echoedMs(TWO));
            }
            long all = sent;
            await().until(() -> sink.bytes.get() == all);
            assertThat(sink.mixedUp).hasValue(0);
            assertThat(oldestEcho).as("a lease would not have expired").isLessThan(oldestBeside + 600);
            assertThat(leader.link.session(TWO)).isEqualTo(1);
        }
    }

    @Test
    void aReceiverThatReleasesNothingStopsTheSenderButNotTheLink() {
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE);
        for (int i = 0; i < 200; i++) {
            leader.link.send(one.append(two, i), ByteBuffer.allocate(MIB));
        }
        await().until(() -> follower.got.size() >= 7);
        long untilMs = one.links.nowMs() + 1500;
        await().atMost(Duration.ofSeconds(10)).until(() -> one.links.nowMs() > untilMs);
        assertThat(follower.got).as("as many as fit into its window").hasSize(7);
        assertThat(leader.link.session(TWO)).isEqualTo(1);
        assertThat(leader.link.isAlive(TWO)).isTrue();
        assertThat(follower.link.isAlive(ONE)).isTrue();
        // The next replica joins before the first one releases its bytes. Otherwise messages could arrive that belong
        // to no replica.
        TestMember next = two.member(0, ONE);
        follower.link.leave();
        await().until(() -> one.links.nowMs() - leader.link.echoedMs(TWO) < 400);
        await().until(() -> next.got.size() >= 7 - 1);
    }

    @Test
    void messagesAboveTheLimitAreDroppedAndSmallOnesStillArrive() {
        TestMember leader = one.member(0, TWO);
        TestMember follower = two.member(0, ONE);
        for (int i = 0; i < 200; i++) {
            leader.link.send(one.append(two, i), ByteBuffer.allocate(MIB));
        }
        leader.link.send(one.newerEpoch(two, 1), NOTHING);
        await().until(() -> {
            follower.got.forEach(got -> got.done().run());
            return follower.messages().contains(one.newerEpoch(two, 1));
        });
        assertThat(follower.got.size()).isBetween(63, 80);
    }

    /** A replica that releases each message at once. Its sender may have 16 MiB under way. */
    private static final class Sink implements RaftMember {
        final Semaphore window = new Semaphore(16 * MIB);
        final AtomicLong bytes = new AtomicLong();
        final AtomicLong mixedUp = new AtomicLong();
        private int next;

        Sink(LinkedBroker at) {
            at.links.join(partition(0), this).watchBrokers(Set.of());
        }

        @Override
        public void received(Message message, ByteBuffer records, long session, Runnable done) {
            int number = next++;
            if (((Message.Append) message).previous().endOffset() != number
                    || records.get(0) != (byte) number
                    || records.get(records.limit() - 1) != (byte) -number) {
                mixedUp.incrementAndGet();
            }
            bytes.addAndGet(records.remaining());
            window.release(records.remaining());
            done.run();
        }

        @Override
        public void announced(ReplicaId leader, int epoch) {
            // no replica leads in these tests
        }

        @Override
        public void linkChanged() {
            // this replica makes no decisions
        }
    }
}
