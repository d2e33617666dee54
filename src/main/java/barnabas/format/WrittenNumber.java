package barnabas.format;

import com.fasterxml.jackson.databind.node.DecimalNode;
import java.math.BigDecimal;
import java.util.Set;

/**
 * A number of JSON that keeps its text, because a {@link BigDecimal} has no negative zero. Unlike Jackson's own nodes, it equals
 * each other one with its value, as JSON Schema demands of 1 and 1.0.
 */
final class WrittenNumber extends DecimalNode {
    /** JSON has no numbers for these, so they are strings. */
    static final Set<String> SPECIAL_NUMBERS = Set.of("NaN", "Infinity", "-Infinity");

    private static final long serialVersionUID = 1L;

    private final String text;

    WrittenNumber(BigDecimal value, String text) {
        super(value);
        this.text = text;
    }

    @Override
    public boolean isIntegralNumber() {
        return text.chars().allMatch(character -> character == '-' || Character.isDigit(character));
    }

    @Override
    public String asText() {
        return text;
    }

    /** The inherited hash is that of a double, which many long numbers share. */
    @Override
    public int hashCode() {
        return decimalValue().stripTrailingZeros().hashCode();
    }

    /** Whether a floating-point type would turn a number into zero or infinity. Otherwise it only rounds it. */
    static boolean isOutOfRange(BigDecimal number, boolean isFloat) {
        double rounded = isFloat ? number.floatValue() : number.doubleValue();
        return Double.isInfinite(rounded) || (rounded == 0 && number.signum() != 0);
    }
}
