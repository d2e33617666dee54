package barnabas.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** Converts the logical types that a person cannot read as they are stored: dates, timestamps and decimals. */
final class AvroLogicalTypes {
    /** The time to print a number grows with the square of its length. */
    private static final int DECIMAL_DIGITS_MAX = 1000;

    private static final Map<String, Long> TICKS_PER_SECOND =
            Map.of("timestamp-millis", 1_000L, "timestamp-micros", 1_000_000L, "timestamp-nanos", 1_000_000_000L);

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private AvroLogicalTypes() {}

    static boolean isTime(Schema type) {
        LogicalType logical = type.getLogicalType();
        return logical != null
                && (logical instanceof LogicalTypes.Date || TICKS_PER_SECOND.containsKey(logical.getName()));
    }

    /** In the form of ISO 8601. */
    static String printTime(Schema type, long stored) {
        Long ticks = TICKS_PER_SECOND.get(type.getLogicalType().getName());
        return ticks == null
                ? LocalDate.ofEpochDay(stored).toString()
                : Instant.ofEpochSecond(stored / ticks, stored % ticks * (NANOS_PER_SECOND / ticks))
                        .toString();
    }

    /** Empty if the text is no such time, or if the type cannot hold it exactly. */
    static Optional<Long> parseTime(Schema type, String text) {
        Long ticks = TICKS_PER_SECOND.get(type.getLogicalType().getName());
        try {
            if (ticks == null) {
                return Optional.of((long) Math.toIntExact(LocalDate.parse(text).toEpochDay()));
            }
            Instant time = Instant.parse(text);
            BigDecimal seconds = BigDecimal.valueOf(time.getEpochSecond()).add(BigDecimal.valueOf(time.getNano(), 9));
            return Optional.of(seconds.multiply(BigDecimal.valueOf(ticks)).longValueExact());
        } catch (DateTimeException | ArithmeticException unfit) {
            return Optional.empty();
        }
    }

    static boolean fitsIfUuid(Schema type, String text) {
        return !(type.getLogicalType() instanceof LogicalTypes.Uuid)
                || UUID.matcher(text).matches();
    }

    static boolean isDecimal(Schema type) {
        return type.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getPrecision() <= DECIMAL_DIGITS_MAX;
    }

    static BigDecimal readDecimal(Schema type, byte[] stored) {
        if (stored.length == 0 || stored.length > DECIMAL_DIGITS_MAX) {
            throw new UnfitRecordException("a decimal has " + stored.length + " bytes");
        }
        return new BigDecimal(new BigInteger(stored), ((LogicalTypes.Decimal) type.getLogicalType()).getScale());
    }

    /** Empty if the number would have to be rounded, or has too many digits. */
    static Optional<byte[]> writeDecimal(Schema type, BigDecimal number) {
        LogicalTypes.Decimal decimal = (LogicalTypes.Decimal) type.getLogicalType();
        BigDecimal shortest = number.stripTrailingZeros();
        long wholeDigits = shortest.signum() == 0 ? 0 : (long) shortest.precision() - shortest.scale();
        if (shortest.scale() > decimal.getScale() || wholeDigits > decimal.getPrecision() - decimal.getScale()) {
            return Optional.empty();
        }
        byte[] digits = shortest.setScale(decimal.getScale()).unscaledValue().toByteArray();
        byte[] stored = new byte
                [type.getType() == Schema.Type.FIXED
                        ? Math.min(type.getFixedSize(), DECIMAL_DIGITS_MAX)
                        : digits.length];
        Arrays.fill(stored, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, stored, stored.length - digits.length, digits.length);
        return Optional.of(stored);
    }
}
