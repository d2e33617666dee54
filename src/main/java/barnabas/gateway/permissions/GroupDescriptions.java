package barnabas.gateway.permissions;

import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** The rules for describing groups, whose members may read topics that the client may not know of. */
final class GroupDescriptions {
    static final String HIDDEN_TOPICS = "The group reads a topic for which the client has no DESCRIBE permission.";

    private static final PartsGuard<DescribeGroupsRequestData, DescribeGroupsResponseData, String, DescribedGroup>
            CLASSIC = new PartsGuard<>(
                    DESCRIBE_GROUPS,
                    DescribeGroupsRequestData::groups,
                    DescribeGroupsResponseData::groups,
                    (response, refused) -> response.setGroups(PermissionTable.concat(response.groups(), refused)),
                    (request, group) ->
                            PermissionTable.authorizeGroup(request, DESCRIBE_GROUPS, AclOperation.DESCRIBE, group));

    private GroupDescriptions() {}

    static List<Guard<?, ?>> all() {
        return List.of(
                new Check<>(DESCRIBE_GROUPS, GroupDescriptions::classic),
                new Check<>(CONSUMER_GROUP_DESCRIBE, GroupDescriptions::consumer));
    }

    static Predicate<String> shownTo(Permissions may) {
        return topic -> may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    private static Admission<DescribeGroupsResponseData> classic(ApiRequest<DescribeGroupsRequestData> request) {
        Predicate<String> shown = shownTo(request.permissions());
        List<DescribedGroup> refused = CLASSIC.removeRefused(request);
        return new Admission.Amended<>(response -> {
            response.groups().stream()
                    .filter(group -> group.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE))
                    .forEach(group -> ClassicMembers.removeHiddenTopics(group.members(), shown));
            response.groups()
                    .forEach(group -> group.setAuthorizedOperations(TopicGuards.operations(
                            request.permissions(), group.authorizedOperations(), ResourceType.GROUP, group.groupId())));
            CLASSIC.add().accept(response, refused);
        });
    }

    /** As in Kafka, a client learns nothing of a group whose members are assigned a topic that it may not know. */
    private static Admission<ConsumerGroupDescribeResponseData> consumer(
            ApiRequest<ConsumerGroupDescribeRequestData> request) {
        Permissions may = request.permissions();
        List<ConsumerGroupDescribeResponseData.DescribedGroup> refused = new ArrayList<>();
        request.body().groupIds().removeIf(group -> {
            Errors error =
                    PermissionTable.authorizeGroup(request, CONSUMER_GROUP_DESCRIBE, AclOperation.DESCRIBE, group);
            if (error != Errors.NONE) {
                refused.add(new ConsumerGroupDescribeResponseData.DescribedGroup()
                        .setGroupId(group)
                        .setErrorCode(error.code()));
            }
            return error != Errors.NONE;
        });
        return new Admission.Amended<>(response -> {
            for (ConsumerGroupDescribeResponseData.DescribedGroup group : response.groups()) {
                boolean allowed = group.members().stream()
                        .flatMap(GroupDescriptions::assigned)
                        .distinct()
                        .allMatch(topic -> may.allow(
                                CONSUMER_GROUP_DESCRIBE.name, AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
                group.setAuthorizedOperations(
                        TopicGuards.operations(may, group.authorizedOperations(), ResourceType.GROUP, group.groupId()));
                if (!allowed) {
                    group.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                            .setErrorMessage(HIDDEN_TOPICS)
                            .setAuthorizedOperations(AuthorizedOperations.NOT_ASKED)
                            .setMembers(List.of());
                }
                for (Member member : group.members()) {
                    member.setSubscribedTopicNames(member.subscribedTopicNames().stream()
                            .filter(shownTo(may))
                            .toList());
                }
            }
            response.setGroups(PermissionTable.concat(response.groups(), refused));
        });
    }

    private static Stream<String> assigned(Member member) {
        return Stream.of(member.assignment(), member.targetAssignment())
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(ConsumerGroupDescribeResponseData.TopicPartitions::topicName);
    }
}
