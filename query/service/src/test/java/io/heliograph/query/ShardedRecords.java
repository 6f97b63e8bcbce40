package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.logql.RandomLogql;
import io.heliograph.query.logql.RandomRecords;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Random log records and deletions, sent to one server and to three shards. */
public final class ShardedRecords implements AutoCloseable {

  public static final long SECOND = 1_000_000_000;
  public static final long START = Telemetry.START_UNIX_NANOS;
  private static final int SHARDS = 3;
  private static final int REQUESTS_PER_ROUND = 6;
  private static final String[] USERS = {"ann", "bob", "cy", "dee", "eve", "fay", "gus", "hal"};

  /** The fields that name a log position or a cost. */
  private static final Set<String> DIFFERENT =
      Set.of("id", "example_id", "next_cursor", "statistics");

  private final SplittableRandom random;
  private final RandomRecords records;
  private final RandomLogql queries;
  private final QueryFixture single;
  private final ShardedFixture sharded;
  private int requests;

  public ShardedRecords(Path directory, QueryFixture.Setup setup, SplittableRandom random)
      throws IOException {
    this.random = random;
    this.records = new RandomRecords(random, true);
    this.queries = new RandomLogql(random);
    this.single = new QueryFixture(Files.createDirectory(directory.resolve("single")), setup);
    this.sharded = new ShardedFixture(directory, SHARDS, setup);
  }

  /** Sends some requests. Every second round also deletes records. */
  public void round(int round) {
    for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
      send();
    }
    if (round % 2 == 1) {
      delete();
    }
  }

  /** Records of different requests never have equal times, because the shards order those. */
  private void send() {
    long unixNanos = START + random.nextInt(20) * SECOND + ++requests;
    LogsData.Builder request = records.request(unixNanos).toBuilder();
    List<LogRecord> messages = new ArrayList<>();
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      // Each shard has too few users to know that the name is a variable.
      String body = "login of user " + queries.one(USERS) + " was accepted by the gateway";
      messages.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(unixNanos + random.nextInt(3) * SECOND)
              .setBody(AnyValue.newBuilder().setStringValue(body))
              .addAttributes(Telemetry.text("took", "" + random.nextInt(50)))
              .build());
    }
    request.mergeFrom(Telemetry.logs("gateway", messages));
    single.send(Signal.LOGS, QueryFixture.TENANT, request.build());
    sharded.send(random.nextInt(SHARDS), Signal.LOGS, QueryFixture.TENANT, request.build());
    // Rows stay live until a checkpoint is due.
    Duration pause = Duration.ofSeconds(random.nextInt(8));
    single.clock.advance(pause);
    sharded.advance(pause);
    single.tick();
    sharded.tick();
  }

  private void delete() {
    DeleteLogRecordsRequest request =
        random.nextBoolean()
            ? DeleteLogRecordsRequest.newBuilder()
                .setQuery("x:" + queries.one("GET", "1", "true"))
                .build()
            : DeleteLogRecordsRequest.newBuilder()
                .setLogql("{service_name=`gateway`} |= `" + queries.one(USERS) + "`")
                .build();
    assertThat(Ticks.until(admin(sharded.front()).deleteLogRecords(request), sharded::tick))
        .isEqualTo(Ticks.until(admin(single).deleteLogRecords(request), single::tick));
  }

  private static AdminServiceFutureStub admin(QueryFixture server) {
    return AdminServiceGrpc.newFutureStub(server.channel());
  }

  /** A random time range with records. */
  public TimeRange range() {
    long start = START + random.nextInt(8) * SECOND;
    return TimeRange.newBuilder()
        .setStartUnixNano(start)
        .setEndUnixNano(start + random.nextInt(8, 30) * SECOND)
        .build();
  }

  /** Checks that the shards give the responses of the single server. */
  public <S, Q extends Message> void check(
      Function<Channel, S> stub, Q request, BiFunction<S, Q, List<? extends Message>> read) {
    assertThat(comparable(read.apply(stub.apply(sharded.front().channel()), request)))
        .as("%s: %s", request.getClass().getSimpleName(), request)
        .isEqualTo(comparable(read.apply(stub.apply(single.channel()), request)));
  }

  private static List<Message> comparable(List<? extends Message> responses) {
    return responses.stream().map(ShardedRecords::comparable).toList();
  }

  private static Message comparable(Message message) {
    Message.Builder kept = message.newBuilderForType();
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof QueryStatistics statistics) {
            assertThat(statistics.getWarningsList()).isEmpty();
          }
          if (!DIFFERENT.contains(field.getName())) {
            kept.setField(field, field.isMapField() ? value : comparableValue(value));
          }
        });
    return kept.build();
  }

  private static Object comparableValue(Object value) {
    return switch (value) {
      case Message message -> comparable(message);
      case List<?> list -> list.stream().map(ShardedRecords::comparableValue).toList();
      default -> value;
    };
  }

  @Override
  public void close() {
    single.close();
    sharded.close();
  }
}
