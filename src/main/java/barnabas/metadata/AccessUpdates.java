package barnabas.metadata;

import barnabas.access.Acl;
import barnabas.access.AclHosts;
import barnabas.access.Credentials;
import barnabas.access.Permissions;
import barnabas.metadata.MetadataRecord.AclCreated;
import barnabas.metadata.MetadataRecord.AclDeleted;
import barnabas.metadata.MetadataRecord.DecoySecretChosen;
import barnabas.metadata.MetadataRecord.QuotasChanged;
import barnabas.metadata.MetadataRecord.UserCredentialDeleted;
import barnabas.metadata.MetadataRecord.UserCredentialSet;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import barnabas.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Decides on changes of users, ACLs and quotas, each independently of the others. The errors are Kafka's. */
public final class AccessUpdates {
    /** Older brokers cannot read metadata with users, ACLs and quotas. */
    public static final int LEVEL = 2;

    private final Supplier<Secret> secrets;
    private final List<MetadataRecord> records = new ArrayList<>();
    private MetadataImage image;

    /** @param secrets creates a secret that nobody can guess */
    public AccessUpdates(MetadataImage image, Supplier<Secret> secrets) {
        this.image = image;
        this.secrets = secrets;
    }

    /** Must be called only once. The outcomes are in the order of {@code changes}. */
    public Decision<List<Outcome>> decide(List<AccessChange> changes) {
        List<Outcome> outcomes = new ArrayList<>(changes.size());
        for (AccessChange change : changes) {
            outcomes.add(image.featureLevel() < LEVEL ? featureLevelTooLow() : change(change));
        }
        return new Decision<>(records, outcomes);
    }

    /** The refusal until the cluster has reached {@link #LEVEL}. */
    public static Outcome featureLevelTooLow() {
        return Outcome.refused(
                Errors.UNSUPPORTED_VERSION,
                "Users, ACLs and quotas need feature level " + LEVEL
                        + ". When all brokers have this version, run: barnabas cluster" + " finalize");
    }

    private Outcome change(AccessChange change) {
        if (change instanceof AccessChange.SetCredential set) {
            return set(set);
        }
        if (change instanceof AccessChange.DeleteCredential delete) {
            return delete(delete);
        }
        if (change instanceof AccessChange.CreateAcl create) {
            Outcome valid = validate(create.acl());
            valid = valid.succeeded() ? validateHost(create.acl()) : valid;
            if (valid.succeeded() && !image.acls().all().contains(create.acl())) {
                record(new AclCreated(create.acl()));
            }
            return valid;
        }
        if (change instanceof AccessChange.DeleteAcl delete) {
            if (image.acls().all().contains(delete.acl())) {
                record(new AclDeleted(delete.acl()));
            }
            return Outcome.DONE;
        }
        if (change instanceof AccessChange.SetQuotas set) {
            Outcome valid = QuotaRules.validate(set);
            if (valid.succeeded() && image.quotas().with(set.entity(), set.limits()) != image.quotas()) {
                record(new QuotasChanged(set.entity(), set.limits()));
            }
            return valid;
        }
        throw new IllegalArgumentException("unknown change=" + change);
    }

    private void record(MetadataRecord record) {
        records.add(record);
        image = image.replay(record);
    }

    private Outcome set(AccessChange.SetCredential set) {
        if (set.user().isEmpty()) {
            return Outcome.refused(Errors.UNACCEPTABLE_CREDENTIAL, "The name of the user is empty.");
        }
        if (ScramMechanism.forMechanismName(set.mechanism()) == null) {
            return Outcome.refused(
                    Errors.UNSUPPORTED_SASL_MECHANISM, "The mechanism is neither SCRAM-SHA-256 nor SCRAM-SHA-512.");
        }
        try {
            Credentials.read(set.credential());
        } catch (IllegalArgumentException invalid) {
            return Outcome.refused(Errors.UNACCEPTABLE_CREDENTIAL, "The credential " + invalid.getMessage());
        }
        if (image.users().decoySecret() == null) {
            record(new DecoySecretChosen(secrets.get()));
        }
        record(new UserCredentialSet(set.user(), set.mechanism(), set.credential()));
        return Outcome.DONE;
    }

    private Outcome delete(AccessChange.DeleteCredential delete) {
        ScramMechanism mechanism = ScramMechanism.forMechanismName(delete.mechanism());
        if (mechanism == null) {
            return Outcome.refused(
                    Errors.UNSUPPORTED_SASL_MECHANISM, "The mechanism is neither SCRAM-SHA-256 nor SCRAM-SHA-512.");
        }
        if (!image.users().credentials(delete.user()).containsKey(mechanism)) {
            return Outcome.refused(Errors.RESOURCE_NOT_FOUND, "The user has no password for this mechanism.");
        }
        record(new UserCredentialDeleted(delete.user(), delete.mechanism()));
        return Outcome.DONE;
    }

    private static Outcome validate(Acl acl) {
        if (acl.type() == ResourceType.UNKNOWN || acl.type() == ResourceType.ANY) {
            return invalid("An ACL cannot have the resource type " + acl.type() + ".");
        }
        if (acl.pattern() != PatternType.LITERAL && acl.pattern() != PatternType.PREFIXED) {
            return invalid("An ACL cannot have the pattern type " + acl.pattern() + ".");
        }
        if (acl.operation() == AclOperation.UNKNOWN || acl.operation() == AclOperation.ANY) {
            return invalid("An ACL cannot have the operation " + acl.operation() + ".");
        }
        if (acl.permission() == AclPermissionType.UNKNOWN || acl.permission() == AclPermissionType.ANY) {
            return invalid("An ACL cannot have the permission " + acl.permission() + ".");
        }
        if (acl.name().isEmpty()) {
            return invalid("The name of the resource is empty.");
        }
        if (acl.type() == ResourceType.CLUSTER && !acl.name().equals(Permissions.CLUSTER)) {
            return invalid("In an ACL, the cluster is called " + Permissions.CLUSTER + ".");
        }
        return acl.principal().indexOf(':') > 0
                ? Outcome.DONE
                : invalid("The principal '" + acl.principal() + "' lacks its type: write User:NAME.");
    }

    /** Kafka stores the name of a host, which never matches. That is harmless only in an ALLOW. */
    private Outcome validateHost(Acl acl) {
        boolean isRange = AclHosts.isRange(acl.host());
        String fault = AclHosts.whyNeverMatches(acl.host());
        if (fault != null && (isRange || acl.permission() == AclPermissionType.DENY)) {
            return invalid(fault);
        }
        return isRange
                ? FeatureLevelChange.require(image, FeatureLevel.HOST_RANGES, "A range of addresses")
                : Outcome.DONE;
    }

    private static Outcome invalid(String message) {
        return Outcome.refused(Errors.INVALID_REQUEST, message);
    }
}
