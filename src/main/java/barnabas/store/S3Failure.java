package barnabas.store;

import barnabas.store.StoreException.Kind;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Why a request to a bucket has failed, in the words of the broker's settings (rule U22). */
record S3Failure(String reason, Kind kind) {
    /** Amazon requires this end of their names. */
    private static final String OF_DIRECTORY_BUCKET = "--x-s3";

    private static final List<String> PROXY_VARIABLES =
            List.of("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy");

    private static final int MESSAGE_CHARACTERS_MAX = 400;
    private static final String CHECK_ENDPOINT = "check tiering.s3.endpoint";

    /** @param permission what the bucket's policy must allow for this request */
    static S3Failure of(RuntimeException failure, StoreLocation.Bucket bucket, String permission) {
        S3Failure found = failure instanceof S3Exception response && response.awsErrorDetails() != null
                ? ofResponse(response, bucket, permission)
                : withoutResponse(failure, bucket, System.getenv());
        return bucket.name().endsWith(OF_DIRECTORY_BUCKET)
                ? new S3Failure(
                        "directory buckets (S3 Express One Zone) are not supported, and " + found.reason(),
                        found.kind())
                : found;
    }

    private static S3Failure ofResponse(S3Exception response, StoreLocation.Bucket bucket, String permission) {
        AwsErrorDetails error = response.awsErrorDetails();
        int status = response.statusCode();
        String code = Objects.toString(error.errorCode(), "");
        String answer = shortened(
                (status + " " + code).strip() + (error.errorMessage() == null ? "" : ", " + error.errorMessage()));
        if (status >= 500 || status == 429 || code.equals("RequestTimeout") || code.equals("BadDigest")) {
            return new S3Failure(
                    server(bucket) + " is busy or has failed (" + answer + ")",
                    status == 503 || status == 429 ? Kind.THROTTLED : Kind.TRANSIENT);
        }
        String region = error.sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .orElse(bucket.region());
        String advice = switch (code) {
            case "InvalidAccessKeyId" -> "the server does not know tiering.s3.access-key";
            case "SignatureDoesNotMatch" -> "tiering.s3.secret-key does not belong to the access key";
            case "AccessDenied" ->
                "the credentials lack the permission " + permission
                        + (permission.equals("s3:PutObject") ? ", or a policy demands tiering.s3.encryption" : "");
            case "ExpiredToken", "InvalidToken" -> "tiering.s3.session-token has expired or is wrong";
            case "NoSuchBucket" -> "there is no bucket '" + bucket.name() + "': create it, or correct tiering.store";
            case "PermanentRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" ->
                "tiering.s3.region is " + bucket.region() + ", and the bucket is in "
                        + (region.equals(bucket.region()) ? "another region" : shortened(region));
            case "RequestTimeTooSkewed" -> "the clocks of this machine and the server differ";
            case "" -> server(bucket) + " does not answer as S3 does: " + CHECK_ENDPOINT;
            default -> server(bucket) + " refuses the request";
        };
        return new S3Failure(advice + " (" + answer + ")", Kind.REFUSED);
    }

    static S3Failure withoutResponse(
            RuntimeException failure, StoreLocation.Bucket bucket, Map<String, String> environment) {
        String check = (bucket.endpoint() == null ? "check tiering.s3.region" : CHECK_ENDPOINT)
                + adviseOnProxy(bucket, environment);
        // The SDK says this if it lacks the jars for SSO.
        if (String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("'sso")) {
            return new S3Failure(
                    "profiles with SSO are not supported: use a role, or keys with tiering.s3.session-token",
                    Kind.REFUSED);
        }
        // The only other service is the one for roles. The SDK has no type for a chain that finds nothing.
        if (failure instanceof AwsServiceException
                || String.valueOf(failure.getMessage()).contains("load credentials")) {
            return new S3Failure(
                    "tiering.s3.credentials is aws, and the SDK gets none (" + failure.getMessage() + ")",
                    Kind.REFUSED);
        }
        Throwable root = failure;
        while (root.getCause() != null && !(root instanceof CertificateException)) {
            root = root.getCause();
        }
        String detail = " (" + shortened(Objects.toString(root.getMessage(), root.toString())) + ")";
        if (root instanceof WatchedRequest.StalledException) {
            return new S3Failure(server(bucket) + " does not answer in time", Kind.TRANSIENT);
        }
        if (root instanceof CertificateException) {
            return new S3Failure(
                    "the certificate of " + server(bucket) + " is not trusted: check tiering.s3.ca" + detail,
                    Kind.REFUSED);
        }

        return new S3Failure(
                "there is no valid response from " + server(bucket) + ": " + check + detail, Kind.TRANSIENT);
    }

    private static String adviseOnProxy(StoreLocation.Bucket bucket, Map<String, String> environment) {
        if (bucket.proxy() != null) {
            return " and tiering.s3.proxy";
        }
        return PROXY_VARIABLES.stream()
                .filter(environment::containsKey)
                .findFirst()
                .map(name -> ", and set tiering.s3.proxy if you need a proxy, because " + name + " is not used")
                .orElse("");
    }

    private static String server(StoreLocation.Bucket bucket) {
        return Objects.toString(bucket.endpoint(), "Amazon S3 in " + bucket.region());
    }

    /** A server can answer anything. */
    private static String shortened(String text) {
        String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() <= MESSAGE_CHARACTERS_MAX ? line : line.substring(0, MESSAGE_CHARACTERS_MAX) + "...";
    }
}
