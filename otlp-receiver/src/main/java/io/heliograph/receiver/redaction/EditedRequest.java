package io.heliograph.receiver.redaction;

import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Applies edits to a request, in order from its first byte to its last. The request is copied only
 * once there is an edit. An <i>index</i> refers to the original request, a <i>position</i> to the
 * copy.
 *
 * <p>Confined to one thread.
 */
final class EditedRequest {

  /**
   * The copy has the request's size divided by this as extra room, for replacements that are longer
   * than the original.
   */
  private static final int SLACK_DIVISOR = 8;

  private final RequestBuffer original;
  private final WireWriter varint = new WireWriter(Long.BYTES * 2);
  private @Nullable RequestBuffer copy;

  /** The index up to which the original has been copied. */
  private int copied;

  private int changes;

  EditedRequest(RequestBuffer original) {
    this.original = original;
  }

  /** Number of changes so far. */
  int changes() {
    return changes;
  }

  /** The position of a byte after the last edit, assuming no further edit before it. */
  int positionOf(int index) {
    return (copy == null ? 0 : copy.length()) + index - copied;
  }

  /** Replaces {@code [from, to)}, which must lie after all earlier edits. */
  void replace(int from, int to, byte[] replacement) throws FullException {
    FullException.check(copyUpTo(from).append(replacement, 0, replacement.length));
    copied = to;
    changes++;
  }

  /**
   * Corrects the length of a field whose content was edited.
   *
   * @param lengthPosition the position of the field's length
   * @param lengthBytes the current size of the encoded length
   * @param end the index at which the field ends
   */
  void correctLength(int lengthPosition, int lengthBytes, int end) throws FullException {
    RequestBuffer target = copyUpTo(end);
    varint.reset().varintValue(target.length() - lengthPosition - lengthBytes);
    FullException.check(target.replace(lengthPosition, lengthBytes, varint.array(), varint.size()));
  }

  /** Returns the edited request. If that is a copy, the original is closed. */
  RequestBuffer finish() throws FullException {
    if (copy == null) {
      return original;
    }
    RequestBuffer result = copyUpTo(original.length());
    copy = null;
    original.close();
    return result;
  }

  /** Releases the memory of an unfinished copy. */
  void abandon() {
    if (copy != null) {
      copy.close();
    }
  }

  private RequestBuffer copyUpTo(int index) throws FullException {
    if (copy == null) {
      copy = original.another();
      copy.expect((long) original.length() + original.length() / SLACK_DIVISOR);
    }
    FullException.check(copy.append(original.bytes(), copied, index - copied));
    copied = index;
    return copy;
  }
}
