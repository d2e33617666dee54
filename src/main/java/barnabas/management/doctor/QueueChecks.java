package barnabas.management.doctor;

import barnabas.events.Printable;
import java.util.List;

/** The checks of {@code barnabas doctor} for share groups. A cluster without them gets no line. */
record QueueChecks(ApiReader api, DoctorReport findings) {
    /** Each takes a request. */
    private static final int GROUPS_MAX = 200;

    /** @param groups the names of all share groups, sorted */
    void run(List<String> groups) throws InterruptedException {
        String step = "queues";
        try {
            if (!groups.isEmpty()) {
                checkGroups(groups);
                step = "records that queues have lost";
                QueueLosses.find(
                        api, null, (group, loss) -> findings.addProblem(name(group), loss.found(), loss.advice()));
            }
        } catch (ApiReader.RequestFailed unavailable) {
            findings.addUnchecked(step, unavailable.sentence());
        }
    }

    private void checkGroups(List<String> groups) throws InterruptedException {
        int healthy = 0;
        for (String group : groups.subList(0, Math.min(groups.size(), GROUPS_MAX))) {
            QueueState queue = QueueState.read(api, group);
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
