package barnabas.config;

import java.util.List;

/** The settings of mirrors. */
public final class MirrorRows {
    private static final Section ROWS = new Section();

    public static final String DEFAULT_FOLDER = "mirrors";
    public static final String SOURCES_DIR_VARIABLE = "BARNABAS_MIRROR_SOURCES_DIR";

    public static final Setting<String> SOURCES_DIR = ROWS.text("mirror.sources-dir", DEFAULT_FOLDER)
            .variable(SOURCES_DIR_VARIABLE)
            .doc(
                    "The folder with a file `NAME.properties` for each mirror. The default lies beside the configuration file.");

    private MirrorRows() {}

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
