package io.heliograph.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.heliograph.analysis.Analyses;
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
import io.heliograph.testkit.release.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** During a rolling upgrade, servers of a release and of these sources call each other. */
class ReleasedShardProtocolTest {

  @Test
  void every_released_method_sends_compatible_types(@TempDir Path directory) throws IOException {
    WireSchema present = schema(methods(directory));
    for (Path file : Releases.files("shard-protocol.txt", present.text().getBytes(UTF_8))) {
      assertThat(WireCompatibility.problems(WireSchema.parse(Files.readString(file)), present))
          .as("changes that break a rolling upgrade from %s", Releases.of(file))
          .isEmpty();
    }
  }

  /** The methods of a server with all features. */
  static List<ShardMethod> methods(Path directory) {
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

  private static WireSchema schema(List<ShardMethod> methods) {
    WireSchemaBuilder schema = new WireSchemaBuilder();
    ShardCodecs plain = ShardCodecs.DEFAULT;
    String call = ShardProtocol.CALL.getFullMethodName();
    String probe = ShardProtocol.PROBE.getFullMethodName();
    schema.method(call, "grpc", ShardRequest.class, ShardResponse.class, plain);
    schema.method(probe, "grpc", ReplicaReport.class, ReplicaReport.class, plain);
    for (ShardMethod method : methods) {
      ShardMethod.Signature<?, ?> wire = method.signature();
      schema.method(wire.name(), kind(method), wire.request(), wire.result(), wire.codecs());
    }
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
