package io.heliograph.receiver.profile;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.RequestDecoder;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.wire.Budget;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/** Reads translated profiles the way a test compares them. */
final class Results {
  private Results() {}

  /** The profiles as a store gets them from the log. */
  static List<Profile> logged(List<Profile> profiles) {
    byte[] payload = RequestEncoder.encode(profiles);
    return RequestDecoder.decode(payload, 0, payload.length);
  }

  static List<Sample> samples(List<Profile> profiles, String type) {
    return profiles.stream()
        .filter(profile -> profile.type().name().equals(type))
        .flatMap(profile -> profile.samples().stream())
        .toList();
  }

  static long total(List<Profile> profiles, String type) {
    return samples(profiles, type).stream().mapToLong(Sample::value).sum();
  }

  static Map<String, Long> self(List<Profile> profiles, String type) {
    return samples(profiles, type).stream()
        .collect(
            Collectors.toMap(sample -> sample.stack().leaf().function(), Sample::value, Long::sum));
  }

  static Map.Entry<String, Long> top(List<Profile> profiles, String type) {
    return Collections.max(self(profiles, type).entrySet(), Map.Entry.comparingByValue());
  }

  /** One line for each sample, like {@code cpu/nanoseconds main;work 10}. */
  static List<String> lines(List<Profile> profiles) {
    List<String> lines = new ArrayList<>();
    for (Profile profile : logged(profiles)) {
      for (Sample sample : profile.samples()) {
        String stack =
            sample.stack().frames().stream().map(Frame::function).collect(Collectors.joining(";"));
        lines.add(
            "%s/%s %s %d"
                .formatted(profile.type().name(), profile.type().unit(), stack, sample.value()));
      }
    }
    return lines;
  }

  /** The attributes of a resource or a sample, which both have them in field 1. */
  static List<KeyValue> attributes(Bytes encoded) {
    try {
      return KeyValueList.parseFrom(encoded.unsafeArray()).getValuesList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static InstrumentationScope scope(Origin origin) {
    try {
      return InstrumentationScope.parseFrom(origin.scope().unsafeArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<String, String> texts(Bytes encoded) {
    return attributes(encoded).stream()
        .collect(Collectors.toMap(KeyValue::getKey, each -> each.getValue().getStringValue()));
  }

  static byte[] gzip(byte[] plain) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  static List<Profile> pyroscopeIngest(
      Map<String, String> parameters, String contentType, byte[] body) {
    return ProfileInputs.pyroscopeIngest(Budget.ofRequest(), parameters, contentType, body)
        .profiles();
  }

  static List<Profile> pyroscopePush(byte[] body) {
    return ProfileInputs.pyroscopePush(Budget.ofRequest(), body).profiles();
  }
}
