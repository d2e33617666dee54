package barnabas.logging;

import ch.qos.logback.classic.spi.LogbackServiceProvider;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;

/**
 * Logback without the mapped diagnostic context, which a broker's lines do not need. Akka Persistence fills it before each check of
 * its log level, several times for each write. The command {@code barnabas start} chooses this class with {@code slf4j.provider}.
 */
public final class WithoutMdc extends LogbackServiceProvider {
    private static final MDCAdapter NONE = new NOPMDCAdapter();

    @Override
    public MDCAdapter getMDCAdapter() {
        return NONE;
    }
}
