package barnabas.group;

/**
 * A record about the members of a share group. It says the same as that of a consumer group, under a key of another
 * type (rule Q5).
 */
public record ShareMembership(ConsumerGroupRecord record) implements GroupRecord {
    @Override
    public String group() {
        return record.group();
    }
}
