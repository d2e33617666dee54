package barnabas.management;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Serves one {@link TestNode} to all tests of a class. */
public abstract class ManagementTestBase {
    public static TestNode node;
    public static ManagementServer server;

    @BeforeAll
    static void startNode() throws Exception {
        node = new TestNode("");
        server = node.start(0);
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }
}
