package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Compatibility;
import barnabas.schema.Digests;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaLimits;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Carries out an {@link Analysis}. That can keep a processor busy for seconds. */
public final class SchemaAnalyser {
    /** More would not help a reader. */
    static final int INCOMPATIBILITIES_MAX = 10;

    /** For all versions of a transitive check together. They take some seconds, in which no other schema is analysed. */
    static final long STEPS_MAX = 3_000_000;

    /** Parsing so many characters takes about as long as comparing one type. */
    private static final int CHARS_PER_STEP = 16;

    private SchemaAnalyser() {}

    /** Throws a {@link SchemaRefusal} if the schema is invalid or beyond a limit. */
    public static Analysis.Result analyse(Analysis analysis) {
        Schema sent = analysis.schema().schema();
        ParsedSchema parsed = ParsedSchema.of(analysis.schema());
        if (analysis.form() == Analysis.Form.NORMAL) {
            parsed = parsed.inNormalForm();
        }
        Schema canonical = sent.withText(parsed.canonicalText());
        Schema stored = parsed.toStore(sent, analysis.form());
        SchemaLimits.requireStorable(stored);
        Digests digests = new Digests(canonical.digest(), normalDigest(sent, parsed));
        Analysis.Comparison comparison = analysis.comparison();
        Integer sameAs = new Lookalikes(sent, parsed).findSame(analysis.lookalikes());
        if (sameAs != null || comparison == null || comparison.accepted().contains(digests.canonical())) {
            return new Analysis.Result(stored, digests, List.of(), List.of(), sameAs);
        }
        List<String> warnings = parsed.validate();
        return new Analysis.Result(stored, digests, incompatibilities(sent.type(), parsed, comparison), warnings, null);
    }

    private static String normalDigest(Schema sent, ParsedSchema parsed) {
        return sent.withText(parsed.normalText())
                .withReferences(sent.references().stream()
                        .sorted(Comparator.comparing(SchemaReference::name))
                        .toList())
                .digest();
    }

    /** Ends at the newest version that the schema is incompatible with. */
    private static List<String> incompatibilities(
            SchemaType type, ParsedSchema schema, Analysis.Comparison comparison) {
        Compatibility level = comparison.level();
        List<String> found = new ArrayList<>();
        long steps = 0;
        Iterator<Analysis.Earlier> versions = comparison.earlier().iterator();
        while (level != Compatibility.NONE && found.isEmpty() && versions.hasNext()) {
            Analysis.Earlier version = versions.next();
            SchemaType earlierType = version.schema().schema().type();
            if (earlierType != type) {
                return List.of("Version " + version.number() + " has the type " + earlierType
                        + ", and the new schema has " + type + ".");
            }
            ParsedSchema earlier = parseEarlier(version);
            steps += schema.weight() + stepsToParse(version, earlier);
            if (steps > STEPS_MAX) {
                throw SchemaLimits.tooMuchToCompare();
            }
            if (level.isBackward()) {
                add(
                        found,
                        "The new schema cannot read records of version " + version.number(),
                        schema.whyCannotRead(earlier));
            }
            if (level.isForward()) {
                add(
                        found,
                        "Version " + version.number() + " cannot read records of the new schema",
                        earlier.whyCannotRead(schema));
            }
        }
        return found;
    }

    static long stepsToParse(Analysis.Earlier version, ParsedSchema parsed) {
        return parsed.weight() + charsOf(version.schema()) / CHARS_PER_STEP;
    }

    private static long charsOf(Analysis.Resolved resolved) {
        return resolved.schema().text().length()
                + resolved.dependencies().stream()
                        .mapToLong(dependency -> dependency.schema().text().length())
                        .sum();
    }

    private static ParsedSchema parseEarlier(Analysis.Earlier version) {
        try {
            return ParsedSchema.of(version.schema());
        } catch (SchemaRefusal refusal) {
            throw SchemaError.INCOMPATIBLE.because("The schema cannot be compared with version " + version.number()
                    + ", which this release cannot parse. " + refusal.getMessage());
        }
    }

    private static void add(List<String> found, String problem, Stream<String> causes) {
        causes.limit(INCOMPATIBILITIES_MAX)
                .forEach(cause -> found.add(SchemaRefusal.shorten(problem + ": " + cause + ".")));
    }
}
