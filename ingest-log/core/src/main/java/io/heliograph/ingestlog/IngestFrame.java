package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.tenant.TenantName;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the log, with its metadata: the raw OTLP bytes of an export request, or another
 * change.
 *
 * <p>The bytes are shared, never copied. A caller that appends a frame must not modify the payload
 * array afterwards. A caller that receives a frame from the log may read the payload until the call
 * returns (with a {@link LogReader}, until the next poll), and must not modify it.
 *
 * @param kind the type of the payload
 * @param tenant the tenant that sent it, a valid {@link TenantName}
 * @param receivedUnixNanos when the receiver had the whole request, in nanoseconds since the epoch
 * @param formatVersion version of the payload's encoding, chosen by the receiver, 0 to 65,535
 * @param payload array that holds the uncompressed export request
 * @param payloadOffset index of the payload's first byte in {@code payload}
 * @param payloadLength the payload's length in bytes, at most {@link #PAYLOAD_BYTES_MAX}
 * @param requestId identifies the change for a caller that waits for its outcome or retries it;
 *     null if no caller does. For an export request, its digest
 */
// The array is deliberate: frames pass from socket to store without a copy, and are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record IngestFrame(
    FrameKind kind,
    String tenant,
    long receivedUnixNanos,
    int formatVersion,
    byte[] payload,
    int payloadOffset,
    int payloadLength,
    @Nullable UUID requestId) {

  /** An OTLP export request's protobuf bytes. Some of its items may not be valid. */
  public static final int OTLP_PROTOBUF = 1;

  /**
   * An OTLP export request whose items the receiver found all valid, so stores need not check them.
   */
  public static final int VALID_OTLP_PROTOBUF = 2;

  /** Profiles, in the format of docs/format/profile-request.md. */
  public static final int PROFILE_REQUEST = 3;

  /** A flag in the format version of OTLP; see {@link #isAdmitted}. */
  private static final int ADMITTED = 1 << 8;

  /** The receiver's maximum request size, 64 MiB, plus room for growth during translation. */
  public static final int PAYLOAD_BYTES_MAX = 80 << 20;

  public IngestFrame {
    requireNonNull(kind, "kind");
    TenantName.check(tenant);
    if (formatVersion < 0 || formatVersion > 0xFFFF) {
      throw new IllegalArgumentException(
          "invalid frame format version: " + formatVersion + " (expected: 0 to 65535)");
    }
    if (payloadLength < 0 || payloadLength > PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "invalid frame payload length: "
              + payloadLength
              + " (expected: 0 to "
              + PAYLOAD_BYTES_MAX
              + ")");
    }
    if (payloadOffset < 0 || payloadOffset > payload.length - payloadLength) {
      throw new IllegalArgumentException(
          "invalid frame payload offset: "
              + payloadOffset
              + " (expected: 0 to "
              + (payload.length - payloadLength)
              + ")");
    }
  }

  /** Creates the frame of an export request. */
  public IngestFrame(
      Signal signal,
      String tenant,
      long receivedUnixNanos,
      int formatVersion,
      byte[] payload,
      int payloadOffset,
      int payloadLength) {
    this(
        FrameKind.of(signal),
        tenant,
        receivedUnixNanos,
        formatVersion,
        payload,
        payloadOffset,
        payloadLength,
        null);
  }

  /** Returns this frame with a different receive time. */
  public IngestFrame receivedAt(long unixNanos) {
    return unixNanos == receivedUnixNanos
        ? this
        : new IngestFrame(
            kind,
            tenant,
            unixNanos,
            formatVersion,
            payload,
            payloadOffset,
            payloadLength,
            requestId);
  }

  /** Returns this frame with a different payload. */
  public IngestFrame withPayload(byte[] array, int offset, int length) {
    return new IngestFrame(
        kind, tenant, receivedUnixNanos, formatVersion, array, offset, length, requestId);
  }

  /** Returns this frame with a different request ID. */
  public IngestFrame withRequestId(@Nullable UUID id) {
    return new IngestFrame(
        kind, tenant, receivedUnixNanos, formatVersion, payload, payloadOffset, payloadLength, id);
  }

  /**
   * Checks the payload against a log's size limit.
   *
   * @throws IllegalArgumentException if the payload is longer
   */
  public void requirePayloadAtMost(int bytesMax) {
    if (payloadLength > bytesMax) {
      throw new IllegalArgumentException(
          "frame payload is too large: " + payloadLength + " (expected: at most " + bytesMax + ")");
    }
  }

  /** Whether the payload is an OTLP export request, with or without invalid items. */
  public boolean isOtlp() {
    return (formatVersion & ~ADMITTED) == OTLP_PROTOBUF || isValidOtlp();
  }

  /** Whether the payload is an OTLP export request all of whose items are valid. */
  public boolean isValidOtlp() {
    return (formatVersion & ~ADMITTED) == VALID_OTLP_PROTOBUF;
  }

  /**
   * Whether the points were acknowledged without the metric store's verdict. The series limits must
   * then not drop them.
   */
  public boolean isAdmitted() {
    return (formatVersion & ADMITTED) != 0;
  }

  /** Returns this frame of points with the mark of {@link #isAdmitted}. */
  public IngestFrame admitted() {
    return new IngestFrame(
        kind,
        tenant,
        receivedUnixNanos,
        formatVersion | ADMITTED,
        payload,
        payloadOffset,
        payloadLength,
        requestId);
  }

  @Override
  public String toString() {
    return "IngestFrame[" + kind + ", " + tenant + ", " + payloadLength + " bytes]";
  }
}
