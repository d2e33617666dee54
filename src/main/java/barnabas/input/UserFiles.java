package barnabas.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Reads files that a user has named. The message of each exception names the file and the cause. */
public final class UserFiles {
    /** No configuration, key or list of CAs comes near this. A path such as /dev/zero would never end. */
    private static final int BYTES_MAX = 16 << 20;

    private UserFiles() {}

    public static byte[] bytes(Path file) throws IOException {
        return bytes(file, BYTES_MAX);
    }

    /** For a file that may be larger than a configuration. */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(bytesMax + 1);
        } catch (IOException failure) {
            throw new IOException("'" + file + "' " + cause(file, failure), failure);
        }
        if (bytes.length > bytesMax) {
            throw new IOException("'" + file + "' has more than " + (bytesMax >> 20) + " MiB");
        }
        return bytes;
    }

    /** See {@link SavedText#text}. */
    public static String text(Path file) throws IOException {
        return SavedText.of(bytes(file)).text();
    }

    /** Java's message for a missing or closed file is its name alone. */
    public static String describe(FileSystemException failure) {
        boolean isBare = failure.getFile() != null
                && (failure instanceof NoSuchFileException || failure instanceof AccessDeniedException);
        return isBare
                ? "the file '" + failure.getFile() + "' " + cause(Path.of(failure.getFile()), failure)
                : String.valueOf(failure.getMessage());
    }

    private static String cause(Path file, IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return file.isAbsolute()
                    ? "does not exist"
                    : "does not exist in '" + Path.of("").toAbsolutePath() + "'";
        }
        if (failure instanceof AccessDeniedException) {
            return "is closed to the user " + System.getProperty("user.name") + ", because "
                    + describeDeniedAccess(file.toAbsolutePath()) + "; change that with chown or chmod";
        }
        return Files.isDirectory(file) ? "is a folder" : "cannot be read: " + failure.getMessage();
    }

    /** If not even the attributes of a file can be read, a folder above it is closed. */
    private static String describeDeniedAccess(Path file) {
        for (Path each = file; each != null; each = each.getParent()) {
            try {
                PosixFileAttributes its = Files.readAttributes(each, PosixFileAttributes.class);
                return (each.equals(file) ? "it" : "the folder '" + each + "'") + " belongs to "
                        + its.owner().getName() + ":" + its.group().getName() + " with the mode "
                        + PosixFilePermissions.toString(its.permissions());
            } catch (IOException | UnsupportedOperationException closed) {
                // The next folder may say more.
            }
        }
        return "access is denied";
    }
}
