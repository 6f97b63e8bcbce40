package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.heliograph.api.v1.ListRolloutsRequest;
import io.heliograph.api.v1.ListRolloutsResponse;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.PodServiceGrpc;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.tenant.ServiceScope;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All calls run on the test's thread, and a query ends only when the test ends it. */
class SharedResponsesTest {

  private static final ListStatesResponse SMALL = ListStatesResponse.getDefaultInstance();
  private static final ListStatesResponse LARGE =
      ListStatesResponse.newBuilder()
          .addStates(SubjectState.newBuilder().setReason("x".repeat(10_000)))
          .build();

  private final List<StreamObserver<ListStatesResponse>> queries = new ArrayList<>();
  private int rolloutQueries;
  private Instant now = Instant.EPOCH;
  private Server server;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws IOException {
    var service =
        new StateServiceGrpc.StateServiceImplBase() {
          @Override
          public void listStates(
              ListStatesRequest request, StreamObserver<ListStatesResponse> responses) {
            queries.add(responses);
          }
        };
    var pods =
        new PodServiceGrpc.PodServiceImplBase() {
          @Override
          public void listRollouts(
              ListRolloutsRequest request, StreamObserver<ListRolloutsResponse> responses) {
            rolloutQueries++;
          }
        };
    String name = InProcessServerBuilder.generateName();
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addService(service)
            .addService(pods)
            .intercept(new SharedResponses(100_000, () -> now, Runnable::run))
            .build()
            .start();
    channel = InProcessChannelBuilder.forName(name).directExecutor().build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  private Future<ListStatesResponse> request() {
    return request("user-agent", "any");
  }

  private Future<ListStatesResponse> request(String header, String value) {
    return StateServiceGrpc.newFutureStub(sharing(header, value))
        .listStates(ListStatesRequest.getDefaultInstance());
  }

  private Channel sharing(String header, String value) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("cache-control", Metadata.ASCII_STRING_MARSHALLER), "max-age=60");
    headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private void respond(ListStatesResponse response) {
    queries.getLast().onNext(response);
    queries.getLast().onCompleted();
  }

  @Test
  void thirty_viewers_cause_one_query_in_ten_seconds() {
    List<Future<ListStatesResponse>> waiting = Stream.generate(this::request).limit(29).toList();
    now = now.plusSeconds(9);
    respond(LARGE);

    assertThat(waiting).allSatisfy(one -> assertThat(one.resultNow()).isSameAs(LARGE));
    assertThat(request().resultNow()).isSameAs(LARGE);
    assertThat(queries).hasSize(1);
    now = now.plusSeconds(1);
    assertThat(request()).isNotDone();
  }

  @Test
  void thirty_viewers_cause_one_query_of_rollouts() {
    var pods = PodServiceGrpc.newFutureStub(sharing("user-agent", "any"));
    for (int viewer = 0; viewer < 30; viewer++) {
      var _ = pods.listRollouts(ListRolloutsRequest.getDefaultInstance());
    }

    assertThat(rolloutQueries).isOne();
  }

  @Test
  void other_callers_and_strong_reads_run_their_own_query() {
    var _ = request();
    respond(LARGE);

    assertThat(request("x-scope-orgid", "other")).isNotDone();
    assertThat(request(ServiceScope.HEADER, "team;cart")).isNotDone();
    assertThat(request(ServiceFilter.HEADER, "team=shop")).isNotDone();
    assertThat(request("x-heliograph-consistency", "strong")).isNotDone();
    assertThat(request("cache-control", "no-cache")).isNotDone();
    assertThat(queries).hasSize(6);
  }

  @Test
  void small_truncated_and_oversized_responses_are_not_kept() {
    ListStatesResponse.Builder truncated = LARGE.toBuilder();
    truncated.getStatisticsBuilder().getCoveredBuilder().setEndUnixNano(1);
    for (var response :
        List.of(SMALL, truncated.build(), LARGE.toBuilder().mergeFrom(LARGE).build(), SMALL)) {
      assertThat(request()).isNotDone();
      respond(response);
    }
  }

  @Test
  void small_response_that_needed_much_data_is_kept() {
    ListStatesResponse.Builder costly = SMALL.toBuilder();
    costly.getStatisticsBuilder().setBytesDecoded(7_000_000);
    var _ = request();
    respond(costly.build());

    assertThat(request().resultNow()).isEqualTo(costly.build());
    assertThat(queries).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void waiting_request_runs_if_the_first_fails_or_is_cancelled(boolean isCancelled) {
    Future<ListStatesResponse> first = request();
    Future<ListStatesResponse> second = request();
    if (isCancelled) {
      first.cancel(true);
    } else {
      queries.getFirst().onError(Status.UNAVAILABLE.asException());
    }
    respond(LARGE);

    assertThat(second.resultNow()).isSameAs(LARGE);
  }
}
