package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.receiver.ingest.IngestPolicy;
import io.heliograph.receiver.ingest.RateLimit;
import io.heliograph.receiver.ingest.RedactionCount;
import io.heliograph.receiver.redaction.RedactionAction;
import io.heliograph.receiver.redaction.RedactionRule;
import io.heliograph.receiver.redaction.RuleRedaction;
import io.netty.util.internal.ThreadExecutorMap;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests at which stage of ingestion redaction is applied and counted. */
final class RedactedIngestTest {

  private static IngestPolicy policy(RedactionRule.Target target) {
    RedactionRule rule = new RedactionRule("rule", target, RedactionAction.MASK);
    return new IngestPolicy(RateLimit.NONE, new RuleRedaction(List.of(rule), () -> new byte[0]));
  }

  @Test
  void request_thatIsRepeated_isCountedOnce_andItsMemoryReturned() {
    IngestPolicy policy = policy(new RedactionRule.Keys(List.of("service.name")));
    byte[] body = Requests.traces(1).toByteArray();
    try (OpenReceiver open = OpenReceiver.open(policy)) {
      open.log.reject(
          new AppendResult.Rejected(AppendResult.Reason.FAILING, Duration.ofSeconds(1)));
      open.post("/v1/traces", body, "Content-Type", "application/x-protobuf");
      open.log.accept();
      open.post("/v1/traces", body, "Content-Type", "application/x-protobuf");

      assertThat(open.log.onlyPayload()).asString().contains("[REDACTED]");
      assertThat(policy.redactions("default"))
          .containsExactly(new RedactionCount("rule", "mask", 1));
      assertThat(open.receiver.inFlightBytes()).isZero();
    }
  }

  @Test
  void smallRequest_byGrpc_isNotRedactedOnAnEventLoop() {
    List<Boolean> isOnLoop = new CopyOnWriteArrayList<>();
    RedactionRule.Words words = RedactionRule.Words.matching("a");
    IngestPolicy policy =
        policy(
            new RedactionRule.Words(() -> {
              isOnLoop.add(ThreadExecutorMap.currentExecutor() != null);
              return words.finders().get();
            }));
    isOnLoop.clear();
    try (OpenReceiver open = OpenReceiver.open(policy)) {
      var _ = TraceServiceGrpc.newBlockingStub(open.channel).export(Requests.traces(1));

      assertThat(isOnLoop).containsExactly(false);
    }
  }
}
