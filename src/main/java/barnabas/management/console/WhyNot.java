package barnabas.management.console;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import barnabas.management.http.Visitor;
import barnabas.metadata.MirroredTopic;
import barnabas.model.InternalTopicNames;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Why a visitor may not make a change, so that a page can say it in place of the form. Each method returns null if
 * nothing is against it. This protects nothing: the access filter and the routes decide. Public for the templates.
 */
public record WhyNot(boolean writable, Visitor visitor) {

    /** The ACL depends on the name, which is not known yet. */
    public @Nullable String createTopic() {
        return writable ? null : Visitor.CHANGES_DISABLED;
    }

    public @Nullable String configureTopic(String topic) {
        return refusal(ALTER_CONFIGS, TOPIC, topic);
    }

    public @Nullable String addPartitions(String topic) {
        return InternalTopicNames.isInternal(topic) ? internal(topic) : refusal(ALTER, TOPIC, topic);
    }

    public @Nullable String deleteTopic(String topic) {
        return InternalTopicNames.isInternal(topic) ? internal(topic) : refusal(DELETE, TOPIC, topic);
    }

    public @Nullable String emptyTopic(String topic) {
        return deleteTopic(topic);
    }

    /** The ACL depends on the topic, which is not known yet. */
    public @Nullable String sendAgain() {
        return createTopic();
    }

    public @Nullable String produce(String topic) {
        return InternalTopicNames.isInternal(topic) ? internal(topic) : refusal(WRITE, TOPIC, topic);
    }

    /** For the forms that would change a topic's records or partitions (rule Y9). */
    public @Nullable String changeCopy(String topic, @Nullable String mirror) {
        return mirror == null ? null : MirroredTopic.readOnly(topic, mirror);
    }

    public @Nullable String configureGroup(String group) {
        return refusal(ALTER_CONFIGS, GROUP, group);
    }

    public @Nullable String moveGroup(String group) {
        return refusal(READ, GROUP, group);
    }

    public @Nullable String deleteGroup(String group) {
        return refusal(DELETE, GROUP, group);
    }

    public @Nullable String abort(String transactionalId) {
        return refusal(WRITE, TRANSACTIONAL_ID, transactionalId);
    }

    private static String internal(String topic) {
        return "The brokers keep their own state in " + topic + ", so the console does not offer this.";
    }

    private @Nullable String refusal(AclOperation operation, ResourceType type, String name) {
        return writable ? visitor.refusal(operation, type, name) : Visitor.CHANGES_DISABLED;
    }
}
