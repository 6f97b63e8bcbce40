package io.heliograph.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ResumingTailTest {

  private static final MethodDescriptor<TailLogsRequest, TailLogsResponse> TAIL =
      LogServiceGrpc.getTailLogsMethod();

  private final FakeApi first = new FakeApi();
  private final FakeApi second = new FakeApi();
  private final List<String> events = new ArrayList<>();

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  private static TailLogsResponse at(String cursor) {
    return TailLogsResponse.newBuilder().setCursor(cursor).build();
  }

  private void followUntil(String last, Duration silence) throws InterruptedException {
    ResumingTail.of(
            TailLogsRequest.getDefaultInstance(), new ResumingTail.Timing(silence, Duration.ZERO))
        .follow(
            List.of(
                () -> first.client(HeliographClient.Options.DEFAULT),
                () -> second.client(HeliographClient.Options.DEFAULT)),
            new ResumingTail.Listener() {
              @Override
              public void interrupted(Status why) {
                events.add(String.valueOf(why.getDescription()));
              }

              @Override
              public void resumed() {
                events.add("resumed");
              }
            },
            part -> events.add(part.getCursor()) && !part.getCursor().equals(last));
  }

  @Test
  void lostTail_triesEachServerWithItsLastCursor() throws InterruptedException {
    first.answerBy(
        TAIL, request -> List.of(at(request.getCursor() + "a"), at(request.getCursor() + "b")));
    second.fail(TAIL, Status.UNAVAILABLE.withDescription("behind"));

    followUntil("bb", Duration.ofHours(1));

    assertThat(events)
        .containsExactly("a", "b", "the server ended the tail", "resumed", "ba", "bb");
    assertThat(second.takeRequest())
        .isEqualTo(TailLogsRequest.newBuilder().setCursor("b").setHeartbeats(true).build());
  }

  @Test
  void unresponsiveServer_isAbandoned() throws InterruptedException {
    first.answerWithoutEnd(TAIL, at("a"));
    second.answerWithoutEnd(TAIL, at("b"));

    followUntil("b", Duration.ofMillis(200));

    assertThat(events).startsWith("a", "the server stopped responding").endsWith("resumed", "b");
  }

  @Test
  void tailThatNoServerBegins_fails() {
    first.fail(TAIL, Status.UNAVAILABLE.withDescription("first"));
    second.fail(TAIL, Status.UNAVAILABLE.withDescription("second"));

    assertThatThrownBy(() -> followUntil("", Duration.ofHours(1)))
        .hasMessage("UNAVAILABLE: second");
    assertThat(events).isEmpty();
  }

  @Test
  void rejectedCursor_isNotSentAgain() {
    first.answer(TAIL, at("a"));
    second.fail(TAIL, Status.INVALID_ARGUMENT.withDescription("cursor"));

    assertThatThrownBy(() -> followUntil("", Duration.ofHours(1)))
        .hasMessage("INVALID_ARGUMENT: cursor");
  }
}
