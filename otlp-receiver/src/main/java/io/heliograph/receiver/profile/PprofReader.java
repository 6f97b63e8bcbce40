package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.Stack;
import io.heliograph.base.profile.wire.Message;
import io.heliograph.base.profile.wire.ProfileException;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads one pprof file into a profile for each of its sample types. Confined to one thread. */
final class PprofReader {
  private static final String ADVICE =
      "convert other formats, such as that of gperftools, with pprof -proto";

  private static final int SAMPLE_TYPES = 1;
  private static final int SAMPLES = 2;
  private static final int MAPPINGS = 3;
  private static final int LOCATIONS = 4;
  private static final int FUNCTIONS = 5;
  private static final int STRINGS = 6;
  private static final int TIME = 9;
  private static final int DURATION = 10;
  private static final int PERIOD_TYPE = 11;
  private static final int PERIOD = 12;

  private static final int TYPE_NAME = 1;
  private static final int TYPE_UNIT = 2;
  private static final int SAMPLE_LOCATIONS = 1;
  private static final int SAMPLE_VALUES = 2;
  private static final int SAMPLE_LABELS = 3;
  private static final int LABEL_KEY = 1;
  private static final int LABEL_TEXT = 2;
  private static final int LABEL_NUMBER = 3;

  /** Go labels each allocation with its size, which would only multiply the sets of attributes. */
  private static final String SIZE_LABEL = "bytes";

  private final Translation translation;
  private final Upload upload;

  PprofReader(Translation translation, Upload upload) {
    this.translation = translation;
    this.upload = upload;
  }

  List<Profile> read(byte[] file) {
    return ProfileException.reading(
        "pprof", ADVICE, () -> read(translation.message(translation.unpack(file))));
  }

  private List<Profile> read(Message file) {
    Memo<String> strings = Memo.byIndex(file.messages(STRINGS), "string", Message::text);
    Locations locations =
        new Locations(
            translation,
            true,
            strings,
            file.messages(MAPPINGS),
            file.messages(LOCATIONS),
            file.messages(FUNCTIONS));
    boolean isStated = upload.startUnixNanos() != 0;
    long start = isStated ? upload.startUnixNanos() : file.number(TIME);
    long duration =
        isStated && upload.durationNanos() != 0 ? upload.durationNanos() : file.number(DURATION);
    List<Measure.Stated> types =
        file.messages(SAMPLE_TYPES).stream().map(type -> stated(type, strings)).toList();
    Map<Integer, ProfileBuilder> columns =
        columns(file, types, strings, duration != 0 || upload.isDelta());
    for (Message sample : file.messages(SAMPLES)) {
      long[] values = sample.numbers(SAMPLE_VALUES);
      if (values.length != types.size()) {
        throw new ProfileException(
            "a sample has "
                + values.length
                + " values (expected: "
                + types.size()
                + ", one for each type)");
      }
      Stack stack = locations.stack(sample.numbers(SAMPLE_LOCATIONS));
      SampleLabels.Labels labels = labels(sample, strings);
      columns.forEach((index, column) -> column.add(stack, labels, 0, values[index]));
    }
    List<Profile> profiles = new ArrayList<>();
    columns.values().forEach(column -> column.finish(upload.origin(), start, duration, profiles));
    return profiles;
  }

  /**
   * By the index of their values. A count of samples beside their time would count that time twice.
   */
  private Map<Integer, ProfileBuilder> columns(
      Message file, List<Measure.Stated> types, Memo<String> strings, boolean hasInterval) {
    if (types.isEmpty()) {
      throw new ProfileException("the file has no sample type");
    }
    Measure.Stated periodType = stated(file.message(PERIOD_TYPE), strings);
    long period = file.number(PERIOD);
    boolean hasTime = types.stream().anyMatch(type -> type.nanosPerUnit() > 0);
    Map<Integer, ProfileBuilder> columns = new TreeMap<>();
    for (int i = 0; i < types.size(); i++) {
      Measure.Stated stated = types.get(i);
      if (!(hasTime && stated.countsSamples())) {
        Measure measure = Measure.of(stated, periodType, period);
        measure = hasInterval ? measure : measure.withoutInterval();
        columns.put(
            i,
            new ProfileBuilder(
                translation.budget(),
                measure.with(upload.types().correct(stated.name(), measure.type()))));
      }
    }
    return columns;
  }

  private static Measure.Stated stated(Message type, Memo<String> strings) {
    return new Measure.Stated(
        strings.at(type.number(TYPE_NAME)), strings.at(type.number(TYPE_UNIT)));
  }

  private SampleLabels.Labels labels(Message sample, Memo<String> strings) {
    List<KeyValue> labels = new ArrayList<>();
    for (Message label : sample.messages(SAMPLE_LABELS)) {
      String key = strings.at(label.number(LABEL_KEY));
      long text = label.number(LABEL_TEXT);
      if (text != 0) {
        labels.add(SampleLabels.text(key, strings.at(text)));
      } else if (!key.equals(SIZE_LABEL)) {
        labels.add(
            KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setIntValue(label.number(LABEL_NUMBER)))
                .build());
      }
    }
    return translation.labels().of(labels);
  }
}
