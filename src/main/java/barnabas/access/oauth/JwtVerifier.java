package barnabas.access.oauth;

import java.security.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** Decides whether a JSON Web Token identifies a user. It reads no clock and does no I/O. */
final class JwtVerifier {
    /** The longest accepted token. */
    static final int LENGTH_MAX = 16 << 10;
    /** How much the clocks of the provider and the broker may differ. */
    private static final int CLOCK_SKEW_SECONDS = 30;
    /** A token that is valid for longer counts as if it ended then. */
    private static final Duration VALID_MAX = Duration.ofDays(3650);

    private static final AlgorithmConstraints NO_ALGORITHMS = new AlgorithmConstraints(ConstraintType.PERMIT);

    /** The first reason that applies is reported. */
    private static final Map<Integer, String> REASONS = new LinkedHashMap<>();

    static {
        REASONS.put(ErrorCodes.SIGNATURE_INVALID, "the signature of the token is wrong");
        REASONS.put(ErrorCodes.EXPIRED, "the token has expired");
        REASONS.put(ErrorCodes.EXPIRATION_MISSING, "the token has no claim 'exp'");
        REASONS.put(ErrorCodes.NOT_YET_VALID, "the token is not valid yet");
        REASONS.put(ErrorCodes.ISSUER_MISSING, "the token has no claim 'iss'");
        REASONS.put(ErrorCodes.ISSUER_INVALID, "the token has another issuer than the broker's security.oauth.issuer");
        REASONS.put(ErrorCodes.AUDIENCE_MISSING, "the token has no claim 'aud'");
        REASONS.put(
                ErrorCodes.AUDIENCE_INVALID,
                "the token was issued for another audience than the broker's security.oauth.audience");
    }

    /**
     * Whom a token identifies.
     *
     * @param expires when the token ends
     */
    record Identity(String user, Instant expires) {}

    private final OAuthRules rules;

    JwtVerifier(OAuthRules rules) {
        this.rules = rules;
    }

    /** Whether only a missing key keeps the token from being checked. */
    boolean lacksKey(String token, Jwks keys) {
        try {
            return keys.find(parse(token)) == null;
        } catch (InvalidToken whateverTheKeysAre) {
            return false;
        }
    }

    Identity verify(String token, Jwks keys, Instant now) throws InvalidToken {
        Key key = keys.find(parse(token));
        if (key == null) {
            throw new InvalidToken("the OAuth provider has no key with the id that the token names");
        }
        try {
            JwtClaims claims = new JwtConsumerBuilder()
                    .setVerificationKey(key)
                    .setJwsAlgorithmConstraints(
                            ConstraintType.PERMIT, rules.algorithms().toArray(String[]::new))
                    .setJweAlgorithmConstraints(NO_ALGORITHMS)
                    .setJweContentEncryptionAlgorithmConstraints(NO_ALGORITHMS)
                    .setExpectedIssuer(rules.issuer())
                    .setExpectedAudience(rules.audience())
                    .setRequireExpirationTime()
                    .setAllowedClockSkewInSeconds(CLOCK_SKEW_SECONDS)
                    .setEvaluationTime(NumericDate.fromSeconds(now.getEpochSecond()))
                    .build()
                    .processToClaims(token);
            long expires = Math.min(
                    claims.getExpirationTime().getValue(), now.plus(VALID_MAX).getEpochSecond());
            return new Identity(user(claims), Instant.ofEpochSecond(expires));
        } catch (InvalidJwtException invalid) {
            throw new InvalidToken(reason(invalid), claims(invalid));
        } catch (MalformedClaimException | RuntimeException malformed) {
            throw malformed();
        }
    }

    /** Checks the form of a token that is not trusted yet. Only a signed text with claims can be more than that. */
    private JsonWebSignature parse(String token) throws InvalidToken {
        if (token.length() > LENGTH_MAX) {
            throw new InvalidToken("the token has more than " + LENGTH_MAX + " bytes");
        }
        try {
            if (!(JsonWebStructure.fromCompactSerialization(token) instanceof JsonWebSignature signed)) {
                throw new InvalidToken("the token is encrypted, and the broker accepts only signed ones");
            }
            if (!rules.algorithms().contains(String.valueOf(signed.getAlgorithmHeaderValue()))) {
                throw new InvalidToken("the token is not signed with one of the broker's security.oauth.algorithms");
            }
            String content = signed.getContentTypeHeaderValue();
            if (content != null && content.toLowerCase(Locale.ROOT).endsWith("jwt")) {
                throw new InvalidToken("the token contains another token");
            }
            return signed;
        } catch (JoseException | RuntimeException malformed) {
            throw malformed();
        }
    }

    private String user(JwtClaims claims) throws InvalidToken, MalformedClaimException {
        String user = claims.getStringClaimValue(rules.principalClaim());
        if (user == null || user.isBlank()) {
            throw new InvalidToken("the token has no name in the claim of the broker's security.oauth.principal-claim");
        }
        return user;
    }

    private static String reason(InvalidJwtException invalid) {
        return REASONS.entrySet().stream()
                .filter(reason -> invalid.hasErrorCode(reason.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> String.valueOf(malformed().getMessage()));
    }

    /** Claims are only compared AFTER the signature was found to be right, so these are the provider's own values. */
    private @Nullable String claims(InvalidJwtException invalid) {
        if (!invalid.hasErrorCode(ErrorCodes.ISSUER_INVALID) && !invalid.hasErrorCode(ErrorCodes.AUDIENCE_INVALID)) {
            return null;
        }
        JwtClaims claims = invalid.getJwtContext().getJwtClaims();
        return "it has iss=" + claims.getClaimValue("iss") + " and aud=" + claims.getClaimValue("aud")
                + ", and the broker expects issuer=" + rules.issuer() + " and audience=" + rules.audience();
    }

    private static InvalidToken malformed() {
        return new InvalidToken("the token is not a valid JSON Web Token");
    }
}
