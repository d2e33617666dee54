package barnabas.management.schemas;

import barnabas.broker.schema.RegistryApi;
import barnabas.format.SchemaSource;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaId;
import barnabas.schema.SchemaLimits;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaRequest.GetSchema;
import barnabas.schema.SchemaRequest.GetSchemaByGuid;
import barnabas.schema.SchemaRequest.GetVersion;
import barnabas.schema.SchemaRequest.ListWithEqualSchema;
import barnabas.schema.SchemaResponse;
import barnabas.schema.SchemaResponse.FoundSchema;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.SchemaResponse.VersionPage;
import barnabas.schema.VersionKey;
import barnabas.schema.Visibility;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.acl.AclOperation;

/** The schemas that the user of a request may read (rule R19), for the records that this user reads or writes. Each method blocks. */
record VisibleSchemas(RegistryApi registry, SubjectAcls acls) implements SchemaSource {
    /** A page of messages waits for an election of the coordinator, but then it appears without their schemas. */
    private static final Duration PATIENCE = Duration.ofMillis(1500);

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    @Override
    public Schema byId(SchemaId id) {
        FoundSchema found = read(
                id instanceof SchemaId.Numeric numeric
                        ? new GetSchema(numeric.id())
                        : new GetSchemaByGuid(((SchemaId.Guid) id).guid()),
                FoundSchema.class);
        if (!acls.areUnlimited() && !hasVisibleSubject(found.id())) {
            throw acls.refusalOfSchema(found.id());
        }
        return found.schema();
    }

    private boolean hasVisibleSubject(int id) {
        VersionKey after = VersionKey.START;
        while (true) {
            VersionPage page = read(new ListWithEqualSchema(id, after), VersionPage.class);
            if (page.versions().stream().anyMatch(version -> acls.maySee(version.subject()))) {
                return true;
            } else if (!page.hasMore()) {
                return false;
            }
            after = page.versions().getLast().key();
        }
    }

    @Override
    public Schema byReference(SchemaReference reference) {
        if (!acls.maySee(reference.subject())) {
            throw SchemaError.NOT_PERMITTED.because("It refers to the subject '" + reference.subject()
                    + "', for whose topic the user lacks an ACL for DESCRIBE.");
        }
        return read(new GetVersion(reference.target(), Visibility.ALL), FoundVersion.class)
                .schema();
    }

    @Override
    public Latest latestOf(String subject) {
        SchemaLimits.requireValidSubject(subject);
        acls.require(AclOperation.DESCRIBE, subject);
        FoundVersion found =
                read(new GetVersion(new VersionKey(subject, VersionKey.LATEST), Visibility.LIVE), FoundVersion.class);
        return new Latest(found.version().id(), found.schema());
    }

    private <R extends SchemaResponse> R read(SchemaRequest request, Class<R> response) {
        try {
            return response.cast(registry.ask(request, PATIENCE, () -> {})
                    .toCompletableFuture()
                    .get(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof SchemaRefusal refusal
                    ? refusal
                    : new CompletionException(failure.getCause());
        } catch (TimeoutException late) {
            throw SchemaError.UNAVAILABLE.because("The registry's coordinator does not answer. Try again.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw SchemaError.UNAVAILABLE.because("The broker is stopping.");
        }
    }
}
