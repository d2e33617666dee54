package barnabas.server.config;

import barnabas.access.oauth.OAuthRules;
import barnabas.config.AccessRows;
import barnabas.config.Setting;
import com.typesafe.config.Config;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Reads which tokens a broker accepts. Each of the three settings without a default is needed: without one of them, the
 * broker would accept tokens that were not meant for it.
 *
 * @param node the section {@code barnabas}, resolved
 */
record OAuthReader(Config node) {
    OAuthRules read() {
        return new OAuthRules(
                jwksUrl(),
                required(AccessRows.OAUTH_ISSUER, "it must be the issuer of the clients' tokens"),
                required(AccessRows.OAUTH_AUDIENCE, "it must be the audience of tokens for this cluster"),
                AccessRows.OAUTH_ALGORITHMS.read(node),
                required(AccessRows.OAUTH_PRINCIPAL_CLAIM, "it must be the claim with the name of the user"));
    }

    private String required(Setting<String> setting, String what) {
        String value = setting.read(node);
        if (value.isBlank()) {
            throw setting.invalidValue(node, "kafka.mechanisms contains OAUTHBEARER, so " + what);
        }
        return value;
    }

    private URI jwksUrl() {
        Setting<String> setting = AccessRows.OAUTH_JWKS_URL;
        String text = required(setting, "it must be the URL of the provider's public keys");
        try {
            URI url = URI.create(text);
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            if (scheme.equals("https") && url.getHost() != null) {
                return url;
            }
            if (scheme.equals("file")) {
                if (!Files.isReadable(Path.of(url))) {
                    throw setting.invalidValue(node, "cannot read the file '" + text + "'");
                }
                return url;
            }
        } catch (IllegalArgumentException noUrl) {
            // The exception below reports this.
        }
        throw setting.invalidValue(node, "'" + text + "' does not begin with https:// or file:///");
    }
}
