package barnabas.management.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NamedPageTest {
    private static NamedPage<String> page(@Nullable String next, String... names) {
        return new NamedPage<>(List.of(names), false, next);
    }

    private static NamedPage<String> merge(List<NamedPage<String>> pages, int limit) {
        return NamedPage.merge(pages, false, name -> name, limit);
    }

    @Test
    void theListIsIncompleteIfABrokerHasNotAnswered() {
        assertThat(NamedPage.merge(List.of(page(null, "a")), true, name -> name, 3)
                        .incomplete())
                .isTrue();
    }

    @Test
    void groupsOfAllBrokersAreSortedOnOnePage() {
        NamedPage<String> merged = merge(List.of(page(null, "b", "d"), page(null, "a", "c")), 10);

        assertThat(merged.items()).containsExactly("a", "b", "c", "d");
        assertThat(merged.next()).isNull();
        assertThat(merged.incomplete()).isFalse();
    }

    @Test
    void aPageEndsWhereTheListOfABrokerEnds() {
        NamedPage<String> merged = merge(List.of(page("b", "a", "b"), page(null, "c", "z")), 10);

        assertThat(merged.items())
                .as("the first broker may have another group between b and c")
                .containsExactly("a", "b");
        assertThat(merged.next()).isEqualTo("b");
    }

    @Test
    void aPageIsNotLongerThanRequested() {
        NamedPage<String> merged = merge(List.of(page(null, "a", "b"), page(null, "c", "d")), 3);

        assertThat(merged.items()).containsExactly("a", "b", "c");
        assertThat(merged.next()).isEqualTo("c");
    }

    @Test
    void aGroupThatTwoBrokersReportIsListedOnce() {
        assertThat(merge(List.of(page(null, "a"), page(null, "a")), 3).items()).containsExactly("a");
    }

    @Test
    void theListIsIncompleteIfABrokerDoesNotKnowItsGroups() {
        NamedPage<String> silent = new NamedPage<>(List.of(), true, null);

        NamedPage<String> merged = merge(List.of(page(null, "a"), silent), 3);

        assertThat(merged.items()).containsExactly("a");
        assertThat(merged.incomplete()).isTrue();
    }
}
