package barnabas.server.config;

import barnabas.access.oauth.BearerSaslServer;
import barnabas.config.AccessRows;
import barnabas.config.KafkaUnit;
import barnabas.config.Setting;
import barnabas.server.config.KafkaFile.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Translates the settings of TLS, SASL and ACLs in a {@code server.properties}. Where Barnabas needs more than Kafka's
 * file says, a note says what, and the broker refuses the translation until it is there.
 */
final class SecurityTranslation {
    private static final String CLIENT_AUTH = "ssl.client.auth";

    private final KafkaFile file;

    /** The values of settings that Kafka has for each listener, and Barnabas once. */
    private final Map<String, String> shared = new HashMap<>();

    private boolean protects;

    SecurityTranslation(KafkaFile file) {
        this.file = file;
    }

    /**
     * Translates what one listener requires of its clients.
     *
     * @param section the listener's in our file
     * @param name the listener's in Kafka, in small letters
     */
    void translateListener(String section, String name, String protocol) {
        String prefix = "listener.name." + name + ".";
        protects |= !protocol.equals("PLAINTEXT");
        if (protocol.endsWith("SSL")) {
            translateKeyStore(section + ".tls", prefix);
            translateTrustStore(section + ".tls", prefix);
            // KIP-684: with SASL, only the setting with the listener's name counts.
            Optional<Entry> asked =
                    protocol.equals("SSL") ? take(prefix, CLIENT_AUTH) : file.take(prefix + CLIENT_AUTH);
            file.write(
                    section + ".client-certificates",
                    KafkaFile.plain(asked.map(Entry::value).orElse("none").toLowerCase(Locale.ROOT)),
                    asked.map(Entry::key).orElse("Kafka's default for " + protocol));
            take(prefix, "ssl.principal.mapping.rules")
                    .ifPresent(rules -> writeShared(AccessRows.PRINCIPAL_RULES, rules, KafkaFile::quoted));
        }
        if (protocol.startsWith("SASL")) {
            translateSasl(section, prefix, protocol.endsWith("SSL"));
        }
    }

    /** Must be called after all listeners. */
    void translateAcls() {
        if (file.take("authorizer.class.name")
                .filter(named -> !named.value().isEmpty())
                .isPresent()) {
            file.write(AccessRows.AUTHORIZATION.name(), "on", "authorizer.class.name");
            file.note("Kafka keeps ACLs in its metadata. Create them again with `barnabas acl create`.");
        } else if (protects) {
            file.write(AccessRows.AUTHORIZATION.name(), "off", "there is no authorizer.class.name");
        }
        file.take("super.users")
                .ifPresent(users ->
                        file.write(AccessRows.SUPER_USERS.name(), KafkaFile.list(users.split(";")), users.key()));
        file.take("allow.everyone.if.no.acl.found")
                .ifPresent(allow -> file.write(
                        AccessRows.ALLOW_IF_NO_ACL.name(),
                        Boolean.toString(Boolean.parseBoolean(allow.value())),
                        allow.key()));
    }

    private void translateKeyStore(String tls, String prefix) {
        take(prefix, "ssl.keystore.type"); // the content of a file shows its type
        take(prefix, "ssl.keystore.location").ifPresent(store -> writeLocation(tls + ".certificate", store));
        take(prefix, "ssl.keystore.certificate.chain").ifPresent(text -> noteInlinePem(tls + ".certificate", text));
        take(prefix, "ssl.keystore.key").ifPresent(text -> noteInlinePem(tls + ".key", text));
        Optional<Entry> ofStore = take(prefix, "ssl.keystore.password");
        Optional<Entry> ofKey = take(prefix, "ssl.key.password");
        ofStore.or(() -> ofKey).ifPresent(password -> file.writeSecret(tls + ".key-password", password));
        if (ofStore.isPresent()
                && ofKey.isPresent()
                && !ofStore.get().value().equals(ofKey.get().value())) {
            file.note(ofKey.get().key() + " differs from " + ofStore.get().key()
                    + ". Give the key the password of its store, with `keytool -keypasswd`.");
        }
    }

    private void translateTrustStore(String tls, String prefix) {
        take(prefix, "ssl.truststore.type");
        take(prefix, "ssl.truststore.location").ifPresent(store -> writeLocation(tls + ".ca", store));
        take(prefix, "ssl.truststore.certificates").ifPresent(text -> noteInlinePem(tls + ".ca", text));
        take(prefix, "ssl.truststore.password").ifPresent(password -> file.writeSecret(tls + ".ca-password", password));
    }

    private void writeLocation(String setting, Entry store) {
        file.write(setting, KafkaFile.quoted(store.value()), store.key());
    }

    private void noteInlinePem(String setting, Entry text) {
        file.note("Save the value of " + text.key() + " in a PEM file, and name the file in " + setting + ".");
    }

    private void translateSasl(String section, String prefix, boolean encrypted) {
        Entry enabled = take(prefix, "sasl.enabled.mechanisms").orElse(new Entry("Kafka's default", "GSSAPI"));
        List<String> known = new ArrayList<>();
        for (String mechanism : enabled.list()) {
            String ofMechanism = prefix + mechanism.toLowerCase(Locale.ROOT) + ".";
            if (!ProtectionReader.MECHANISMS.contains(mechanism)) {
                file.note("Barnabas does not have the mechanism " + mechanism + ". It has "
                        + ProtectionReader.MECHANISMS + ".");
                continue;
            }
            known.add(mechanism);
            file.take(ofMechanism + "sasl.jaas.config");
            take(ofMechanism, prefix, "connections.max.reauth.ms")
                    .ifPresent(
                            time -> writeShared(AccessRows.SESSION_MAX, time, KafkaUnit.MILLISECONDS::toConfigValue));
            if (mechanism.equals(BearerSaslServer.MECHANISM)) {
                translateOAuth(ofMechanism, prefix);
            } else {
                file.note("Users and passwords are not translated. Put the administrator into security.users, and"
                        + " create the others with `barnabas user create`.");
            }
            if (!encrypted && ProtectionReader.CLEARTEXT_SECRETS.containsKey(mechanism)) {
                file.note(mechanism + " without TLS needs " + section
                        + ".insecure = true, which says that only trusted machines can reach the port.");
            }
        }
        file.write(section + ".mechanisms", KafkaFile.list(known), enabled.key());
    }

    private void translateOAuth(String ofMechanism, String prefix) {
        take(ofMechanism, prefix, "sasl.oauthbearer.jwks.endpoint.url")
                .ifPresent(url -> writeShared(AccessRows.OAUTH_JWKS_URL, url, KafkaFile::quoted));
        take(ofMechanism, prefix, "sasl.oauthbearer.expected.issuer")
                .ifPresent(issuer -> writeShared(AccessRows.OAUTH_ISSUER, issuer, KafkaFile::quoted));
        take(ofMechanism, prefix, "sasl.oauthbearer.sub.claim.name")
                .ifPresent(claim -> writeShared(AccessRows.OAUTH_PRINCIPAL_CLAIM, claim, KafkaFile::quoted));
        take(ofMechanism, prefix, "sasl.oauthbearer.expected.audience")
                .ifPresent(audiences -> audiences
                        .list()
                        .forEach(one -> writeShared(
                                AccessRows.OAUTH_AUDIENCE, new Entry(audiences.key(), one), KafkaFile::quoted)));
        for (Setting<String> needed :
                List.of(AccessRows.OAUTH_JWKS_URL, AccessRows.OAUTH_ISSUER, AccessRows.OAUTH_AUDIENCE)) {
            if (!shared.containsKey(needed.name())) {
                file.note("OAUTHBEARER also needs " + needed.name() + ".");
            }
        }
    }

    private void writeShared(Setting<?> setting, Entry entry, UnaryOperator<String> own) {
        String former = shared.putIfAbsent(setting.name(), entry.value());
        if (former == null) {
            file.write(setting.name(), own.apply(entry.value()), entry.key());
        } else if (!former.equals(entry.value())) {
            file.note(setting.name() + " has one value for all listeners, so '" + entry.value() + "' of " + entry.key()
                    + " was left out.");
        }
    }

    /** The setting of a listener overrides that of the broker. */
    private Optional<Entry> take(String prefix, String key) {
        return file.take(List.of(prefix + key, key));
    }

    /** The setting of a listener's mechanism overrides both. */
    private Optional<Entry> take(String ofMechanism, String prefix, String key) {
        return file.take(List.of(ofMechanism + key, prefix + key, key));
    }
}
