package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of docs/guides/journal.md with the configuration that the page shows. */
class JournalDocsTest {
    private static final Path PAGE = Path.of("docs/guides/journal.md");
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @Test
    void thePageShowsTheExampleThatIsRun() throws IOException {
        assertThat(between("```java\n", "```", PAGE))
                .isEqualToIgnoringWhitespace(
                        between("// begin\n", "// end", Path.of("src/test/java/barnabas/docs/Basket.java")));
    }

    @Test
    void aBasketHasItsArticlesAfterARestart() throws IOException {
        assertThat(startAndAdd(List.of("bread"))).isEqualTo("bread");

        assertThat(startAndAdd(List.of("milk"))).isEqualTo("bread milk");
        assertThat(folder.resolve("journal/events/basket%7cada")).isNotEmptyDirectory();
    }

    @Test
    void aLargeBasketRecoversFromASnapshotAndTheEventsAfterIt() throws IOException {
        List<String> articles =
                IntStream.range(0, 101).mapToObj(number -> "article-" + number).toList();
        startAndAdd(articles);

        assertThat(folder.resolve("snapshots/basket%7cada")).isDirectoryContaining("glob:**/100-*.snapshot");
        assertThat(startAndAdd(List.of("milk"))).isEqualTo(String.join(" ", articles) + " milk");
    }

    /** Runs the application once. Returns the content of the basket. */
    private String startAndAdd(List<String> articles) throws IOException {
        Config shown = ConfigFactory.parseString(
                between("```hocon\n", "```", PAGE).replace("/var/lib/shop", folder.toString()));
        ActorTestKit application =
                ActorTestKit.create(ConfigFactory.parseString("akka.actor.testkit.typed.system-shutdown-default = 1m")
                        .withFallback(shown));
        try {
            ActorRef<Basket.Add> basket = application.spawn(new Basket("ada"));
            TestProbe<String> replies = application.createTestProbe();
            articles.forEach(article -> basket.tell(new Basket.Add(article, replies.ref())));
            return replies.receiveSeveralMessages(articles.size(), WAIT_MAX).get(articles.size() - 1);
        } finally {
            application.shutdownTestKit();
        }
    }

    private static String between(String begin, String end, Path file) throws IOException {
        return Pattern.compile(Pattern.quote(begin) + "(.*?)" + Pattern.quote(end), Pattern.DOTALL)
                .matcher(Files.readString(file))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
