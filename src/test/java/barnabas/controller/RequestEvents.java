package barnabas.controller;

import barnabas.events.Event;
import barnabas.model.Outcome;
import org.apache.kafka.common.protocol.Errors;

/** Makes the package's events available to tests in other packages. */
public final class RequestEvents {
    private RequestEvents() {}

    /** The event of a refused {@link ControllerRequest}. */
    public static Event refused(Object request) {
        ControllerAnswer answer = new ControllerAnswer.Refused(Outcome.refused(Errors.POLICY_VIOLATION, "text"));
        return MetadataEvents.refusalEvents((ControllerRequest) request, answer, 0)
                .get(0);
    }
}
