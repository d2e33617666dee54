package barnabas.replication;

import java.util.HashMap;
import java.util.Map;

/** All kinds of requests on the replication links. Brokers of different versions must agree on the numbers. */
public enum RequestKind {
    /** Passes another request on to a broker to which the sender has no link. */
    FORWARD(-1),
    TRANSACTION_JOIN(1),
    TRANSACTION_END(2),
    TRANSACTION_FIND(3),
    SHARE_OPEN(4),
    SHARE_SAVE(5),
    SHARE_DROP(6),
    SHARE_STATUS(7),
    SHARE_REDELIVER(8),
    SHARE_GROUP_DELETED(9),
    USAGE(10),
    COPY_PROGRESS(11),
    SHARE_FAILED(12);

    static {
        requireDistinctNumbers(values());
    }

    private final byte number;

    RequestKind(int number) {
        this.number = (byte) number;
    }

    public byte number() {
        return number;
    }

    static void requireDistinctNumbers(RequestKind... kinds) {
        Map<Byte, RequestKind> byNumber = new HashMap<>();
        for (RequestKind kind : kinds) {
            RequestKind other = byNumber.put(kind.number, kind);
            if (other != null) {
                throw new IllegalStateException(other + " and " + kind + " have the same number=" + kind.number);
            }
        }
    }
}
