package barnabas.management.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The checks for which Kafka's protocol lacks the facts. Each method blocks. */
public record ManagementChecks(ApiReader api, DoctorReport findings) {
    /**
     * How often the clocks are read. The first response is the slowest, and the fastest one gives the most exact
     * result.
     */
    private static final int CLOCKS_ASKED = 3;

    /** Takes the names of all share groups, sorted. */
    public void checkQueues(List<String> groups) throws InterruptedException {
        new QueueChecks(api, findings).run(groups);
    }

    /** {@code ours} names the clock with which those of the brokers are compared, such as {@code this machine's}. */
    public void checkBrokers(String ours) throws InterruptedException {
        checkClocks(ours);
        checkSecurity();
        new MemberChecks(findings).run(api);
        new BalanceChecks(findings).run(api);
        new StoreChecks(findings).run(api);
        new MirrorChecks(findings).run(api);
    }

    /**
     * Finds out why a broker has not started. While it waits for others, its Kafka port is closed, but its management
     * port responds.
     */
    public void checkStartup() throws InterruptedException {
        try {
            findings.checkStartup(api.get("/api/cluster"));
        } catch (ApiReader.RequestFailed unreachable) {
            findings.addUnchecked("start", unreachable.sentence());
        }
    }

    private void checkClocks(String ours) throws InterruptedException {
        try {
            Clocks best = readClocks();
            for (int again = 1; again < CLOCKS_ASKED; again++) {
                best = best.orBetter(readClocks());
            }
            findings.checkClocks(best, ours);
        } catch (ApiReader.RequestFailed unreachable) {
            findings.addUnchecked("clocks", unreachable.sentence());
        }
    }

    private Clocks readClocks() throws InterruptedException {
        long askedMs = System.currentTimeMillis();
        JsonNode load = api.get("/api/load");
        return Clocks.of(load, askedMs, System.currentTimeMillis());
    }

    private void checkSecurity() throws InterruptedException {
        try {
            findings.checkSecurity(api.get("/api/security"));
        } catch (ApiReader.RequestFailed unreachable) {
            findings.addUnchecked("security", unreachable.sentence());
        }
    }
}
