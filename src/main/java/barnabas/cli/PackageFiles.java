package barnabas.cli;

import barnabas.cli.common.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;

/**
 * Writes the files of the packages that follow from the commands and from the version: the manual page, the completions
 * of the shells, and Debian's changelog. The build runs this class, so the files always match the commands.
 */
public final class PackageFiles {
    private static final DateTimeFormatter DEBIAN_DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xx", Locale.ROOT);

    /** Where a gzip header says how hard the compressor tried, and what it says for the most that is possible. */
    private static final int GZIP_EFFORT_AT = 8;

    private static final byte GZIP_MAXIMUM = 2;

    private PackageFiles() {}

    /**
     * Writes all files.
     *
     * @param args the folder to write to, the version, and the time of the release
     */
    public static void main(String[] args) throws IOException {
        var terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                "");
        CommandLine barnabas = Main.commandLine(terminal, "");
        Path folder = Path.of(args[0]);
        Path share = folder.resolve("share");
        byte[] manual = ManualPage.of(barnabas, args[1]).getBytes(StandardCharsets.UTF_8);
        write(share.resolve("man/man1"), "barnabas.1", manual);
        write(
                share.resolve("bash-completion/completions"),
                "barnabas",
                CompletionCommand.Shell.BASH.script(barnabas).getBytes(StandardCharsets.UTF_8));
        write(
                share.resolve("zsh/vendor-completions"),
                "_barnabas",
                CompletionCommand.Shell.ZSH.script(barnabas).getBytes(StandardCharsets.UTF_8));
        // Debian wants both compressed, with the greatest effort.
        write(folder, "barnabas.1.gz", compressed(manual));
        write(folder, "changelog.gz", compressed(changelog(args[1], args[2]).getBytes(StandardCharsets.UTF_8)));
    }

    private static String changelog(String version, String time) {
        return "barnabas (" + version.toLowerCase(Locale.ROOT).replace('-', '~') + ") stable; urgency=medium\n\n"
                + "  * Release " + version + ". CHANGELOG.md.gz beside this file lists the changes.\n\n"
                + " -- The Barnabas maintainers <maintainers@barnabas.invalid>  "
                + OffsetDateTime.parse(time).format(DEBIAN_DATE) + "\n";
    }

    private static void write(Path folder, String name, byte[] content) throws IOException {
        Files.createDirectories(folder);
        Files.write(folder.resolve(name), content);
    }

    private static byte[] compressed(byte[] content) throws IOException {
        var out = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(out) {
            {
                def.setLevel(Deflater.BEST_COMPRESSION);
            }
        }) {
            gzip.write(content);
        }
        byte[] file = out.toByteArray();
        file[GZIP_EFFORT_AT] = GZIP_MAXIMUM;
        return file;
    }
}
