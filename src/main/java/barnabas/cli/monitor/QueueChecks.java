package barnabas.cli.monitor;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.QueueState;
import barnabas.events.Printable;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupType;

/** The checks of {@code barnabas doctor} for share groups. A cluster without them gets no line. */
record QueueChecks(ManagementAddress management, DoctorReport findings) {
    /** Each takes a request. */
    private static final int GROUPS_MAX = 200;

    /** The list waits for all brokers, and the doctor has reported those that cannot be reached. */
    private static final int LIST_MAX_MS = 5000;

    void run(Admin admin) throws InterruptedException {
        String step = "queues";
        try {
            List<String> groups =
                    admin.listGroups(new ListGroupsOptions().timeoutMs(LIST_MAX_MS)).valid().get().stream()
                            .filter(group -> group.type().orElse(null) == GroupType.SHARE)
                            .map(GroupListing::groupId)
                            .sorted()
                            .toList();
            if (!groups.isEmpty()) {
                checkGroups(groups);
                step = "records that queues have lost";
                QueueLosses.find(
                        management,
                        null,
                        (group, loss) -> findings.addProblem(name(group), loss.found(), loss.advice()));
            }
        } catch (ExecutionException | CommandFailure unavailable) {
            findings.addUnchecked(step, ErrorMessages.sentence(unavailable));
        }
    }

    private void checkGroups(List<String> groups) throws InterruptedException {
        int healthy = 0;
        for (String group : groups.subList(0, Math.min(groups.size(), GROUPS_MAX))) {
            QueueState queue = QueueState.read(management, group);
            if (queue == null) {
                findings.addUnchecked(name(group), "the management port does not know this group");
                continue;
            }
            List<StuckQueue.Obstacle> obstacles = StuckQueue.summaries(queue);
            obstacles.forEach(obstacle -> findings.addProblem(name(group), obstacle.found(), obstacle.advice()));
            healthy += obstacles.isEmpty() ? 1 : 0;
        }
        if (healthy > 0) {
            findings.addOk("queues", "nothing holds up " + healthy + " of " + groups.size() + " share groups");
        }
        if (groups.size() > GROUPS_MAX) {
            findings.addUnchecked(
                    "queues", "the " + (groups.size() - GROUPS_MAX) + " share groups after the first " + GROUPS_MAX);
        }
    }

    private static String name(String group) {
        return "queue " + Printable.of(group);
    }
}
