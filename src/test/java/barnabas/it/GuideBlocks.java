package barnabas.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the code blocks of the manual, so that tests run what a page shows. */
public final class GuideBlocks {
    private GuideBlocks() {}

    /** The blocks of a page in this language, in their order. */
    public static List<String> of(Path page, String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
