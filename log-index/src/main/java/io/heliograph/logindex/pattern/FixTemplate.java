package io.heliograph.logindex.pattern;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.text.FixFields;
import org.jspecify.annotations.Nullable;

/**
 * Writes the template of a FIX message.
 *
 * <p>The usual rules would mask the tags and the type, which are numbers, and keep symbols and
 * accounts, which are words. This class does the opposite: {@code 35=8|55=ACME|39=8|58=Limit 5
 * exceeded} becomes {@code 35=8|55=*|39=8|58=Limit * exceeded}.
 *
 * <p>Reusable; confined to one thread.
 */
final class FixTemplate {
  private static final int ORDER_STATUS = 39;
  private static final int TEXT = 58;
  private static final int EXECUTION_TYPE = 150;

  private final FixFields fields = FixFields.ofMessages();
  private final ByteOutput template = new ByteOutput(TemplateBuilder.LENGTH_MAX);
  private @Nullable TemplateBuilder ofText;

  /** Whether a tag's value says what kind of message it is. */
  private static boolean isKept(int tag) {
    return tag == FixFields.BEGIN_STRING
        || tag == FixFields.MESSAGE_TYPE
        || tag == ORDER_STATUS
        || tag == EXECUTION_TYPE;
  }

  /** Whether a message starts at a position of {@code line[from, to)}. */
  boolean startsAt(byte[] line, int from, int at, int to) {
    fields.reset(line, from, to);
    return fields.startAt(at);
  }

  /**
   * Makes the template of that message, or of enough of it to fill a line's template. Returns where
   * it stopped.
   */
  int make(byte[] line, int start) {
    template.clear();
    int copied = start;
    while (template.length() <= TemplateBuilder.LENGTH_MAX && fields.nextInMessage()) {
      template.bytes(line, copied, fields.valueStart() - copied);
      copied = fields.valueEnd();
      value(line, fields.valueStart(), copied - fields.valueStart());
    }
    template.bytes(line, copied, fields.fieldEnd() - copied);
    return fields.fieldEnd();
  }

  private void value(byte[] line, int offset, int length) {
    if (isKept(fields.tag()) || length == 0) {
      template.bytes(line, offset, Math.min(length, TemplateBuilder.LENGTH_MAX));
    } else if (fields.tag() == TEXT) {
      ofText = ofText == null ? new TemplateBuilder(MessageExtent.FIRST_LINES) : ofText;
      ofText.make(line, offset, Math.min(length, TemplateBuilder.LENGTH_MAX));
      template.bytes(
          ofText.template(),
          0,
          ofText.length() - (ofText.isTruncated() ? TemplateBuilder.ELLIPSIS_BYTES : 0));
      if (ofText.isTruncated() || length > TemplateBuilder.LENGTH_MAX) {
        template.u8(TextRuns.WILDCARD);
      }
    } else {
      template.u8(TextRuns.WILDCARD);
    }
  }

  /** The last template; read-only. */
  ByteOutput template() {
    return template;
  }

  /**
   * Writes the tags and kept values of a template. Templates that differ in them are never merged.
   */
  void writeKind(byte[] text, ByteOutput out) {
    fields.reset(text, 0, text.length);
    while (fields.next()) {
      out.varint(fields.tag());
      if (isKept(fields.tag())) {
        out.byteString(text, fields.valueStart(), fields.valueEnd() - fields.valueStart());
      }
    }
  }
}
