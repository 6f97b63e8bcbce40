package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.storage.ServiceNames;
import io.heliograph.storage.TenantScope;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.RedRequest;
import io.heliograph.tracestore.catalogue.ServiceRequests;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.rollup.ReleasedRollups;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests of a service without server and consumer spans are its runs. */
class JobRunsTest {

  private static final Steps ALL_TIME = new Steps(TimeRange.ALL, 0);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final TestStore store = new TestStore(TestStore.SMALL, files);
  private int traces;

  @AfterEach
  void close() {
    store.close();
  }

  private static Span internal(long trace, long id, long parent) {
    return TestSpans.span(trace, id, parent).toBuilder()
        .setKind(SpanKind.SPAN_KIND_INTERNAL)
        .setName("work")
        .build();
  }

  /** Sends a trace with a root of the given kind, and two nested internal spans. */
  private void sendTrace(String service, SpanKind kind) {
    Span root = internal(++traces, 1, 0).toBuilder().setKind(kind).build();
    store.send(
        TestSpans.request(service, List.of(root, internal(traces, 2, 1), internal(traces, 3, 2))));
    store.checkpoint();
    store.tick();
  }

  private void rollUp() {
    store.pass(Duration.ofMinutes(2));
    store.checkpoint();
    store.tick();
    store.rollUp();
  }

  private Listing<ServiceRequests> read(Optional<String> service) {
    return store
        .read(budget ->
            store
                .store()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .serviceOverview(Optional.empty(), service, Optional.empty(), ALL_TIME))
        .services();
  }

  private static List<String> rows(Listing<ServiceRequests> services) {
    return services.entries().stream()
        .map(one ->
            "%s %d%s"
                .formatted(
                    one.stored().name(), one.total().spanCount(), one.areRoots() ? " roots" : ""))
        .toList();
  }

  private static int pagesRead(Listing<?> listing) {
    return listing.outcome().statistics().pagesDecoded();
  }

  @Test
  void eachRunCountsOnce_withAndWithoutRollups() {
    sendTrace("job", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("job", SpanKind.SPAN_KIND_UNSPECIFIED);
    Span zeroParent =
        internal(++traces, 1, 0).toBuilder()
            .setParentSpanId(ByteString.copyFrom(new byte[8]))
            .build();
    store.send(TestSpans.request("job", List.of(zeroParent, internal(++traces, 2, 9))));
    sendTrace("shop", SpanKind.SPAN_KIND_SERVER);
    sendTrace("shop", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("without-runs", SpanKind.SPAN_KIND_CLIENT);
    List<String> expected = List.of("job 3 roots", "shop 1", "without-runs 2");
    assertThat(rows(read(Optional.empty()))).isEqualTo(expected);

    rollUp();
    assertThat(rows(read(Optional.empty()))).isEqualTo(expected);
    assertThat(pagesRead(read(Optional.empty()))).isZero();
    assertThat(rows(read(Optional.of("job")))).containsExactly("job 3 roots");
  }

  @Test
  void rollupWithoutRoles_isScannedOnlyForJobs_untilItIsRebuilt() throws IOException {
    sendTrace("job", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("shop", SpanKind.SPAN_KIND_SERVER);
    rollUp();
    ReleasedRollups.downgrade(files.path("/traces"));
    store.reopen();

    assertThat(rows(read(Optional.empty()))).containsExactly("job 1 roots", "shop 1");
    assertThat(pagesRead(read(Optional.of("shop")))).isZero();
    store.rollUp();
    assertThat(rows(read(Optional.empty()))).containsExactly("job 1 roots", "shop 1");
    assertThat(pagesRead(read(Optional.empty()))).isZero();
  }

  @Test
  void shardOfTheRelease_makesAllInternalSpansCount_andAFilteredResultIncomplete() {
    sendTrace("job", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("shop", SpanKind.SPAN_KIND_SERVER);
    Filter work = Filter.equal(Field.intrinsic("name"), Value.of("work"));

    Listing<ServiceRequests> all =
        store.read(budget -> jobInMixedCluster(Optional.empty(), budget));
    assertThat(rows(all)).containsExactly("job 6");
    assertThat(all.outcome().warnings()).isEmpty();
    Listing<ServiceRequests> filtered =
        store.read(budget -> jobInMixedCluster(Optional.of(work), budget));
    assertThat(rows(filtered)).containsExactly("job 1 roots");
    assertThat(filtered.outcome().warnings()).singleElement().asString().contains("upgraded");
  }

  /** Reads the store as two shards, of which one has only the components of release 77075f8. */
  private Listing<ServiceRequests> jobInMixedCluster(Optional<Filter> filter, SearchBudget budget) {
    RedRequest released =
        new RedRequest.ByService(
            Optional.empty(), ALL_TIME, false, Optional.empty(), Optional.empty());
    return new RedCatalogue(
            request ->
                List.of(
                    store.store().sums(TenantScope.all(TestStore.TENANT), request, false, budget),
                    store.store().sums(TenantScope.all(TestStore.TENANT), released, false, budget)),
            ServiceNames.NONE,
            true,
            budget)
        .serviceOverview(Optional.empty(), Optional.of("job"), filter, ALL_TIME)
        .services();
  }
}
