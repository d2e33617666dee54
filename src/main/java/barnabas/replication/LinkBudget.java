package barnabas.replication;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all links together may use in one direction (rule A8). A link may have as much as is still free, up
 * to a limit of its own. So slow links leave room for the others, and equally busy links get equal parts. Thread-safe.
 */
final class LinkBudget {

    private final long totalMax;
    private final long linkMax;
    private final AtomicLong total = new AtomicLong();

    LinkBudget(long totalMax, long linkMax) {
        this.totalMax = totalMax;
        this.linkMax = linkMax;
    }

    long linkMax() {
        return linkMax;
    }

    long freeBytes() {
        return Math.max(0, totalMax - total.get());
    }

    Account newAccount() {
        return new Account();
    }

    /** What one link uses of the budget. */
    final class Account {

        private final AtomicLong used = new AtomicLong();

        long usedBytes() {
            return used.get();
        }

        /** How much the link may have at present. It has more if other links have taken memory since. */
        long limit() {
            return Math.min(linkMax, freeBytes());
        }

        /** Counts bytes regardless of the limit. Negative ones are given back. */
        void add(long bytes) {
            if (bytes != 0) {
                used.addAndGet(bytes);
                total.addAndGet(bytes);
            }
        }

        /** Counts as many of these bytes as the limit allows, and returns their number. */
        long takeUpTo(long bytes) {
            long own = used.get();
            // Each byte that the link takes is also one less that is free.
            long taken = Math.max(0, Math.min(bytes, Math.min(linkMax - own, (freeBytes() - own) / 2)));
            add(taken);
            return taken;
        }
    }
}
