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
import java.util.stream.IntStream;

/**
 * Reads small text files as editors and shells save them: UTF-8, or UTF-16 as Windows has it, with a byte-order mark or
 * without.
 */
public final class TextFile {

    private static final int BYTES_MAX = 1 << 20;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private static final Pattern SECRET_COMMENT = Pattern.compile("#+(\\s.*)?", Pattern.DOTALL);

    private TextFile() {}

    /** @throws IOException with a sentence that says what is wrong with the file */
    public static String read(Path file) throws IOException {
        byte[] bytes = bytes(file);
        Charset charset = charset(bytes);
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        } catch (CharacterCodingException otherCharset) {
            return readWithForeignComments(bytes);
        }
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

    /**
     * Detects the encoding. UTF-16 shows by its byte-order mark, or by a zero beside the first character, which is a
     * letter, a digit or a sign.
     */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = Byte.toUnsignedInt(bytes[0]);
        int second = Byte.toUnsignedInt(bytes[1]);
        if (first == 0xFF && second == 0xFE || first != 0 && second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xFE && second == 0xFF || first == 0 && second != 0
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    /**
     * Reads a file in another encoding if only its comments have letters outside ASCII. Anywhere else it would matter
     * which letters they are, and nobody can say.
     */
    private static String readWithForeignComments(byte[] bytes) throws IOException {
        List<String> lines =
                new String(bytes, StandardCharsets.ISO_8859_1).lines().toList();
        int foreign = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).chars().anyMatch(c -> c > 0x7F))
                .filter(i -> !isComment(lines.get(i)))
                .findFirst()
                .orElse(-1);
        if (foreign >= 0) {
            throw new IOException("line " + (foreign + 1) + " is not in UTF-8: save the file in that encoding");
        }
        return String.join("\n", lines);
    }

    private static boolean isComment(String line) {
        String text = line.strip();
        return text.startsWith("#") || text.startsWith("!");
    }
}
