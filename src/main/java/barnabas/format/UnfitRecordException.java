package barnabas.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.nio.BufferUnderflowException;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;

/** A key or a value does not fit its schema, or is beyond a limit. The message is the end of a sentence, and names the field. */
public final class UnfitRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Messages quote records. */
    private static final int CHARS_MAX = 500;

    UnfitRecordException(String fault) {
        super(fault.length() <= CHARS_MAX ? fault : fault.substring(0, CHARS_MAX) + "…", null, false, false);
    }

    /** For whatever a library has thrown at a record. */
    static UnfitRecordException of(Exception failure) {
        if (failure instanceof UnfitRecordException unfit) {
            return unfit;
        } else if (failure instanceof CharacterCodingException) {
            return new UnfitRecordException("it is not UTF-8");
        } else if (failure instanceof BufferUnderflowException) {
            return new UnfitRecordException(RecordCodec.TOO_SHORT);
        } else if (failure instanceof StreamConstraintsException beyondLimit) {
            return new UnfitRecordException("it is beyond a limit: " + JsonText.limitOf(beyondLimit));
        }
        String fault = failure instanceof JsonProcessingException invalid
                ? "it is not JSON: " + JsonText.describe(invalid)
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return new UnfitRecordException(fault.replaceFirst("\\.$", ""));
    }

    /** @param path such as {@code lines[2].amount}, or empty for the whole record */
    static UnfitRecordException at(String path, String fault) {
        return new UnfitRecordException((path.isEmpty() ? "the record " : "the field '" + path + "' ") + fault);
    }
}
