package barnabas.tls;

import barnabas.input.SavedText;
import barnabas.input.UserFiles;
import barnabas.tls.UnusableFile.Part;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A file with keys or certificates: PEM, DER or a key store. Its content shows which, whatever its name is.
 *
 * @param part what the file is for
 */
record KeyFile(Path path, Part part, ByteBuffer content) {
    /** What is between the lines BEGIN and END. A file in DER is one block without a label. */
    record Block(String label, String headers, ByteBuffer der) {}

    private static final Pattern PEM =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final Pattern HEADER = Pattern.compile("(?m)^[ \t]*[\\w-]+:.*$");

    /** A sequence, its length in any form, and the version 3. */
    private static final String PKCS12 = "30(80|81..|82....|83......|[0-7].)020103.*";

    static KeyFile read(Path path, Part part) {
        try {
            return new KeyFile(path, part, ByteBuffer.wrap(UserFiles.bytes(path)));
        } catch (IOException unreadable) {
            throw new UnusableFile(part, String.valueOf(unreadable.getMessage()));
        }
    }

    UnusableFile unusable(String reason) {
        return unusable(part, reason);
    }

    UnusableFile unusable(Part toChange, String reason) {
        return new UnusableFile(toChange, "'" + path + "' " + reason);
    }

    private String beginning() {
        return HexFormat.of().formatHex(Utils.toArray(content, 0, Math.min(content.remaining(), 10)));
    }

    /** Null if the file is no key store. */
    private @Nullable String storeType() {
        String first = beginning();
        if (first.matches(PKCS12)) {
            return "PKCS12";
        }
        return first.startsWith("feedfeed") ? "JKS" : first.startsWith("cececece") ? "JCEKS" : null;
    }

    boolean isStore() {
        return storeType() != null;
    }

    /** Whether the store can be read without its password, which then only protects it against changes. */
    boolean isOpenStore() {
        return isStore() && !"PKCS12".equals(storeType());
    }

    /**
     * @param password null for an {@linkplain #isOpenStore open store}
     * @param itsPassword the part that has the password
     */
    KeyStore store(@Nullable String password, Part itsPassword) {
        try {
            KeyStore store = KeyStore.getInstance(Objects.requireNonNull(storeType()));
            store.load(
                    new ByteArrayInputStream(Utils.toArray(content)), password == null ? null : password.toCharArray());
            return store;
        } catch (IOException | GeneralSecurityException failure) {
            throw failure.getCause() instanceof UnrecoverableKeyException
                    ? unusable(
                            itsPassword,
                            "is a key store, and its password is "
                                    + (password == null || password.isEmpty() ? "missing" : "another one"))
                    : unusable("is a damaged key store: " + failure.getMessage());
        }
    }

    List<Block> blocks() {
        String text = SavedText.of(Utils.toArray(content)).text();
        if (!text.contains("-----BEGIN")) {
            return beginning().startsWith("30") ? List.of(new Block("", "", content)) : List.of();
        }
        List<Block> blocks = PEM.matcher(text)
                .results()
                .map(found -> block(found.group(1), found.group(2)))
                .toList();
        if (blocks.isEmpty()) {
            throw unusable("is cut off: it has a line BEGIN, and no line END");
        }
        return blocks;
    }

    private Block block(String label, String inside) {
        String headers =
                HEADER.matcher(inside).results().map(MatchResult::group).collect(Collectors.joining("\n"));
        try {
            String base64 = HEADER.matcher(inside).replaceAll("").replaceAll("\\s", "");
            return new Block(label, headers, ByteBuffer.wrap(Base64.getDecoder().decode(base64)));
        } catch (IllegalArgumentException damaged) {
            throw unusable("has a damaged " + label + ": " + damaged.getMessage());
        }
    }

    /** The certificates in PEM, DER or PKCS#7, in their order. There is at least one. */
    List<X509Certificate> certificates() {
        List<Block> blocks = blocks();
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().matches("|PKCS7|(X509 |TRUSTED )?CERTIFICATE")) {
                all.addAll(certificates(block));
            }
        }
        if (all.isEmpty()) {
            throw unusable("contains no certificate: " + describe(blocks));
        }
        return all;
    }

    private List<X509Certificate> certificates(Block block) {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(Utils.toArray(block.der())))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException damaged) {
            throw unusable("contains no valid certificate: " + damaged.getMessage());
        }
    }

    /** What the file has in place of what was expected. */
    String describe(List<Block> blocks) {
        if (blocks.isEmpty()) {
            return content.hasRemaining() ? "it is neither PEM nor DER nor a key store" : "it is empty";
        }
        return "it has only " + blocks.stream().map(Block::label).distinct().collect(Collectors.joining(" and "));
    }
}
