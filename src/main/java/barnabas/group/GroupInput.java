package barnabas.group;

import barnabas.model.CoordinatorRequest;

/** A request to the coordinator of a group: from a client, or from the leader of a share partition. */
public sealed interface GroupInput extends CoordinatorRequest<Object> permits GroupRequest, ShareStateRequest {
    String group();
}
