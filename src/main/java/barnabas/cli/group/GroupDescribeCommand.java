package barnabas.cli.group;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas group describe}. */
@Command(
        name = "describe",
        description = "Show a group's state, its coordinator, its members and their partitions.",
        footer = {"", "Example:", "  barnabas group describe billing"})
final class GroupDescribeCommand extends KafkaCommand {
    /** A member in JSON. */
    record Member(String id, @Nullable String instanceId, String clientId, String host, List<String> partitions) {
        static Member of(MemberDescription member) {
            return new Member(
                    member.consumerId(),
                    member.groupInstanceId().orElse(null),
                    member.clientId(),
                    member.host(),
                    names(member.assignment().topicPartitions()));
        }

        static Member of(ShareMemberDescription member) {
            return new Member(
                    member.consumerId(),
                    null,
                    member.clientId(),
                    member.host(),
                    names(member.assignment().topicPartitions()));
        }

        private static List<String> names(Set<TopicPartition> partitions) {
            return partitions.stream()
                    .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                    .map(TopicPartition::toString)
                    .toList();
        }
    }

    /** A group in JSON. */
    record Group(String name, String type, String state, int coordinator, String assignor, List<Member> members) {
        static Group of(ConsumerGroupDescription group) {
            return new Group(
                    group.groupId(),
                    group.type().toString(),
                    group.groupState().toString(),
                    group.coordinator().id(),
                    group.partitionAssignor(),
                    group.members().stream()
                            .map(Member::of)
                            .sorted(Comparator.comparing(Member::id))
                            .toList());
        }

        static Group of(ShareGroupDescription group) {
            return new Group(
                    group.groupId(),
                    GroupType.SHARE.toString(),
                    group.groupState().toString(),
                    group.coordinator().id(),
                    "",
                    group.members().stream()
                            .map(Member::of)
                            .sorted(Comparator.comparing(Member::id))
                            .toList());
        }
    }

    @Parameters(paramLabel = "GROUP", description = "The name of the group")
    private String group = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    GroupDescribeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            ShareGroupDescription share = ShareGroups.describe(admin, group);
            Group found = share != null
                    ? Group.of(share)
                    : Group.of(admin.describeConsumerGroups(List.of(group))
                            .all()
                            .get()
                            .values()
                            .iterator()
                            .next());
            terminal.print(format.of(found, () -> text(found)));
            return 0;
        }
    }

    private static String text(Group group) {
        String head = "Group '" + group.name() + "' (" + group.type() + ") is " + group.state()
                + ", coordinated by broker " + group.coordinator()
                + (group.assignor().isEmpty() ? "" : ", assigned by " + Printable.of(group.assignor())) + ".\n";
        if (group.members().isEmpty()) {
            return head + "It has no members.\n";
        }
        var table = new Table("MEMBER", "CLIENT", "HOST", "PARTITIONS");
        for (Member member : group.members()) {
            table.row(
                    member.id(),
                    member.clientId(),
                    member.host(),
                    member.partitions().stream().collect(Collectors.joining(" ")));
        }
        return head + table;
    }
}
