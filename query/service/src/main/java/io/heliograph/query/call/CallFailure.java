package io.heliograph.query.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.paging.StoreBehindException;
import io.heliograph.storage.remote.RemoteReadException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps all failures of a call to gRPC statuses. */
public final class CallFailure {

  private static final Logger log = LoggerFactory.getLogger(CallFailure.class);

  private CallFailure() {}

  /** Returns the status for an exception. Logs unexpected exceptions. */
  public static StatusRuntimeException of(Throwable problem) {
    return switch (problem) {
      case StatusRuntimeException known -> known;
      case StorageException e -> status(e).asRuntimeException();
      case StoreBehindException e ->
          Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException();
      case SearchBudgetExceededException e ->
          Status.DEADLINE_EXCEEDED.withDescription(e.getMessage()).asRuntimeException();
      case EvaluationException e ->
          Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException();
      case InterruptedException e -> {
        Thread.currentThread().interrupt();
        yield Status.UNAVAILABLE
            .withDescription("the server is shutting down")
            .asRuntimeException();
      }
      // Stores throw this for an invalid query: an unknown field, a cursor from another search, a
      // malformed expression.
      case IllegalArgumentException e ->
          ApiErrors.invalid("request", String.valueOf(e.getMessage()));
      default -> {
        log.error("a query failed", problem);
        yield Status.INTERNAL
            .withDescription("the query failed: " + problem.getClass().getSimpleName())
            .asRuntimeException();
      }
    };
  }

  private static Status status(StorageException error) {
    return switch (error) {
      case CorruptFileException remoteFailure when RemoteReadException.isCauseOf(remoteFailure) ->
          Status.UNAVAILABLE.withDescription(remoteFailure.getMessage());
      case CorruptFileException corrupt -> Status.DATA_LOSS.withDescription(corrupt.getMessage());
      case UnknownVersionException unknown ->
          Status.FAILED_PRECONDITION.withDescription(unknown.getMessage());
      case StorageUnavailableException unavailable ->
          Status.UNAVAILABLE.withDescription(unavailable.getMessage());
      case CapacityExceededException exceeded ->
          Status.RESOURCE_EXHAUSTED.withDescription(exceeded.getMessage());
    };
  }
}
