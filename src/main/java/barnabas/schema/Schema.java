package barnabas.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The content of a schema. Two schemas are the same if all of it is equal (rule R11).
 *
 * @param metadata a JSON object with sorted keys, which the registry only stores; null if there is none
 * @param descriptor the second form of a stored Protobuf schema, in Base64 (rule R14). Null in a request, whose text can have
 *     either form, and for the other types. It does not count in comparisons
 */
public record Schema(
        SchemaType type,
        String text,
        List<SchemaReference> references,
        @Nullable String metadata,
        @Nullable String descriptor) {
    /** Confluent's registry adds this property to the metadata of some versions. */
    public static final String VERSION_PROPERTY = "confluent:version";

    /** What a reference takes besides its names, in memory and in a message. */
    private static final int REFERENCE_BYTES = 64;

    private static final int DIGEST_BYTES = 16;

    /** No text of a schema has only these characters. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    public Schema {
        references = List.copyOf(references);
    }

    public Schema(SchemaType type, String text, List<SchemaReference> references, @Nullable String metadata) {
        this(type, text, references, metadata, null);
    }

    /** Rule R14: whether a client has sent a descriptor of Protobuf in place of a text. */
    public static boolean isDescriptor(String sent) {
        return BASE64.matcher(sent).matches();
    }

    public Schema withForms(String otherText, String otherDescriptor) {
        return new Schema(type, otherText, references, metadata, otherDescriptor);
    }

    public Schema withText(String other) {
        return new Schema(type, other, references, metadata);
    }

    public Schema withReferences(List<SchemaReference> others) {
        return new Schema(type, text, others, metadata, descriptor);
    }

    /** The size that counts towards the limits (rule R17). */
    public long bytes() {
        long bytes = Utils.utf8Length(text) + (metadata == null ? 0L : Utils.utf8Length(metadata));
        bytes += descriptor == null ? 0 : descriptor.length();
        for (SchemaReference reference : references) {
            bytes += REFERENCE_BYTES + Utils.utf8Length(reference.name()) + Utils.utf8Length(reference.subject());
        }
        return bytes;
    }

    /** Rule R13: the id that newer clients put into a header. */
    public UUID guid() {
        MessageDigest md5 = algorithm("MD5");
        md5.update(text.getBytes(UTF_8));
        for (SchemaReference reference : references) {
            md5.update(reference.name().getBytes(UTF_8));
            md5.update(reference.subject().getBytes(UTF_8));
            md5.update(fourBytes(reference.version()));
        }
        if (metadata != null) {
            md5.update(metadata.getBytes(UTF_8));
        }
        ByteBuffer hash = ByteBuffer.wrap(md5.digest());
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** Stands for the whole content in comparisons. The GUID cannot, because texts with the same MD5 can be made. */
    public String digest() {
        List<String> parts = new ArrayList<>(List.of(type.name(), text, metadata == null ? "" : metadata));
        references.forEach(reference ->
                parts.addAll(List.of(reference.name(), reference.subject(), Integer.toString(reference.version()))));
        MessageDigest sha256 = algorithm("SHA-256");
        for (String part : parts) {
            sha256.update(fourBytes(part.length()));
            sha256.update(part.getBytes(UTF_8));
        }
        return HexFormat.of().formatHex(sha256.digest(), 0, DIGEST_BYTES);
    }

    private static byte[] fourBytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static MessageDigest algorithm(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
