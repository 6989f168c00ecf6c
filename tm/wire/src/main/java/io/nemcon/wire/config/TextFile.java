package io.nemcon.wire.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads small text files as editors and shells save them: in UTF-8, or in UTF-16 with a byte-order mark. */
public final class TextFile {

    private static final int BYTES_MAX = 1 << 20;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final Pattern SECRET_COMMENT = Pattern.compile("#+(\\s.*)?", Pattern.DOTALL);

    private TextFile() {}

    /** @throws IOException with a sentence that says what is wrong with the file */
    public static String read(Path file) throws IOException {
        String text = decode(bytes(file));
        if (text.contains("\0")) {
            throw new IOException("it has zero bytes, like UTF-16 without a byte-order mark: save the file in UTF-8");
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /**
     * Reads a secret, token or password: the first line that is neither empty nor a comment, without blanks around it.
     * Returns an empty text for an empty file.
     *
     * <p>A comment begins with {@code #} and a blank. A generated secret may begin with {@code #} too, so such a line
     * without the blank is the secret if no other line could be. Otherwise the file is refused: either guess could
     * make a secret of a text that is easy to guess.
     *
     * @throws IOException with a sentence that says what is wrong with the file, and quotes nothing of it
     */
    public static String secret(Path file) throws IOException {
        String text = read(file);
        List<String> lines = withoutComments(text);
        if (lines.isEmpty() && !text.isBlank()) {
            throw new IOException("it has only comments; write the secret on a line of its own");
        }
        if (lines.size() > 1 && lines.get(0).startsWith("#")) {
            throw new IOException("a line that begins with # may be a comment or the secret; if it is a comment, put a"
                    + " space after the #, and if it is the secret, remove the lines after it");
        }
        return lines.isEmpty() ? "" : lines.get(0).strip();
    }

    /** Reads a file with one secret on each line, without empty lines and the comments of {@link #secret}. */
    public static List<String> secrets(Path file) throws IOException {
        return withoutComments(read(file));
    }

    /**
     * Reads a properties file, without blanks around its keys and values.
     *
     * @param repeated receives each key that occurs more than once with different values; the last one counts
     */
    public static Map<String, String> properties(Path file, Consumer<String> repeated) throws IOException {
        PropertiesFile content = PropertiesFile.read(file);
        content.repeated().forEach(repeated);
        return content.values();
    }

    private static List<String> withoutComments(String text) {
        return text.lines()
                .filter(line ->
                        !line.isBlank() && !SECRET_COMMENT.matcher(line.strip()).matches())
                .map(String::stripLeading)
                .toList();
    }

    private static byte[] bytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a folder");
        }
        if (!Files.exists(file)) {
            throw new IOException("there is no such file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException("it has more than " + BYTES_MAX + " bytes");
            }
            return bytes;
        }
    }

    /** The byte-order mark of UTF-16 begins with a byte that UTF-8 never has. Its decoder reads the order from it. */
    private static String decode(byte[] bytes) throws IOException {
        boolean isUtf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
        Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            return charset.newDecoder().decode(input).toString();
        } catch (CharacterCodingException malformed) {
            int line = new String(bytes, 0, input.position(), charset).split("\\R", -1).length;
            throw new IOException("line " + line + " is not in " + charset + ": save the file in UTF-8", malformed);
        }
    }
}
