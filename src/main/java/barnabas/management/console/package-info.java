/**
 * The console: pages for people at {@code /} of the management port.
 *
 * <p>A page is a template that renders answers of {@code /api}, which it gets within the process. The console has no
 * other access to the broker, so programs can get everything that a page shows. Templates and other parts are loaded
 * when the first page is requested ({@code docs/internals/decisions/0016-the-console-renders-the-api.md}).
 */
@NullMarked
package barnabas.management.console;

import org.jspecify.annotations.NullMarked;
