package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionListTest {
    @ParameterizedTest
    @CsvSource({"1, 0", "256, 255", "257, 256", "1000, 511", "1000, 512"})
    void aChangeReplacesOnePartitionAndLeavesTheFormerListAlone(int size, int index) {
        List<PartitionImage> plain = new ArrayList<>();
        IntStream.range(0, size).forEach(number -> plain.add(Clusters.partition(number, 1)));
        PartitionList before = PartitionList.copyOf(plain);

        List<PartitionImage> after = before.with(index, Clusters.partition(index, 2));

        assertThat(before).isEqualTo(plain);
        plain.set(index, Clusters.partition(index, 2));
        assertThat(after).isEqualTo(plain).isNotEqualTo(before);
        assertThatThrownBy(() -> after.get(size)).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
