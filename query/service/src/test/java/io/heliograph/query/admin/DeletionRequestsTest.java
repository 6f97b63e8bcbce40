package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.logindex.LogFields;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DeletionRequestsTest {

  private static final Filter CONDITION = Filter.exists(Field.anyAttribute("user"));

  static List<Filter> everything() {
    return List.of(
        Filter.ALL,
        Filter.exists(LogFields.BODY),
        Filter.not(Filter.NONE),
        Filter.and(Filter.ALL, Filter.ALL),
        Filter.or(CONDITION, Filter.ALL),
        Filter.not(Filter.and(CONDITION, Filter.NONE)),
        Filter.not(Filter.or(Filter.NONE, Filter.NONE)));
  }

  static List<Filter> notEverything() {
    return List.of(
        CONDITION,
        Filter.NONE,
        new Filter.Word(LogFields.BODY, "kim"),
        Filter.not(Filter.ALL),
        Filter.not(Filter.exists(LogFields.BODY)),
        Filter.and(CONDITION, Filter.ALL),
        Filter.or(CONDITION, Filter.NONE),
        Filter.not(Filter.and(CONDITION, Filter.ALL)),
        Filter.not(Filter.or(CONDITION, Filter.NONE)));
  }

  @ParameterizedTest
  @MethodSource("everything")
  void filterThatMatchesEverything_isRejected(Filter filter) {
    assertThatThrownBy(() -> DeletionRequests.check(filter))
        .hasMessageContaining("matches everything");
  }

  @ParameterizedTest
  @MethodSource("notEverything")
  void filterThatSparesSomeItems_isAccepted(Filter filter) {
    assertThatCode(() -> DeletionRequests.check(filter)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "all_of {}",
        "any_of { filters { condition {} } filters {} }",
        "not {}",
        "all_of { filters { not { any_of {} } } }"
      })
  void emptyPartOfAFilter_isRejected(String text) throws IOException {
    var filter = TextFormat.parse(text, io.heliograph.api.v1.Filter.class);

    assertThatThrownBy(() -> DeletionChecks.rejectEmptyParts(filter))
        .hasMessageContaining("has an empty part");
  }

  @Test
  void boundThatIsNotInNanoseconds_isRejected() {
    long micros = 1_790_000_000_000_000L;
    long nanos = 1_000 * micros;
    var range = io.heliograph.api.v1.TimeRange.newBuilder();

    assertThatThrownBy(() -> DeletionChecks.range(range.setEndUnixNano(micros).build()))
        .hasMessageContaining("range.end_unix_nano");
    assertThatThrownBy(() ->
            DeletionChecks.range(range.setStartUnixNano(micros).setEndUnixNano(nanos).build()))
        .hasMessageContaining("range.start_unix_nano");
    assertThat(DeletionChecks.range(range.setStartUnixNano(nanos - 1).build()))
        .isEqualTo(new TimeRange(nanos - 1, nanos));
  }

  @Test
  void caller_getsTheErrorOfAStore_orLearnsThatItStopped() {
    for (RuntimeException error :
        List.of(
            new StorageUnavailableException("full", new IOException()),
            new IllegalArgumentException())) {
      assertThatThrownBy(
              () -> PendingDeletion.await(CompletableFuture.failedFuture(error), () -> false))
          .isSameAs(error);
    }
    for (RuntimeException error :
        List.of(new CancellationException(), new IllegalStateException())) {
      assertThatThrownBy(
              () -> PendingDeletion.await(CompletableFuture.failedFuture(error), () -> false))
          .hasMessageStartingWith("UNAVAILABLE: deletion did not complete");
    }
  }

  @Test
  void callerThatDisconnects_leavesTheDeletionRunning() {
    CompletableFuture<Void> deletion = new CompletableFuture<>();

    assertThatThrownBy(() -> PendingDeletion.await(deletion, () -> true)).hasMessage("CANCELLED");
    assertThat(deletion).isNotDone();
  }
}
