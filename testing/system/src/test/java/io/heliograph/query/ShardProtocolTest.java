package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.reflect.Reflection;
import io.heliograph.analysis.Analyses;
import io.heliograph.query.shard.ServedMethods;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardRound;
import io.heliograph.query.shard.ShardSession;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.shard.transport.ReplicaReport;
import io.heliograph.query.shard.transport.ShardProtocol;
import io.heliograph.query.shard.transport.ShardRequest;
import io.heliograph.query.shard.transport.ShardResponse;
import io.heliograph.retention.RetentionApi;
import io.heliograph.retention.RetentionHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shards are upgraded first, so they must serve the calls of the previous release's front servers.
 * Those calls are recorded in {@code previous-shard-protocol.txt}. The test writes the record of
 * these sources, which replaces that file after a release.
 */
class ShardProtocolTest {

  private static final Path PREVIOUS = Path.of("src/test/resources/previous-shard-protocol.txt");
  private static final Path CURRENT = Path.of("target/shard-protocol.txt");

  @Test
  void shards_serve_the_calls_of_the_previous_release(@TempDir Path directory) throws IOException {
    Map<String, ShardMethod> served = ServedMethods.byName(methods(directory));
    Files.writeString(
        CURRENT, schema(served, name -> name.startsWith(ShardProtocol.VERSION)).text());
    WireSchema previous = WireSchema.parse(Files.readString(PREVIOUS));

    WireSchema present = schema(served, name -> previous.defines(WireSchema.METHOD + name));

    assertThat(WireCompatibility.problems(previous, present))
        .as("changes that need a method marked with forPreviousRelease; see CONTRIBUTING.md")
        .isEmpty();
  }

  /** The methods of a server with all features. */
  private static List<ShardMethod> methods(Path directory) {
    RetentionHost unused =
        Reflection.newProxy(
            RetentionHost.class,
            (_, method, _) -> {
              throw new AssertionError("listing the shard methods called " + method);
            });
    try (QueryFixture server =
        new QueryFixture(directory, QueryFixture.Setup.DEFAULT.with(_ -> Analyses.features()))) {
      List<ShardMethod> methods = new ArrayList<>(server.shardMethods());
      RetentionApi.feature(unused).shardMethods().get().forEach(methods::add);
      return methods;
    }
  }

  private static WireSchema schema(Map<String, ShardMethod> served, Predicate<String> isWanted) {
    WireSchemaBuilder schema = new WireSchemaBuilder();
    ShardCodecs plain = ShardCodecs.DEFAULT;
    String call = ShardProtocol.CALL.getFullMethodName();
    String probe = ShardProtocol.PROBE.getFullMethodName();
    schema.method(call, "grpc", ShardRequest.class, ShardResponse.class, plain);
    schema.method(probe, "grpc", ReplicaReport.class, ReplicaReport.class, plain);
    new TreeMap<>(Maps.filterKeys(served, isWanted::test))
        .forEach((name, method) -> {
          ShardMethod.Signature<?, ?> wire = method.signature();
          schema.method(name, kind(method), wire.request(), wire.result(), wire.codecs());
        });
    return schema.build();
  }

  private static String kind(ShardMethod method) {
    return switch (method) {
      case ShardCall<?, ?> _ -> "call";
      case ShardSession<?, ?, ?> _ -> "session";
      case ShardRound<?, ?, ?> _ -> "round";
      case ShardStream<?, ?> _ -> "stream";
    };
  }
}
