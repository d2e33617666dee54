package barnabas.management.messages;

import barnabas.format.DecodedRecord;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Converts records for {@code /api}. Keys, values and headers are cut to the requested length. */
final class RecordViews {
    /** The most headers that are shown of a record. */
    static final int HEADERS_MAX = 50;

    private RecordViews() {}

    static MessageViews.Message of(ReadRecord read, int bytes) {
        ConsumerRecord<byte[], byte[]> record = read.record();
        List<MessageViews.Header> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            if (headers.size() < HEADERS_MAX) {
                headers.add(new MessageViews.Header(cut(header.key(), bytes), data(header.value(), bytes)));
            }
        }
        return new MessageViews.Message(
                record.partition(),
                record.offset(),
                record.timestamp(),
                withDecoded(data(record.key(), bytes), read.decoded().key(), bytes),
                withDecoded(data(record.value(), bytes), read.decoded().value(), bytes),
                headers,
                read.transactionalProducer(),
                read.transactionalProducer() == null ? null : "unknown");
    }

    private static MessageViews.Data withDecoded(MessageViews.Data data, DecodedRecord.@Nullable Part part, int chars) {
        if (part == null) {
            return data;
        }
        String json = part.json();
        boolean isCut = json != null && json.length() > chars;
        if (json != null && isCut) {
            json = json.substring(0, Character.isLowSurrogate(json.charAt(chars)) ? chars - 1 : chars);
        }
        return new MessageViews.Data(
                data.size(),
                data.cut(),
                data.text(),
                data.base64(),
                new MessageViews.Decoded(part.schema().toString(), json, isCut, part.failure()));
    }

    /** About how many bytes of keys, values and headers a message has, if each is cut to {@code bytes}. */
    static long size(MessageViews.Message message, int bytes) {
        return Stream.concat(
                        Stream.of(message.key(), message.value()),
                        message.headers().stream().map(MessageViews.Header::value))
                .mapToLong(data -> Math.max(0, Math.min(data.size(), bytes)) + charsOf(data.decoded()))
                .sum();
    }

    private static long charsOf(MessageViews.@Nullable Decoded decoded) {
        return decoded == null
                ? 0
                : String.valueOf(decoded.json() == null ? decoded.failure() : decoded.json())
                        .length();
    }

    private static String cut(String name, int chars) {
        return name.length() <= chars ? name : name.substring(0, chars) + "…";
    }

    static MessageViews.Data data(byte @Nullable [] all, int bytes) {
        if (all == null) {
            return new MessageViews.Data(-1, false, null, null);
        }
        boolean cut = all.length > bytes;
        ByteBuffer first = ByteBuffer.wrap(all, 0, Math.min(all.length, bytes));
        String text = text(first.duplicate(), cut);
        return new MessageViews.Data(
                all.length,
                cut,
                text,
                text == null
                        ? StandardCharsets.US_ASCII
                                .decode(Base64.getEncoder().encode(first))
                                .toString()
                        : null);
    }

    /** Null if the bytes are not UTF-8. If the cut goes through a character, that character is left out. */
    private static @Nullable String text(ByteBuffer bytes, boolean cut) {
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        CoderResult result = decoder.decode(bytes, text, !cut);
        return result.isError() ? null : text.flip().toString();
    }

    /**
     * Whether a key, a value or a header contains a text, as it is stored or as it is decoded.
     *
     * @param lowerCase the text in lower case; every record contains the empty text
     */
    static boolean matches(ReadRecord read, String lowerCase) {
        ConsumerRecord<byte[], byte[]> record = read.record();
        if (lowerCase.isEmpty() || contains(record.key(), lowerCase) || contains(record.value(), lowerCase)) {
            return true;
        }
        for (Header header : record.headers()) {
            if (header.key().toLowerCase(Locale.ROOT).contains(lowerCase) || contains(header.value(), lowerCase)) {
                return true;
            }
        }
        return contains(read.decoded().key(), lowerCase)
                || contains(read.decoded().value(), lowerCase);
    }

    private static boolean contains(DecodedRecord.@Nullable Part part, String lowerCase) {
        return part != null
                && part.json() != null
                && part.json().toLowerCase(Locale.ROOT).contains(lowerCase);
    }

    private static boolean contains(byte @Nullable [] bytes, String lowerCase) {
        return bytes != null
                && new String(bytes, StandardCharsets.UTF_8)
                        .toLowerCase(Locale.ROOT)
                        .contains(lowerCase);
    }
}
