package io.heliograph.logindex.body;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.filter.VisibleText;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;

/** Finds the values at a path in bodies and in map attributes. Confined to one thread. */
public final class BodyFieldReader {

  private final FixValues fix;
  private final JsonFields json;
  private final LogfmtFields logfmt;
  private final MapFields maps;
  private final MapFields attributes;
  private final Slice message = new Slice();
  private final ArrayView array = new ArrayView();
  private final AttributesView map = new AttributesView();

  /**
   * @param path keys joined by dots
   * @param sink receives the values found
   */
  public BodyFieldReader(String path, BodySyntax syntax, ValueSink sink) {
    BodyPath keys = new BodyPath(path, syntax);
    this.fix = new FixValues(keys, sink);
    this.json = new JsonFields(keys, sink);
    this.logfmt = new LogfmtFields(keys, syntax, json, sink);
    this.maps = new MapFields(keys, json, sink);
    this.attributes = new MapFields(keys, null, sink);
  }

  /** Searches a string as the first format that it has: FIX, JSON or logfmt. */
  public void text(byte[] source, int offset, int length) {
    if (VisibleText.hides(source, offset, offset + length)) {
      Bytes shown = VisibleText.shown(source, offset, offset + length);
      shownText(shown.unsafeArray(), 0, shown.length());
    } else {
      shownText(source, offset, offset + length);
    }
  }

  private void shownText(byte[] source, int offset, int end) {
    if (fix.read(source, offset, end, 0)) {
      return;
    }
    if (JsonFields.begins(source, offset, end)) {
      json.read(source, offset, end, 0, 0);
    } else {
      logfmt.read(source, offset, end);
    }
  }

  /** Searches an encoded ArrayValue. */
  public void array(byte[] source, int offset, int length) {
    maps.array(array.wrap(message.wrap(source, offset, length)), 0);
  }

  /** Searches an attribute that is an encoded KeyValueList, without parsing its strings as JSON. */
  public void attribute(byte[] source, int offset, int length) {
    attributes.map(map.wrapValues(message.wrap(source, offset, length)), 0);
  }

  /** Searches an encoded KeyValueList. */
  public void kvlist(byte[] source, int offset, int length) {
    maps.map(map.wrapValues(message.wrap(source, offset, length)), 0);
  }
}
