package io.heliograph.query.shard.transport;

import com.google.common.base.Throwables;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;

/** The gRPC methods between shards, and their error conventions. */
public final class ShardProtocol {

  public static final String SERVICE = "heliograph.internal.ShardService";

  /**
   * Starts the method name in each call of a front server or a receiver. Raise it with the first
   * change of a method after a release.
   *
   * <p>A server ignores the components that it does not know. An older shard could thus run a
   * deletion without a new restriction, and delete too much. It does not know "2:logs.delete",
   * however, so it rejects the call before it runs anything.
   *
   * <p>Shard servers omit the version when they copy data from each other and from shard 0, because
   * either side may be the newer one.
   */
  public static final String VERSION = "2:";

  /** Ends the status of a server that lacks a method, or cannot decode a request. */
  public static final String OUTDATED = "; upgrade this server";

  /** The size limit of a request or a partial result. */
  public static final int MESSAGE_BYTES_MAX = 256 << 20;

  /** A stream carries one call: its first request, any further rounds, and their responses. */
  public static final MethodDescriptor<ShardRequest, ShardResponse> CALL =
      MethodDescriptor.newBuilder(
              new Encoding<>(ShardRequest.class), new Encoding<>(ShardResponse.class))
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .setFullMethodName(SERVICE + "/Call")
          .build();

  /** The health probe: the caller sends its report and receives the replica's. */
  public static final MethodDescriptor<ReplicaReport, ReplicaReport> PROBE =
      MethodDescriptor.newBuilder(
              new Encoding<>(ReplicaReport.class), new Encoding<>(ReplicaReport.class))
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(SERVICE + "/Roster")
          .build();

  /**
   * Marks a failure of the query, which another replica would repeat. A status without this trailer
   * is a failure of the replica or the network.
   */
  private static final Metadata.Key<String> QUERY_FAILURE =
      Metadata.Key.of("x-heliograph-failure", Metadata.ASCII_STRING_MARSHALLER);

  /** The {@link WarningKind} of an exceeded budget. */
  private static final Metadata.Key<String> WARNING_KIND =
      Metadata.Key.of("x-heliograph-warning-kind", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<byte[]> DETAILS =
      Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private static final String BUDGET = "budget";
  private static final String MEMORY = "memory";
  private static final String STATUS = "status";

  private static final Set<Status.Code> REPLICA_FAILURE_CODES =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED, Status.Code.CANCELLED);

  private ShardProtocol() {}

  /** The status with which a shard reports an exception. */
  public static StatusRuntimeException failure(Throwable problem) {
    StatusRuntimeException failure = CallFailure.of(problem);
    Metadata trailers =
        details(failure.getTrailers() == null ? new Metadata() : failure.getTrailers());
    if (problem instanceof SearchBudgetExceededException exceeded) {
      trailers.put(WARNING_KIND, exceeded.kind().name());
      trailers.put(QUERY_FAILURE, BUDGET);
    } else if (problem instanceof CapacityExceededException) {
      trailers.put(QUERY_FAILURE, MEMORY);
    } else if (!REPLICA_FAILURE_CODES.contains(failure.getStatus().getCode())) {
      trailers.put(QUERY_FAILURE, STATUS);
    }
    return failure.getStatus().asRuntimeException(trailers);
  }

  /** The exception for the caller; empty if the replica failed, so that another may succeed. */
  static Optional<RuntimeException> queryFailure(Status status, Metadata trailers) {
    String description = String.valueOf(status.getDescription());
    return Optional.ofNullable(trailers.get(QUERY_FAILURE))
        .map(kind ->
            switch (kind) {
              case BUDGET -> new SearchBudgetExceededException(warning(description, trailers));
              case MEMORY -> new CapacityExceededException(description);
              default -> status.asRuntimeException(details(trailers));
            });
  }

  private static Warning warning(String text, Metadata trailers) {
    return WarningKind.named(String.valueOf(trailers.get(WARNING_KIND))).warning(text);
  }

  /** Describes the failure of a replica, with its cause, such as a refused connection. */
  static String describe(Status status) {
    String text =
        status.getDescription() == null ? status.getCode().name() : status.getDescription();
    if (String.valueOf(status.getDescription()).endsWith(OUTDATED)) {
      return "it runs an older release than this server; finish the upgrade";
    }
    return status.getCause() == null
        ? text
        : text + ": " + Throwables.getRootCause(status.getCause()).getMessage();
  }

  private static Metadata details(Metadata trailers) {
    Metadata details = new Metadata();
    details.merge(trailers, Set.of(DETAILS));
    return details;
  }

  private record Encoding<T>(Class<T> type) implements MethodDescriptor.Marshaller<T> {

    @Override
    public InputStream stream(T message) {
      return new Encoded(ShardCodecs.DEFAULT.of(type).encode(message));
    }

    @Override
    public T parse(InputStream stream) {
      try {
        return ShardCodecs.DEFAULT.of(type).decode(stream.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** gRPC avoids one copy of a message if it knows the length. */
  private static final class Encoded extends ByteArrayInputStream implements KnownLength {
    Encoded(byte[] bytes) {
      super(bytes);
    }
  }
}
