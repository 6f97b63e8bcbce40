package io.heliograph.receiver.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.receiver.prometheus.RemoteWriteTag.Labels;
import io.heliograph.receiver.prometheus.RemoteWriteTag.Metadata;
import io.heliograph.receiver.prometheus.RemoteWriteTag.Request;
import io.heliograph.receiver.prometheus.RemoteWriteTag.TimeSeries;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.LabelDefect;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Longs;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SliceList;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.validation.ItemValidator;

/**
 * Reads the labels and metadata of remote write 2.0. The request lists each string once in a symbol
 * table, and series refer to strings by index.
 *
 * <p>Confined to one thread.
 */
final class V2LabelReader implements SeriesLabelReader {

  /** Limits memory use. A normal request has only a few symbols per series. */
  private static final int SYMBOLS_MAX = SliceList.SIZE_MAX;

  private final SliceList symbols = new SliceList();
  private final Longs references = new Longs();
  private final WireCursor cursor = new WireCursor();
  private final WireCursor metadataCursor = new WireCursor();

  /** The metadata read last, which the next series usually has too, and its references. */
  private MetricMetadata latest = MetricMetadata.UNKNOWN;

  private long latestHelp;
  private long latestUnit;

  /**
   * @param request the array that holds the request
   */
  V2LabelReader(byte[] request) {
    symbols.clear(request);
  }

  @Override
  public void readShared(WireCursor field) {
    if (field.tag() == Request.SYMBOLS) {
      if (symbols.size() == SYMBOLS_MAX) {
        throw new MalformedOtlpException(
            field.offset(), "too many symbols (expected: at most " + SYMBOLS_MAX + ")");
      }
      symbols.add(field);
    }
  }

  @Override
  public void readLabels(Slice owner, LabelSet into) throws DefectException {
    readReferences(owner);
    if (references.size() % 2 != 0) {
      throw new DefectException(SeriesDefect.ODD_LABEL_REFERENCES);
    }
    for (int i = 0; i < references.size(); i += 2) {
      int name = symbol(references.at(i));
      int value = symbol(references.at(i + 1));
      PushLabel label = into.add();
      label.name().wrap(symbols.array(), symbols.offset(name), symbols.length(name));
      label.value().wrap(symbols.array(), symbols.offset(value), symbols.length(value));
    }
  }

  private void readReferences(Slice owner) throws DefectException {
    references.clear();
    cursor.reset(owner);
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case Labels.REFERENCES_2 -> {
          checkReferenceLimit(references.size() + 1L);
          references.add(cursor.varint());
        }
        case Labels.REFERENCES_2_PACKED -> {
          checkReferenceLimit((long) references.size() + cursor.packedVarintCount());
          cursor.unpackVarints(references);
        }
        default -> {}
      }
    }
  }

  private static void checkReferenceLimit(long count) throws DefectException {
    if (count > 2L * ItemValidator.ELEMENTS_MAX) {
      throw new DefectException(LabelDefect.TOO_MANY_LABELS);
    }
  }

  private int symbol(long reference) throws DefectException {
    if (reference < 0 || reference >= symbols.size()) {
      throw new DefectException(SeriesDefect.NO_SUCH_SYMBOL);
    }
    return (int) reference;
  }

  @Override
  public MetricMetadata metadata(Slice series, Slice metricName) throws DefectException {
    long type = 0;
    long help = 0;
    long unit = 0;
    cursor.reset(series);
    while (cursor.nextField()) {
      if (cursor.tag() == TimeSeries.METADATA_2) {
        metadataCursor.reset(cursor.array(), cursor.offset(), cursor.length());
        while (metadataCursor.nextField()) {
          switch (metadataCursor.tag()) {
            case Metadata.TYPE -> type = metadataCursor.varint();
            case Metadata.HELP_REFERENCE -> help = metadataCursor.varint();
            case Metadata.UNIT_REFERENCE -> unit = metadataCursor.varint();
            default -> {}
          }
        }
      }
    }
    return metadata(PrometheusType.of(type), help, unit);
  }

  private MetricMetadata metadata(PrometheusType type, long help, long unit)
      throws DefectException {
    if (type != latest.type() || help != latestHelp || unit != latestUnit) {
      latest = new MetricMetadata(type, text(help), text(unit));
      latestHelp = help;
      latestUnit = unit;
    }
    return latest;
  }

  /** Resolves an optional string, whose reference is 0 if it is absent. */
  private String text(long reference) throws DefectException {
    if (reference == 0) {
      return "";
    }
    int symbol = symbol(reference);
    ItemSize.check(symbols.length(symbol));
    return new String(symbols.array(), symbols.offset(symbol), symbols.length(symbol), UTF_8);
  }
}
