package barnabas.group;

import static barnabas.group.GroupsFixture.GROUP;
import static barnabas.group.ShareGroupFixture.JOBS_0;
import static barnabas.group.ShareGroupFixture.JOBS_1;
import static barnabas.group.ShareGroupFixture.MAIL_0;
import static barnabas.group.ShareGroupFixture.TOPICS;
import static barnabas.group.ShareGroupFixture.assigned;
import static barnabas.group.ShareGroupFixture.heartbeat;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule Q5. */
class ShareGroupTest {
    private final ShareGroupFixture share = new ShareGroupFixture();
    private final GroupsFixture groups = share.groups;

    private Errors error(ShareGroupHeartbeatRequestData request) {
        return Errors.forCode(share.send(request).errorCode());
    }

    private ShareGroupDescribeResponseData.DescribedGroup describe() {
        return groups.ask(new GroupRequest.DescribeShare(GROUP))
                .answer(ShareGroupDescribeResponseData.DescribedGroup.class);
    }

    private Errors joinAsConsumer(int epoch) {
        return groups.ask(new GroupRequest.ConsumerHeartbeat(new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("c")
                        .setMemberEpoch(epoch)
                        .setRebalanceTimeoutMs(1000)
                        .setSubscribedTopicNames(List.of("jobs"))
                        .setTopicPartitions(List.of())))
                .error();
    }

    @Test
    void membersGetTheSamePartitionWithoutWaitingForEachOther() {
        for (String member : List.of("a", "b", "c")) {
            assertThat(assigned(share.join(member, "mail"))).containsExactly(MAIL_0);
        }
        assertThat(groups.view().type()).isEqualTo("share");
        assertThat(groups.view().protocolType()).isEqualTo("share");
        assertThat(groups.state()).isEqualTo("Stable");
    }

    @Test
    void aNewGroupIsNotShownAsAConsumerGroupWhileItsFirstMemberIsWritten() {
        groups.hold();
        groups.ask(ShareHeartbeats.request(heartbeat("a", 0, "mail")));

        assertThat(groups.view()).isNull();
    }

    @Test
    void aMemberLosesAPartitionWithoutRevokingIt() {
        var first = share.join("a", "jobs");
        share.join("b", "jobs");
        share.join("c", "jobs");
        var last = share.join("d", "jobs");
        var next = share.send(heartbeat("a", first.memberEpoch()));

        assertThat(assigned(first)).containsExactlyInAnyOrder(JOBS_0, JOBS_1);
        assertThat(assigned(last)).hasSize(1);
        assertThat(assigned(next)).hasSize(1);
        assertThat(next.memberEpoch()).isEqualTo(last.memberEpoch());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7, 24})
    void eachPartitionHasTwoMembersAndNoMemberFarMoreThanItsPartWhileMembersComeAndGo(int partitions) {
        groups.topics = ShareGroupFixture.TOPICS.with("jobs", partitions);
        Random random = new Random(partitions);
        Set<String> members = new TreeSet<>(Set.of("a", "b"));
        members.forEach(member -> share.join(member, "jobs"));
        for (int change = 0; change < 100; change++) {
            String member = "m" + random.nextInt(8);
            if (members.remove(member)) {
                share.leave(member);
            } else {
                members.add(member);
                share.join(member, "jobs");
            }

            List<Set<TopicIdPartition>> all = members.stream()
                    .map(each -> assigned(share.join(each, "jobs")))
                    .toList();

            assertThat(all.stream()
                            .flatMap(Set::stream)
                            .collect(Collectors.groupingBy(each -> each, Collectors.counting()))
                            .values())
                    .hasSize(partitions)
                    .allMatch(count -> count >= 2);
            assertThat(all).allMatch(own -> !own.isEmpty() && own.size() <= 2 * partitions / members.size() + 2);
        }
    }

    @Test
    void aHeartbeatWithoutNewsWritesNothingAndRepeatsTheAssignmentOnlyIfItNamesItsTopics() {
        int epoch = share.join("a", "mail").memberEpoch();
        int records = groups.log().size();

        assertThat(share.send(heartbeat("a", epoch)).assignment()).isNull();
        assertThat(assigned(share.send(heartbeat("a", epoch, "mail")))).containsExactly(MAIL_0);
        assertThat(groups.log()).hasSize(records);
    }

    @Test
    void aMemberThatHasMissedAResponseGetsItsAssignmentAndOtherEpochsAreFenced() {
        int before = share.join("a", "jobs").memberEpoch();
        List.of("b", "c", "d").forEach(member -> share.join(member, "jobs"));
        var missed = share.send(heartbeat("a", before));

        assertThat(share.send(heartbeat("a", before))).isEqualTo(missed);
        assertThat(error(heartbeat("a", missed.memberEpoch() + 1))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(error(heartbeat("nobody", before))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void badHeartbeatsAreRefusedAndCreateNoGroup() {
        assertThat(List.of(
                        heartbeat("a", 0),
                        heartbeat("a", 0).setSubscribedTopicNames(List.of()),
                        heartbeat("", 0, "jobs"),
                        heartbeat("a".repeat(37), 0, "jobs"),
                        heartbeat("a", -2),
                        heartbeat("a", -3),
                        heartbeat("a", 0, "jobs").setRackId(" "),
                        heartbeat("a", 0, "jobs").setGroupId(""),
                        heartbeat("a", 0, "jobs").setGroupId("ä".repeat(513))))
                .extracting(this::error)
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(groups.log()).isEmpty();
        assertThat(error(heartbeat("a".repeat(36), 0, "jobs").setGroupId("ä".repeat(512))))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void aFullGroupRefusesOnlyNewMembers() {
        for (int member = 0; member < 200; member++) {
            share.join("m" + member, "jobs");
        }
        assertThat(error(heartbeat("one more", 0, "jobs"))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(error(heartbeat("m7", 0, "jobs"))).isEqualTo(Errors.NONE);
    }

    @Test
    void aSilentMemberIsRemovedAndTheGroupNeverExpires() {
        share.join("a", "mail");
        groups.pass(44_000);
        assertThat(groups.state()).isEqualTo("Stable");
        groups.pass(2_000);
        assertThat(groups.state()).isEqualTo("Empty");
        groups.pass(Duration.ofDays(30).toMillis());
        assertThat(groups.state()).isEqualTo("Empty");
    }

    @Test
    void aNewCoordinatorKnowsTheMembersAfterCompaction() {
        share.join("gone", "jobs");
        var joined = share.send(heartbeat("a", 0, "jobs", "mail").setRackId("r1"));
        share.leave("gone");
        int epoch = share.send(heartbeat("a", joined.memberEpoch())).memberEpoch();
        var before = describe();
        groups.compact();
        groups.failOver();

        assertThat(describe()).isEqualTo(before);
        assertThat(before.assignorName()).isEqualTo("simple");
        assertThat(before.members()).singleElement().satisfies(member -> {
            assertThat(member.rackId()).isEqualTo("r1");
            assertThat(member.assignment().topicPartitions())
                    .extracting(topic -> topic.topicName())
                    .containsExactlyInAnyOrder("jobs", "mail");
        });
        assertThat(error(heartbeat("a", epoch))).isEqualTo(Errors.NONE);
    }

    @Test
    void aJoinWhoseWriteFailsLeavesTheNameFree() {
        groups.hold();
        groups.ask(ShareHeartbeats.request(heartbeat("a", 0, "jobs")));
        groups.failHeld(Errors.NOT_COORDINATOR);

        assertThat(groups.view()).isNull();
        assertThat(joinAsConsumer(0)).isEqualTo(Errors.NONE);
    }

    @Test
    void requestsOfConsumerGroupsChangeNothingInAShareGroup() {
        share.join("a", "jobs");
        share.leave("a");
        int records = groups.log().size();
        groups.version(9);

        assertThat(groups.join("").error()).isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(groups.heartbeat("a", 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(List.of(
                        joinAsConsumer(0),
                        joinAsConsumer(-1),
                        groups.commit("", -1, 5).error(),
                        groups.commitIn(7, 5).error(),
                        groups.ask(new GroupRequest.DeleteOffsets(new OffsetDeleteRequestData().setGroupId(GROUP)))
                                .error(),
                        Errors.forCode(groups.ask(new GroupRequest.Describe(GROUP))
                                .answer(DescribeGroupsResponseData.DescribedGroup.class)
                                .errorCode()),
                        Errors.forCode(groups.ask(new GroupRequest.DescribeConsumer(GROUP))
                                .answer(ConsumerGroupDescribeResponseData.DescribedGroup.class)
                                .errorCode())))
                .containsOnly(Errors.GROUP_ID_NOT_FOUND);
        assertThat(groups.committed()).isEqualTo(-1);
        assertThat(groups.log()).hasSize(records);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "classic", "offsets", "transaction"})
    void requestsOfShareGroupsChangeNothingInAnotherKind(String kind) {
        groups.version(9);
        switch (kind) {
            case "consumer" -> joinAsConsumer(0);
            case "classic" -> groups.stableGroup(1);
            case "offsets" -> groups.commit("", -1, 5);
            default -> groups.commitIn(7, 5);
        }
        int records = groups.log().size();

        assertThat(List.of(
                        error(heartbeat("c", 0, "jobs")),
                        error(heartbeat("c", -1)),
                        Errors.forCode(describe().errorCode()),
                        share.reset("jobs", 0, 5).error(),
                        share.deleteOffsets("jobs").error(),
                        share.openError(JOBS_0)))
                .containsOnly(Errors.GROUP_ID_NOT_FOUND);
        assertThat(groups.log()).hasSize(records);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedGroupLeavesItsNameToTheOtherKind(boolean compacted) {
        share.reset("jobs", 0, 5);
        share.deleteGroup();
        assertThat(joinAsConsumer(0)).isEqualTo(Errors.NONE);
        joinAsConsumer(-1);
        share.deleteGroup();
        share.join("a", "mail");
        if (compacted) {
            groups.compact();
        }
        groups.failOver();

        assertThat(describe().members()).extracting(member -> member.memberId()).containsExactly("a");
        assertThat(share.stored()).isEmpty();
    }

    /** Kafka's assignor is written for Kafka's coordinator, so this checks what ours gives it. */
    @Test
    void whateverHappensEachPartitionHasAMemberAndEachMemberOnlyPartitionsOfItsTopics() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            ShareGroupFixture run = new ShareGroupFixture();
            Map<String, List<String>> subscribed = new TreeMap<>();
            Map<String, Integer> epochs = new HashMap<>();
            SomeTopics topics = TOPICS;
            for (int step = 0; step < 60; step++) {
                String member = "m" + random.nextInt(7);
                String topic = random.nextBoolean() ? "jobs" : "mail";
                int action = random.nextInt(8);
                if (action < 4) {
                    subscribed.put(member, action < 2 ? List.of("jobs", "mail") : List.of(topic));
                } else if (action == 4 && subscribed.remove(member) != null) {
                    run.leave(member);
                    epochs.remove(member);
                } else if (action == 5) {
                    topics = topics.with(
                            topic,
                            1
                                    + (topics.named(topic) == null
                                            ? 0
                                            : topics.named(topic).partitions()));
                } else if (action == 6 && random.nextBoolean()) {
                    topics = topics.without(topic);
                } else if (action == 7) {
                    run.groups.compact();
                    run.groups.failOver();
                    run.groups.pass(ConsumerGroup.METADATA_TRUSTED_AFTER_MS);
                }
                run.groups.topics = topics;
                settle(run, subscribed, epochs);
                assertCovered(settle(run, subscribed, epochs), subscribed, topics, "seed " + seed + " step " + step);
            }
        }
    }

    /** Lets each member send a heartbeat, and returns their partitions. */
    private static Map<String, Set<TopicIdPartition>> settle(
            ShareGroupFixture run, Map<String, List<String>> subscribed, Map<String, Integer> epochs) {
        Map<String, Set<TopicIdPartition>> all = new HashMap<>();
        subscribed.forEach((member, names) -> {
            var answer = run.send(heartbeat(member, epochs.getOrDefault(member, 0), names.toArray(String[]::new)));
            assertThat(answer.errorCode()).isZero();
            epochs.put(member, answer.memberEpoch());
            all.put(member, assigned(answer));
        });
        return all;
    }

    private static void assertCovered(
            Map<String, Set<TopicIdPartition>> assigned,
            Map<String, List<String>> subscribed,
            Topics topics,
            String when) {
        Set<TopicIdPartition> wanted = new HashSet<>();
        subscribed.forEach((member, names) -> {
            Set<TopicIdPartition> possible = names.stream()
                    .map(topics::named)
                    .filter(Objects::nonNull)
                    .flatMap(topic -> IntStream.range(0, topic.partitions())
                            .mapToObj(number -> new TopicIdPartition(topic.id(), number)))
                    .collect(Collectors.toSet());
            wanted.addAll(possible);
            assertThat(assigned.get(member))
                    .as("%s: %s of %s", when, member, assigned)
                    .isSubsetOf(possible);
            assertThat(assigned.get(member).isEmpty())
                    .as("%s: %s is idle in %s", when, member, assigned)
                    .isEqualTo(possible.isEmpty());
        });
        assertThat(assigned.values().stream().flatMap(Set::stream).collect(Collectors.toSet()))
                .as(when)
                .isEqualTo(wanted);
    }
}
