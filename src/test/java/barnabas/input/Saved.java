package barnabas.input;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The ways in which editors and shells save the same text. */
public enum Saved {
    CLEAN("", "\n", StandardCharsets.UTF_8),
    CRLF("", "\r\n", StandardCharsets.UTF_8),
    CR("", "\r", StandardCharsets.UTF_8),
    NOTEPAD("\uFEFF", "\r\n", StandardCharsets.UTF_8),
    POWERSHELL("\uFEFF", "\r\n", StandardCharsets.UTF_16LE),
    UTF_16_BIG_ENDIAN("\uFEFF", "\n", StandardCharsets.UTF_16BE),
    UTF_16_WITHOUT_MARK("", "\r\n", StandardCharsets.UTF_16LE),
    UTF_32("\uFEFF", "\n", Charset.forName("UTF-32LE"));

    private final String mark;
    private final String lineEnd;
    private final Charset charset;

    Saved(String mark, String lineEnd, Charset charset) {
        this.mark = mark;
        this.lineEnd = lineEnd;
        this.charset = charset;
    }

    public byte[] bytes(String text) {
        return (mark + text.replace("\n", lineEnd)).getBytes(charset);
    }

    public Path write(Path file, String text) throws IOException {
        return Files.write(file, bytes(text));
    }
}
