package io.heliograph.query.call;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import com.google.rpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Duration;

/** RESOURCE_EXHAUSTED with RetryInfo: the same call may succeed later. */
final class RetryableRejection extends StatusRuntimeException {

  private static final long serialVersionUID = 1L;

  private RetryableRejection(StatusRuntimeException error) {
    super(error.getStatus(), error.getTrailers());
  }

  /** The kinds of rejection. Clients get the name as the reason of an {@link ErrorInfo}. */
  enum Kind {
    RATE_LIMITED,
    QUEUE_FULL,
    NO_FREE_SLOT
  }

  static RetryableRejection of(Kind kind, String description, Duration retryAfter) {
    RetryInfo.Builder retry = RetryInfo.newBuilder();
    retry
        .getRetryDelayBuilder()
        .setSeconds(retryAfter.toSeconds())
        .setNanos(retryAfter.toNanosPart());
    return new RetryableRejection(
        StatusProto.toStatusRuntimeException(
            Status.newBuilder()
                .setCode(Code.RESOURCE_EXHAUSTED_VALUE)
                .setMessage(description)
                .addDetails(Any.pack(retry.build()))
                .addDetails(
                    Any.pack(
                        ErrorInfo.newBuilder()
                            .setDomain("heliograph")
                            .setReason(kind.name())
                            .build()))
                .build()));
  }
}
