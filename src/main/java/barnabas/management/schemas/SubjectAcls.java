package barnabas.management.schemas;

import akka.http.javadsl.model.HttpRequest;
import barnabas.access.Permissions;
import barnabas.management.http.Visitor;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** What the user of a request may do with subjects. A subject has the ACLs of its topic (rule R19). */
record SubjectAcls(HttpRequest request) {
    private static final Pattern OF_TOPIC = Pattern.compile("(?<=.)-(key|value)$");

    static String topicOf(String subject) {
        return OF_TOPIC.matcher(subject).replaceFirst("");
    }

    /** Throws a {@link barnabas.management.http.Refusal} if the user lacks the permission, and reports that. */
    void require(AclOperation operation, String subject) {
        Visitor.require(request, operation, ResourceType.TOPIC, topicOf(subject));
    }

    /** For the global settings, all modes and imports. */
    void requireAlterConfigsOnCluster() {
        Visitor.require(request, AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, Permissions.CLUSTER);
    }

    /**
     * For a permission of which only the coordinator can say whether a request needs it. The request has told it whether the
     * user {@link #may}. This reports the lack as for any other request, also if ACLs are only observed.
     *
     * @param wasNeeded whether a response shows that the permission was used
     */
    <R> CompletionStage<R> requireAfterwards(
            AclOperation operation, String subject, CompletionStage<R> answer, Predicate<R> wasNeeded) {
        return answer.handle((response, failure) -> {
                    boolean wasRefused = failure != null
                            && failure.getCause() instanceof SchemaRefusal refusal
                            && refusal.error() == SchemaError.NOT_PERMITTED;
                    if (wasRefused || (response != null && wasNeeded.test(response) && may(operation, subject))) {
                        require(operation, subject);
                    }
                    return answer;
                })
                .thenCompose(same -> same);
    }

    /** Reports nothing. */
    boolean may(AclOperation operation, String subject) {
        return Visitor.of(request).permissions().mayKnowOf(operation, ResourceType.TOPIC, topicOf(subject));
    }

    boolean maySee(String subject) {
        return may(AclOperation.DESCRIBE, subject);
    }

    /** Names no subject, because the user may not know of any that has the schema. */
    SchemaRefusal refusalOfSchema(int id) {
        return SchemaError.NOT_PERMITTED.because(
                Visitor.of(request).permissions().client().principal().getName()
                        + " needs an ACL for DESCRIBE on the topic of a subject that has the schema " + id + ".");
    }

    boolean areUnlimited() {
        return Visitor.of(request).permissions().areUnlimited();
    }

    /** The user has to be able to read what a schema refers to, or the answers to checks would give that away. */
    void requireToSend(String subject, Schema schema) {
        require(AclOperation.DESCRIBE, subject);
        schema.references().forEach(reference -> require(AclOperation.DESCRIBE, reference.subject()));
    }
}
