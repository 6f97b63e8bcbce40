package io.heliograph.tracestore.red;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.trace.SpanPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceCallsTest {

  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int CLIENT = 3;
  private static final int PRODUCER = 4;
  private static final int CONSUMER = 5;

  private static final int NONE = TraceCalls.NONE;
  private static final int SHOP = 10;
  private static final int BILLING = 11;
  private static final int STOCK = 12;
  private static final int ADDRESS = 20;
  private static final int TOPIC = 21;
  private static final int DATABASE = 22;

  private static final Map<Integer, SpanPeer.Type> TYPES =
      Map.of(
          NONE, SpanPeer.Type.NONE,
          ADDRESS, SpanPeer.Type.EXTERNAL,
          TOPIC, SpanPeer.Type.MESSAGING,
          DATABASE, SpanPeer.Type.DATABASE);

  private record Added(int service, int kind, int peer) {}

  private final List<Added> spans = new ArrayList<>();

  private void add(int service, int kind, int peer) {
    spans.add(new Added(service, kind, peer));
  }

  /** Each call as "span/callee's span: from to peer". */
  private List<String> calls(int... parents) {
    TraceCalls calls =
        new TraceCalls(
            spans.stream().mapToInt(Added::service).toArray(),
            spans.stream().mapToInt(Added::kind).toArray());
    for (int span = 0; span < spans.size(); span++) {
      Added added = spans.get(span);
      if (SpanPeer.isPossible(added.kind())) {
        SpanPeer.Role role =
            added.kind() == CONSUMER ? SpanPeer.Role.CONSUMER : SpanPeer.Role.CALLER;
        calls.peer(span, role, TYPES.getOrDefault(added.peer(), SpanPeer.Type.NONE), added.peer());
      }
    }
    List<String> found = new ArrayList<>();
    calls.find(
        parents,
        span -> span,
        span -> span,
        (span, callee, from, to, peer) ->
            found.add("%d/%d: %d %d %d".formatted(span, callee, from, to, peer)));
    return found;
  }

  @Test
  void client_withServerBelow_isOneCall() {
    add(SHOP, CLIENT, ADDRESS);
    add(BILLING, SERVER, NONE);
    add(BILLING, INTERNAL, NONE);
    assertThat(calls(NONE, 0, 1)).containsExactly("0/1: 10 11 20");
  }

  @Test
  void client_withoutServer_callsItsPeer() {
    add(SHOP, CLIENT, ADDRESS);
    add(SHOP, CLIENT, NONE);
    assertThat(calls(NONE, NONE)).containsExactly("0/0: 10 -1 20");
  }

  @Test
  void client_ofItsOwnService_callsItself() {
    add(SHOP, CLIENT, NONE);
    add(SHOP, SERVER, NONE);
    assertThat(calls(NONE, 0)).containsExactly("0/1: 10 10 -1");
  }

  @Test
  void client_withChildrenOfTwoServices_isTwoCalls() {
    add(SHOP, CLIENT, ADDRESS);
    add(BILLING, SERVER, NONE);
    add(BILLING, SERVER, NONE);
    add(STOCK, SERVER, NONE);
    assertThat(calls(NONE, 0, 0, 0)).containsExactly("3/3: 10 12 -1", "0/1: 10 11 20");
  }

  @Test
  void span_belowAnotherServiceWithoutClient_isACall() {
    add(SHOP, INTERNAL, NONE);
    add(BILLING, SERVER, NONE);
    add(SHOP, INTERNAL, NONE);
    assertThat(calls(NONE, 0, 0)).containsExactly("1/1: 10 11 -1");
  }

  @Test
  void message_isACallToItsDestination_andOneToEachConsumer() {
    add(SHOP, PRODUCER, TOPIC);
    add(BILLING, CONSUMER, TOPIC);
    add(STOCK, CONSUMER, NONE);
    assertThat(calls(NONE, 0, 0))
        .containsExactlyInAnyOrder("0/0: 10 21 -1", "1/1: 21 11 -1", "2/2: 21 12 -1");
  }

  @Test
  void nestedClients_areOneCall_thatInheritsTheOuterPeer() {
    add(SHOP, CLIENT, ADDRESS);
    add(SHOP, CLIENT, NONE);
    add(STOCK, SERVER, NONE);
    assertThat(calls(NONE, 0, 1)).containsExactly("1/2: 10 12 20");
  }

  @Test
  void query_overHttp_isOneCallToTheDatabase() {
    add(SHOP, CLIENT, DATABASE);
    add(SHOP, CLIENT, ADDRESS);
    assertThat(calls(NONE, 0)).containsExactly("0/0: 10 -1 22");
  }

  @Test
  void queue_inADatabase_isACallToEach() {
    add(SHOP, PRODUCER, TOPIC);
    add(SHOP, CLIENT, DATABASE);
    assertThat(calls(NONE, 0)).containsExactly("0/0: 10 21 -1", "1/1: 10 -1 22");
  }

  @Test
  void batchOfMessages_countsEachMessageButNotTheBatch() {
    add(STOCK, CONSUMER, TOPIC);
    add(STOCK, CONSUMER, TOPIC);
    add(STOCK, CONSUMER, TOPIC);
    assertThat(calls(NONE, 0, 0)).containsExactly("1/1: 21 12 -1", "2/2: 21 12 -1");
  }
}
