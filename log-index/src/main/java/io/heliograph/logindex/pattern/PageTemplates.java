package io.heliograph.logindex.pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logindex.record.BodiesOfType;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Finds the templates of a page's records. The message of a record is its string body, the {@link
 * BodyOutline} of any other body, or its event name if it has no body. Confined to the reading
 * thread.
 */
final class PageTemplates {

  private final RecordPage page;
  private final TemplateBuilder builder;
  private final BodyOutline outline = new BodyOutline();
  private final BytesColumn strings;
  private final int[] stringOfRow;
  private final BytesColumn maps;
  private final int[] mapOfRow;

  PageTemplates(RecordPage page, MessageExtent extent) {
    this.page = page;
    this.builder = new TemplateBuilder(extent);
    BodiesOfType stringBodies = page.stringBodies();
    BodiesOfType mapBodies = page.mapBodies();
    this.strings = stringBodies.column();
    this.stringOfRow = stringBodies.entriesByRow();
    this.maps = mapBodies.column();
    this.mapOfRow = mapBodies.entriesByRow();
  }

  /**
   * Returns a function that adds the template of a row to a dictionary, and returns its number. It
   * processes a string that several rows share only once.
   */
  IntUnaryOperator into(BytesDictionary templates) {
    return into(templates, _ -> {});
  }

  /**
   * Also passes the templates of messages that {@linkplain TemplateBuilder#hasDate have a date}.
   */
  IntUnaryOperator into(BytesDictionary templates, IntConsumer dated) {
    int[] numbersPlusOne = new int[strings.entryCount()];
    return row -> {
      int entry = stringOfRow[row];
      if (entry == BodiesOfType.NONE) {
        ByteOutput message = messageOfOther(row);
        return add(templates, dated, message.array(), 0, message.length());
      }
      if (numbersPlusOne[entry] == 0) {
        numbersPlusOne[entry] =
            1
                + add(
                    templates,
                    dated,
                    strings.dataOf(entry),
                    strings.start(entry),
                    strings.length(entry));
      }
      return numbersPlusOne[entry] - 1;
    };
  }

  private int add(
      BytesDictionary templates, IntConsumer dated, byte[] message, int offset, int length) {
    builder.make(message, offset, length);
    int template = templates.add(builder.template(), 0, builder.length());
    if (builder.hasDate()) {
      dated.accept(template);
    }
    return template;
  }

  private ByteOutput messageOfOther(int row) {
    int entry = mapOfRow[row];
    if (entry != BodiesOfType.NONE) {
      return outline.ofMap(maps.dataOf(entry), maps.start(entry), maps.length(entry));
    }
    ByteOutput message = outline.ofValue(page.body(row).unsafeArray());
    if (message.length() == 0) {
      message.bytes(page.eventName(row).getBytes(UTF_8));
    }
    return message;
  }
}
