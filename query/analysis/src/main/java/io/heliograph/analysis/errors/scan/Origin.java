package io.heliograph.analysis.errors.scan;

import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.List;

/** The resource and instrumentation scope of an exception. An absent name is empty. Immutable. */
record Origin(String service, String version, String environment, String scope) {

  GroupSource source(Fingerprint fingerprint) {
    return new GroupSource(fingerprint, service, version, environment);
  }

  void encode(ByteOutput out) {
    List.of(service, version, environment, scope).forEach(out::string);
  }

  static Origin decode(ByteInput in) {
    return new Origin(in.string(), in.string(), in.string(), in.string());
  }
}
