package barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.simulation.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Breaks each safety rule of the flush log in turn. The simulation must then fail within a limited number of seeds. */
@Tag("mutation")
class FlushLogMutationTest {
    private static final String LEAVE = "flushes.leaveFlushLog();";

    private static final String WRITE_OUT = "flushes.cached().writeOut();";

    enum Flaw {
        B2_ANSWERS_WITHOUT_A_FLUSH("flush.FlushLogFile", "int write(", "file.force();"),
        B4_JOINS_WITHOUT_FLUSHING_THE_FOLDER("LogFlushes", "void flushAndJoin(", "folderUnflushed = true;"),
        B5_STAYS_DURING_A_TRUNCATION("LogEditor", "void truncateTo(", LEAVE),
        B5_STAYS_DURING_A_RESET("LogEditor", "void reset(", LEAVE),
        B5_STAYS_DURING_A_SWAP("LogEditor", "boolean replace(", LEAVE),
        B5_STAYS_WHILE_SEGMENTS_ARE_DELETED("LogEditor", "void dropOldest(", LEAVE),
        B5_STAYS_WHEN_IT_IS_CLOSED("PartitionLog", "void close(", "flushes.leaveToClose();"),
        B5_STAYS_WHEN_IT_RESTS("Retention", "long prepare(int drop)", LEAVE),
        B5_LEAVES_WITHOUT_AN_OWN_FLUSH("LogFlushes", "void leaveFlushLog(", "flush();"),
        B5_LEAVES_WITHOUT_FLUSHING_THE_FOLDER("flush.TokenFile", "void delete(", "DurableFiles.syncFolder(folder);"),
        B5_KEEPS_A_COPY_WHOSE_TOKEN_IS_GONE("LogToken", "boolean stillHas(", "return ", "return true | "),
        B5_ANSWERS_FOR_A_TOKEN_THAT_IS_GONE("LogToken", "boolean advanceSafeEnd(", "return ", "return true | "),
        B6_REPLAYS_WITHOUT_A_FLUSH("ReplayedSegment", "long flush(", "lease.file().force();"),
        B7_KEEPS_ITS_SALT("flush.FlushLogFile", "void empty(", "salt = salts.nextLong();"),
        B7_HAS_NO_LATE_FLUSH("flush.FlushLogFile", "void flushLate(", "log.flush();"),
        B10_EMPTIES_THE_FILE_OF_A_FAILED_LOG("flush.FlushLogFile", "boolean isNeeded(", "return true;"),
        B10_OPENS_A_FAILED_LOG_WITHOUT_A_REPLAY("flush.FlushLog", "void closedWithToken(", "replay.expect(folder);"),
        V1_CACHES_WITHOUT_A_TOKEN("CachedAppends", "boolean accepts(", "token.safe() != null", "true"),
        V1_WRITES_PAST_THE_CACHE("SegmentAppender", "void write(", WRITE_OUT),
        V2_READS_ONLY_THE_FILE("Segment", "CachedSegment cacheIn(", "content = cached;"),
        V3_FLUSHES_WITHOUT_WRITING_OUT("LogFlushes", "void flush(LogView", "cached.writeOut();"),
        V3_ROLLS_WITHOUT_WRITING_OUT("SegmentAppender", "LogView roll(", WRITE_OUT),
        V3_KEEPS_THE_BYTES_OF_A_QUIET_LOG("cache.WriteCache", "void writeOutIfQuiet(", "segment.writeOut();"),
        V6_IGNORES_A_FAILED_WRITE("CachedAppends", "void write(", "throw failed;"),
        V6_KEEPS_THE_LOG_HEALTHY("CachedAppends", "void write(", "failLog.apply(e)", "e"),
        V7_TRUSTS_THE_PAGE_CACHE("flush.FlushLogReplay", "void recordDoubts(", "hasWriteCache.getAsBoolean()", "false");

        private final String type;
        private final String method;
        private final String text;
        private final String replacement;

        /** Skips a statement. */
        Flaw(String type, String method, String statement) {
            this(type, method, statement, "if (false) " + statement);
        }

        Flaw(String type, String method, String text, String replacement) {
            this.type = type;
            this.method = method;
            this.text = text;
            this.replacement = replacement;
        }
    }

    /** Part of every build, so that a renaming does not go unnoticed until the mutations run. */
    @Tag("quick")
    @ParameterizedTest
    @EnumSource(Flaw.class)
    void theFlawStillFitsTheSource(Flaw flaw) throws Exception {
        assertThat(Mutant.changedSource(
                        Class.forName("barnabas.log." + flaw.type), flaw.method, flaw.text, flaw.replacement))
                .contains(flaw.replacement);
    }

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void theSimulationDetectsABrokenRule(Flaw flaw, @TempDir Path scratch) throws Exception {
        String finding = Mutant.of(
                        Class.forName("barnabas.log." + flaw.type), flaw.method, flaw.text, flaw.replacement, scratch)
                .firstFinding(FlushLogSimulation.class, "withRandomFaults", FlushLogSimulationTest.SEEDS_OF_MUTATIONS);

        assertThat(finding).as("what the simulation finds").isNotNull();
        System.out.println(flaw + " " + finding);
    }
}
