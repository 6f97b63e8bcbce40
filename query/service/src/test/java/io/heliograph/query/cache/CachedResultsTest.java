package io.heliograph.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.cache.CachedResults.Entry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CachedResultsTest {

  private static final long MAX_BYTES = 100_000;

  private final CachedResults results = new CachedResults(MAX_BYTES);

  /** Only identifies an entry. */
  private record Lookup(Object key, StepTimes grid) implements SteppedQuery<String> {

    static Lookup of(Object key, long first) {
      return new Lookup(key, new StepTimes(first, 1, 100));
    }

    @Override
    public List<Range<Long>> reads() {
      return List.of();
    }

    @Override
    public boolean isSplittable() {
      return true;
    }

    @Override
    public String evaluate() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String evaluate(StepTimes steps) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> join(List<Piece<String>> pieces) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isComplete(String result) {
      return true;
    }

    @Override
    public long sizeBytes(String result) {
      return 0;
    }
  }

  private void put(Lookup query, String result, long sizeBytes) {
    results.put(
        TenantScope.all("tenant"),
        query,
        new Entry(query.grid(), DataVersions.NONE, result, Progress.DONE, sizeBytes));
  }

  private Optional<Object> find(Lookup query) {
    return results.find(TenantScope.all("tenant"), query).map(Entry::result);
  }

  @Test
  void size_stays_within_the_limit_and_the_least_recently_used_entries_are_evicted() {
    for (int query = 0; query < 100; query++) {
      put(Lookup.of(query, 0), "result", MAX_BYTES / 10);
      assertThat(find(Lookup.of(0, 0))).isPresent();
      assertThat(results.sizeBytes()).isBetween(MAX_BYTES / 10, MAX_BYTES);
    }
    assertThat(find(Lookup.of(1, 0))).isEmpty();
    assertThat(results.evictions()).isGreaterThan(80);
  }

  @Test
  void large_result_is_not_kept() {
    put(Lookup.of("query", 0), "result", MAX_BYTES / 2);

    assertThat(results.sizeBytes()).isZero();
  }

  @Test
  void moved_range_replaces_its_predecessor_but_not_another_range() {
    put(Lookup.of("query", 0), "yesterday", 1_000);
    put(Lookup.of("query", 1_000), "today", 1_000);
    long sizeBytes = results.sizeBytes();
    put(Lookup.of("query", 1_005), "refreshed", 1_000);

    assertThat(results.sizeBytes()).isEqualTo(sizeBytes);
    assertThat(find(Lookup.of("query", 5))).contains("yesterday");
    assertThat(find(Lookup.of("query", 1_000))).contains("refreshed");
  }
}
