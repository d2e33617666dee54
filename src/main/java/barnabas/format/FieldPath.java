package barnabas.format;

import com.fasterxml.jackson.core.JsonStreamContext;
import org.jspecify.annotations.Nullable;

/** Where a value is in its record. Its text can be long, so that is only built for a fault. */
record FieldPath(@Nullable FieldPath outer, String step, int depth) {
    static final FieldPath TOP = new FieldPath(null, "", 0);

    FieldPath field(String name) {
        return new FieldPath(this, (outer == null ? "" : ".") + name, depth + 1);
    }

    FieldPath item(int index) {
        return new FieldPath(this, "[" + index + "]", depth + 1);
    }

    UnfitRecordException fault(String fault) {
        return UnfitRecordException.at(text(), fault);
    }

    /** Such as {@code lines[2].amount}. */
    private String text() {
        return outer == null ? "" : outer.text() + step;
    }

    /** The value that a parser or a generator of JSON has reached. */
    static FieldPath of(JsonStreamContext place) {
        if (place.inRoot()) {
            return TOP;
        }
        FieldPath outer = of(place.getParent());
        if (place.inArray()) {
            return outer.item(place.getCurrentIndex());
        }
        return place.hasCurrentName() ? outer.field(place.getCurrentName()) : outer;
    }
}
