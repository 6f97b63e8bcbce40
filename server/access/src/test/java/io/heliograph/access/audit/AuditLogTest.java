package io.heliograph.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.access.audit.AuditEvent.Kind;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AuditLogTest {

  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

  private final List<String> written = Collections.synchronizedList(new ArrayList<>());

  private boolean write(byte[] request) {
    try {
      ExportLogsServiceRequest.parseFrom(request)
          .getResourceLogs(0)
          .getScopeLogs(0)
          .getLogRecordsList()
          .forEach(record -> written.add(record.getBody().getStringValue()));
      return true;
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static AuditEvent event(Kind kind, String action) {
    return new AuditEvent(kind, "p", "id", "t", action, "", AuditEvent.OK, "");
  }

  @Test
  void event_waits_while_the_log_rejects_writes() {
    AtomicInteger attempts = new AtomicInteger();
    try (AuditLog audit =
        AuditLog.start(request -> attempts.incrementAndGet() > 1 && write(request), true, CLOCK)) {
      assertThat(audit.record(event(Kind.CHANGE, "delete")).join()).isTrue();
    }

    assertThat(written).containsExactly("p: delete in t: ok");
  }

  @Test
  void queries_can_be_excluded() {
    try (AuditLog audit = AuditLog.start(this::write, false, CLOCK)) {
      audit.note(event(Kind.QUERY, "search"));
      audit.note(event(Kind.CHANGE, "delete"));
    }

    assertThat(written).containsExactly("p: delete in t: ok");
  }

  @Test
  void flood_leaves_room_for_changes_and_is_counted() throws InterruptedException {
    CountDownLatch writing = new CountDownLatch(1);
    CountDownLatch disk = new CountDownLatch(1);
    AuditLog.Sink slow =
        request -> {
          writing.countDown();
          disk.await();
          return write(request);
        };
    try (AuditLog audit = AuditLog.start(slow, true, CLOCK)) {
      audit.note(event(Kind.CHANGE, "first"));
      writing.await();
      for (Kind kind : List.of(Kind.REFUSAL, Kind.QUERY)) {
        IntStream.range(0, AuditLog.WAITING_MAX).forEach(i -> audit.note(event(kind, kind.name())));
      }
      audit.note(event(Kind.CHANGE, "delete"));
      disk.countDown();
    }

    assertThat(written)
        .filteredOn(line -> line.contains("REFUSAL"))
        .hasSize(AuditLog.REJECTIONS_PER_SECOND_MAX);
    assertThat(written)
        .anyMatch(line -> line.startsWith("6000 events were dropped"))
        .endsWith("p: delete in t: ok");
  }
}
