package barnabas.balance;

import barnabas.config.BalanceMode;

/** Makes a plan: the repairs first, and then the moves that even out the loads (rule W5). */
final class Planner {
    private Planner() {}

    /** @param mode which moves the plan may have, whatever mode the cluster is in */
    static Plan plan(Facts facts, BalanceMode mode) {
        boolean repairs = mode != BalanceMode.OFF;
        Loads loads = new Loads(facts);
        new Evacuation(loads, repairs).plan();
        Repairs repair = new Repairs(loads);
        repair.replicationFactors(repairs);
        if (repairs) {
            new PlacementRepair(loads).plan();
            new RackRepair(loads).plan();
            repair.fullDisks();
        }
        new PinnedLeaders(loads).plan();
        if (mode == BalanceMode.ON) {
            for (Measure measure : Measure.values()) {
                new EvenOut(loads, measure).plan();
            }
        }
        return loads.toPlan();
    }
}
