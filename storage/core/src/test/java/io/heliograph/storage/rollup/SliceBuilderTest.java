package io.heliograph.storage.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SliceBuilderTest {

  private static final Duration RESOLUTION = Duration.ofSeconds(10);
  private static final int SLOTS_OF_HOUR = 360;

  private final Counts counts = new Counts();

  /** A summed hour with one row in each slot. */
  private TimeSlice summedHour() {
    TimeSlice hour = add(List.of(), SLOTS_OF_HOUR).summed(counts);
    counts.wideEncodings = 0;
    return hour;
  }

  @Test
  void aFewLateRows_areAddedToTheSumsAboveThem() {
    TimeSlice hour = add(List.of(summedHour()), 6);

    assertThat(hour.isSummed()).isTrue();
    assertThat(counts.of(hour)).isEqualTo(SLOTS_OF_HOUR + 6);
    assertThat(counts.wideEncodings).isEqualTo(3);
  }

  @Test
  void aBackfill_encodesNoWideSliceUntilItsEnd() {
    TimeSlice hour = summedHour();
    for (int batch = 0; batch < 3; batch++) {
      hour = add(List.of(hour), 300);
    }

    assertThat(counts.wideEncodings).isZero();
    assertThat(hour.isSummed()).isFalse();
    assertThat(hour.parts().getLast().isSummed()).isTrue();
    assertThat(counts.of(hour.summed(counts))).isEqualTo(SLOTS_OF_HOUR + 900);
  }

  @Test
  void aBackfill_isAddedToTheSumOfASliceWithoutParts() {
    TimeSlice hour = add(List.of(summedHour().leaf(summedHour().tables())), 300);

    assertThat(hour.parts()).isEmpty();
    assertThat(counts.of(hour)).isEqualTo(SLOTS_OF_HOUR + 300);
  }

  /** Adds a row to each of the hour's first slots. */
  private TimeSlice add(List<TimeSlice> hours, int slots) {
    SliceBuilder<long[]> batch = new SliceBuilder<>(counts, RESOLUTION);
    for (int number = 0; number < slots; number++) {
      SliceBuilder.Slot<long[]> slot = batch.slot(number);
      slot.include(number * RESOLUTION.toNanos());
      slot.addRows(1);
      slot.summary()[0]++;
    }
    return batch.addTo(hours, Coverage.NONE).getFirst();
  }

  private static final class Counts implements Summaries<long[]> {
    int wideEncodings;

    long of(TimeSlice slice) {
      return slice.tables().getFirst().input().varint();
    }

    @Override
    public long[] create() {
      return new long[1];
    }

    @Override
    public void merge(long[] summary, long[] other) {
      summary[0] += other[0];
    }

    @Override
    public List<SliceTable> encode(long[] summary) {
      ByteOutput out = new ByteOutput(16);
      out.varint(summary[0]);
      return List.of(SliceTable.of(out));
    }

    @Override
    public List<SliceTable> encodeWide(long[] summary) {
      wideEncodings++;
      return encode(summary);
    }

    @Override
    public void decode(List<SliceTable> tables, long[] summary) {
      summary[0] += tables.getFirst().input().varint();
    }
  }
}
