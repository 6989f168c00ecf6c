package io.nemcon.xa.handle;

import io.nemcon.xa.handle.SqlTokens.Token;
import io.nemcon.xa.handle.SqlTokens.TokenType;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The parameters of a prepared statement that can be keys or are times. Others are not noted. Not thread-safe. */
final class BoundParameters {

    /** Limit of the parameters of one statement that are noted. */
    private static final int PARAMETERS_MAX = 1_000;

    /** A longer text is no key, and is not kept. */
    private static final int KEY_LENGTH_MAX = 255;

    private @Nullable Object[] values = new Object[0];

    void set(int index, @Nullable Object value) {
        if (index < 1 || index > PARAMETERS_MAX) {
            return; // The driver refuses an index that does not exist.
        }
        if (index > values.length) {
            values = Arrays.copyOf(values, Math.max(8, 2 * index));
        }
        values[index - 1] = value;
    }

    /** Returns the text of a literal or of its parameter's value; null if that is not known. */
    @Nullable
    String textOf(Token token) {
        Object value = token.type() == TokenType.PARAMETER ? valueOf(token) : token.text();
        if (value instanceof byte[] bytes) {
            return bytes.length > KEY_LENGTH_MAX ? null : HexFormat.of().formatHex(bytes);
        }
        boolean isKey = value instanceof Number || value instanceof String || value instanceof UUID || isTime(token);
        String text = isKey ? String.valueOf(value) : null;
        return text == null || text.length() > KEY_LENGTH_MAX ? null : text;
    }

    boolean isTime(Token token) {
        Object value = token.type() == TokenType.PARAMETER ? valueOf(token) : null;
        return value instanceof Date || value instanceof TemporalAccessor || value instanceof Calendar;
    }

    int hashOfValues() {
        return Arrays.deepHashCode(values);
    }

    private @Nullable Object valueOf(Token parameter) {
        int index = Integer.parseInt(parameter.text());
        return index <= values.length ? values[index - 1] : null;
    }
}
