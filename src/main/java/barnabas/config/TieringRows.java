package barnabas.config;

import static org.apache.kafka.common.config.TopicConfig.*;
import static org.apache.kafka.common.config.TopicConfig.LOCAL_LOG_RETENTION_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_COPY_DISABLE_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE_CONFIG;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The settings of tiered storage. */
public final class TieringRows {
    private static final Section ROWS = new Section();

    public static final Setting<String> STORE = ROWS.text("tiering.store", "")
            .variable("BARNABAS_TIERING_STORE")
            .doc("The store for tiered topics: a directory that all brokers see, or `s3://BUCKET/PREFIX`.");

    public static final Setting<String> S3_ENDPOINT = ROWS.text("tiering.s3.endpoint", "")
            .variable("BARNABAS_TIERING_S3_ENDPOINT")
            .doc("The URL of the bucket's server. Empty: Amazon S3.");

    public static final Setting<String> S3_REGION = ROWS.text("tiering.s3.region", "us-east-1")
            .variable("BARNABAS_TIERING_S3_REGION")
            .limits(name -> name.matches("[A-Za-z0-9][A-Za-z0-9-]*")
                    ? null
                    : "'" + name + "' is not a region such as eu-west-1")
            .doc("The bucket's region.");

    public static final Setting<Boolean> S3_PATH_STYLE = ROWS.bool("tiering.s3.path-style", true)
            .doc("With an endpoint, whether requests name the bucket in their path, and not in their host.");

    public static final Setting<String> S3_CA = ROWS.text("tiering.s3.ca", "")
            .doc("A file with the CAs that sign the endpoint's certificate. Empty: those that Java trusts.");

    public static final Setting<String> S3_CREDENTIALS = ROWS.text("tiering.s3.credentials", "keys")
            .variable("BARNABAS_TIERING_S3_CREDENTIALS")
            .limits(Limits.oneOf("keys", "aws"))
            .doc("`keys`: the two below. `aws`: what the AWS SDK finds, such as the role of a pod or machine.");

    public static final Setting<String> S3_ACCESS_KEY = ROWS.text("tiering.s3.access-key", "")
            .variable("BARNABAS_TIERING_S3_ACCESS_KEY")
            .doc("The id of the access key.");

    public static final Setting<String> S3_SECRET_KEY = ROWS.text("tiering.s3.secret-key", "")
            .variable("BARNABAS_TIERING_S3_SECRET_KEY")
            .doc("The secret of the access key.");

    public static final Setting<String> S3_SESSION_TOKEN = ROWS.text("tiering.s3.session-token", "")
            .variable("BARNABAS_TIERING_S3_SESSION_TOKEN")
            .doc("The token of a temporary access key. It is not renewed, so it suits `barnabas remote`.");

    public static final Setting<String> S3_PROXY = ROWS.text("tiering.s3.proxy", "")
            .variable("BARNABAS_TIERING_S3_PROXY")
            .doc("The URL of an HTTP proxy for the bucket. `HTTPS_PROXY` is not used.");

    public static final Setting<String> S3_ENCRYPTION = ROWS.text("tiering.s3.encryption", "default")
            .variable("BARNABAS_TIERING_S3_ENCRYPTION")
            .limits(Limits.oneOf("default", "sse-s3", "sse-kms", "dsse-kms"))
            .doc(
                    "The encryption that each upload asks for: `sse-s3`, `sse-kms`, `dsse-kms`, or the bucket's `default`.");

    public static final Setting<String> S3_KMS_KEY = ROWS.text("tiering.s3.kms-key", "")
            .variable("BARNABAS_TIERING_S3_KMS_KEY")
            .doc("The id or ARN of the key for `sse-kms` and `dsse-kms`. Empty: the one that Amazon manages.");

    public static final Setting<Duration> KEEP_DELETED = ROWS.time("tiering.keep-deleted", Duration.ofDays(1))
            .doc("How long a deleted topic stays in the store, and can be restored.");

    public static final Setting<Long> CACHE_BYTES = ROWS.bytes("tiering.cache-bytes", 0)
            .limits(Limits.bytes(0))
            .doc("Memory for what consumers read from the store. 0: an eighth of the heap, and at least 16 MiB.");

    // The configuration file does not have the settings below.

    public static final Setting<Boolean> HAS_STORE = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .toolsName("remote.log.storage.system.enable")
            .doc("Whether the broker's configuration file has a tiering.store.");

    public static final Setting<Boolean> ENABLED = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic(REMOTE_LOG_STORAGE_ENABLE_CONFIG)
            .doc("Whether closed segments are copied into the brokers' store.");

    public static final Setting<Boolean> COPY_DISABLED = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic(REMOTE_LOG_COPY_DISABLE_CONFIG)
            .doc("Whether a tiered topic uploads no more. What is in the store stays readable.");

    public static final Setting<Boolean> DELETE_ON_DISABLE = ROWS.onlyKafka(ValueType.BOOLEAN, false)
            .topic(REMOTE_LOG_DELETE_ON_DISABLE_CONFIG)
            .doc("Whether tiering may be switched off, which deletes the records that are only in the store.");

    /** As the value of a local retention: the same as the topic's retention. */
    public static final long AS_RETENTION = -2;

    public static final Setting<Long> LOCAL_RETENTION_MS = ROWS.onlyKafka(ValueType.LONG, AS_RETENTION)
            .kafkaLimits(Range.atLeast(AS_RETENTION))
            .toolsName("log.local.retention.ms")
            .topic(LOCAL_LOG_RETENTION_MS_CONFIG)
            .doc("In a tiered topic, the age from which segments are only in the store. -2: as retention.ms.");

    public static final Setting<Long> LOCAL_RETENTION_BYTES = ROWS.onlyKafka(ValueType.LONG, AS_RETENTION)
            .kafkaLimits(Range.atLeast(AS_RETENTION))
            .toolsName("log.local.retention.bytes")
            .topic(LOCAL_LOG_RETENTION_BYTES_CONFIG)
            .doc("In a tiered topic, how much of a partition the brokers keep. -2: as retention.bytes.");

    private TieringRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
