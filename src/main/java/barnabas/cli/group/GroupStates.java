package barnabas.cli.group;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupState;

/**
 * Which groups exist, and which of them have members. A {@code --dry-run} needs this to announce the refusals of the
 * brokers, because the requests that change groups cannot be validated only.
 */
final class GroupStates {
    private final Map<String, GroupState> states = new HashMap<>();
    private final Collection<Throwable> errors;

    /** @param errors of the brokers whose groups are not among {@code found} */
    GroupStates(Collection<GroupListing> found, Collection<Throwable> errors) {
        found.forEach(group -> states.put(group.groupId(), group.groupState().orElse(GroupState.UNKNOWN)));
        this.errors = errors;
    }

    static GroupStates read(Admin admin) throws ExecutionException, InterruptedException {
        ListGroupsResult groups = admin.listGroups();
        return new GroupStates(groups.valid().get(), groups.errors().get());
    }

    /** @throws ExecutionException if a broker that may coordinate the group has not listed its groups */
    boolean exists(String group) throws ExecutionException {
        if (!states.containsKey(group) && !errors.isEmpty()) {
            throw new ExecutionException(errors.iterator().next());
        }
        return states.containsKey(group);
    }

    /** @throws ExecutionException as {@link #exists} does */
    boolean hasMembers(String group) throws ExecutionException {
        return exists(group) && states.get(group) != GroupState.EMPTY && states.get(group) != GroupState.DEAD;
    }
}
