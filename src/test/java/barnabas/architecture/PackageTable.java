package barnabas.architecture;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The table of packages directly below the root, with the level of each. A package imports packages of lower levels,
 * and of its own level only those that its entry names. Sub-packages, such as {@code gateway.admin}, belong to their
 * package.
 */
public final class PackageTable {
    /** @param beside packages of the same level that may be imported */
    private record Row(int level, boolean pure, Set<String> beside) {}

    private static final Map<String, Row> TABLE = Map.ofEntries(
            Map.entry("cli", level(8)),
            Map.entry("server", level(7)),
            Map.entry("cluster", level(6)),
            Map.entry("gateway", level(6)),
            Map.entry("management", level(6)),
            Map.entry("broker", level(5)),
            Map.entry("controller", level(4)),
            Map.entry("coordinator", level(4)),
            Map.entry("partition", level(3)),
            Map.entry("replication", level(2)),
            Map.entry("journal", level(2)),
            Map.entry("tier", level(2)),
            Map.entry("client", level(2)),
            Map.entry("format", level(2)),
            Map.entry("log", level(1, "records")),
            Map.entry("records", level(1)),
            Map.entry("metrics", level(1)),
            Map.entry("events", level(1)),
            Map.entry("consensus", pure(1)),
            Map.entry("metadata", pure(1, "config")),
            Map.entry("config", pure(1)),
            Map.entry("group", pure(1)),
            Map.entry("transaction", pure(1)),
            Map.entry("queue", pure(1)),
            Map.entry("schema", pure(1)),
            Map.entry("balance", pure(2)),
            Map.entry("mirror", pure(2)),
            Map.entry("store", level(0, "model")),
            Map.entry("sockets", level(0)),
            Map.entry("tls", level(0, "input")),
            Map.entry("access", level(0, "model", "input")),
            Map.entry("input", level(0)),
            Map.entry("quota", level(0)),
            Map.entry("logging", level(0)),
            Map.entry("testkit", level(0)),
            Map.entry("model", pure(0)));

    /** What the client may import. It is a library for any program, and independent of the broker. */
    private static final Set<String> OF_CLIENT = Set.of("model", "records");

    private final String root;

    /** @param root the package whose sub-packages are in the table */
    public PackageTable(String root) {
        this.root = root;
    }

    private static Row level(int level, String... beside) {
        return new Row(level, false, Set.of(beside));
    }

    private static Row pure(int level, String... beside) {
        return new Row(level, true, Set.of(beside));
    }

    public String root() {
        return root;
    }

    /**
     * The package of the table to which a package or class belongs, by its full name; empty for classes of other
     * projects.
     */
    public Optional<String> of(String name) {
        if (!name.startsWith(root + ".")) {
            return Optional.empty();
        }
        String below = name.substring(root.length() + 1);
        int dot = below.indexOf('.');
        return Optional.of(dot < 0 ? below : below.substring(0, dot));
    }

    public boolean known(String name) {
        return TABLE.containsKey(name);
    }

    public boolean pure(String fullName) {
        return of(fullName).map(TABLE::get).filter(Row::pure).isPresent();
    }

    /** Whether {@code from} may import {@code to}. Another rule reports packages that are not in the table. */
    public boolean mayImport(String from, String to) {
        Row importer = TABLE.get(from);
        Row imported = TABLE.get(to);
        if (from.equals(to) || importer == null || imported == null) {
            return true;
        }
        if (to.equals("testkit")) {
            return false; // The broker's jar does not contain it.
        }
        if (from.equals("client")) {
            return OF_CLIENT.contains(to);
        }
        return imported.level() < importer.level() || importer.beside().contains(to);
    }

    /**
     * The rows of the table as {@code docs/ARCHITECTURE.md} shows them: {@code 1 `group`*}. Packages that do not exist
     * yet are left out.
     */
    public Set<String> rows(Predicate<String> exists) {
        return TABLE.entrySet().stream()
                .filter(entry -> exists.test(entry.getKey()))
                .map(entry -> entry.getValue().level() + " `" + entry.getKey() + "`"
                        + (entry.getValue().pure() ? "*" : ""))
                .collect(Collectors.toSet());
    }

    /** For the text of a failure: {@code gateway (level 6)}. */
    public String described(String name) {
        Row known = TABLE.get(name);
        return known == null ? name + " (not in the table)" : name + " (level " + known.level() + ")";
    }
}
