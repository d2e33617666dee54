package barnabas.config;

import org.jspecify.annotations.Nullable;

/** The broker cannot start with its configuration. The message says in one sentence what to change. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isTemporary;

    public ConfigException(String message) {
        this(message, null, false);
    }

    public ConfigException(String message, Throwable cause) {
        this(message, cause, false);
    }

    private ConfigException(String message, @Nullable Throwable cause, boolean isTemporary) {
        super(message, cause);
        this.isTemporary = isTemporary;
    }

    /** A later start may succeed although nobody has changed anything, for example when the network is up. */
    public static ConfigException temporary(String message, @Nullable Throwable cause) {
        return new ConfigException(message, cause, true);
    }

    public boolean isTemporary() {
        return isTemporary;
    }
}
