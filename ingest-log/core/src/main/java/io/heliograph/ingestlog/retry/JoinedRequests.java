package io.heliograph.ingestlog.retry;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.IngestFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Joins several export requests into one frame, and separates them again. A retry is joined with
 * other requests than its first attempt was, so each keeps its own digest.
 *
 * <p>Each request is preceded by a protobuf field that OTLP does not define. The payload is thus
 * still a valid request, also for a version that does not know the field. Thread-safe.
 */
public final class JoinedRequests {
  /*
   *   varint tag | u8 length of the field, 20 | 16 bytes digest | u32 length of the request | request
   */

  /** The bytes that joining adds per request. */
  public static final int HEADER_BYTES = 23;

  /** Field 2047, length-delimited. */
  private static final int TAG = 2047 << 3 | 2;

  private static final int FIELD_BYTES = 20;

  /**
   * The request ID of a frame with headers, and in a header the absence of a digest. No digest is
   * nil. A client cannot set a request ID, so its own bytes are never read as a header.
   */
  private static final UUID NIL = new UUID(0, 0);

  private JoinedRequests() {}

  /**
   * Returns one frame with the items of all requests, and the receive time of the last.
   *
   * @param requests at least one; all have the same kind, tenant and format version
   */
  public static IngestFrame join(List<IngestFrame> requests) {
    if (requests.size() == 1) {
      return requests.getFirst();
    }
    boolean hasDigests = requests.stream().anyMatch(request -> request.requestId() != null);
    ByteOutput out =
        new ByteOutput(
            requests.stream().mapToInt(request -> HEADER_BYTES + request.payloadLength()).sum());
    for (IngestFrame request : requests) {
      if (hasDigests) {
        out.varint(TAG);
        out.u8(FIELD_BYTES);
        out.uuid(Objects.requireNonNullElse(request.requestId(), NIL));
        out.u32(request.payloadLength());
      }
      out.bytes(request.payload(), request.payloadOffset(), request.payloadLength());
    }
    return requests
        .getLast()
        .withPayload(out.array(), 0, out.length())
        .withRequestId(hasDigests ? NIL : null);
  }

  /**
   * Returns the requests of a frame, which share its payload array. A frame with malformed headers
   * counts as one request without a digest, so that its valid items are stored.
   */
  public static List<IngestFrame> separate(IngestFrame frame) {
    if (!NIL.equals(frame.requestId())) {
      return List.of(frame);
    }
    try {
      return read(frame);
    } catch (CorruptBytesException e) {
      return List.of(frame.withRequestId(null));
    }
  }

  private static List<IngestFrame> read(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    List<IngestFrame> requests = new ArrayList<>();
    do {
      if (in.varint() != TAG || in.u8() != FIELD_BYTES) {
        throw new CorruptBytesException("a joined request has no header");
      }
      UUID digest = in.uuid();
      int length = in.u32();
      requests.add(
          frame
              .withPayload(frame.payload(), in.skip(length), length)
              .withRequestId(digest.equals(NIL) ? null : digest));
    } while (in.remaining() > 0);
    return requests;
  }
}
