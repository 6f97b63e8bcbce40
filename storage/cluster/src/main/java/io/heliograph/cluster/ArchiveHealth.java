package io.heliograph.cluster;

import com.google.common.base.Ascii;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.List;

/**
 * The state of a server's backups, as sent in its heartbeats. Each server notices only the failures
 * of its own requests, so no single one knows the state of its shard. Immutable.
 *
 * @param snapshotUnixNanos the time of the newest snapshot that the server knows; 0 if none
 * @param logUnixNanos the time until which the shard's log is uploaded; 0 if it is not uploaded
 * @param errors the object store tasks that are failing, one line each; long lines are truncated
 */
public record ArchiveHealth(long snapshotUnixNanos, long logUnixNanos, List<String> errors) {

  private static final int ERROR_LENGTH_MAX = 300;

  public ArchiveHealth {
    errors = errors.stream().map(error -> Ascii.truncate(error, ERROR_LENGTH_MAX, "...")).toList();
  }

  void encode(ByteOutput out) {
    out.u64(snapshotUnixNanos);
    out.u64(logUnixNanos);
    out.list(errors, out::string);
  }

  static ArchiveHealth decode(ByteInput in) {
    long snapshotUnixNanos = in.u64();
    long logUnixNanos = in.u64();
    List<String> errors = in.list(in::string);
    return new ArchiveHealth(snapshotUnixNanos, logUnixNanos, errors);
  }
}
