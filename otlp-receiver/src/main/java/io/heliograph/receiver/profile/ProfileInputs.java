package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.List;
import java.util.Map;

/**
 * Translates the body of a request, after its {@code Content-Encoding} is undone. Thread-safe.
 *
 * <p>Every method throws {@link ProfileException} if the input is malformed or exceeds a {@link
 * Limit}. A request is accepted or rejected as a whole. The result depends only on the arguments.
 */
public final class ProfileInputs {
  /** The advice for a sender whose OTLP cannot be read. */
  public static final String OTLP_VERSIONS =
      "the server reads profiles of OTLP 1.10 and 1.11, so check the sender's version";

  private ProfileInputs() {}

  /**
   * An {@code ExportProfilesServiceRequest} of OTLP 1.10 or later.
   *
   * @param defaultService the {@code service.name} of resources that have none; may be empty
   */
  public static List<Profile> otlp(byte[] body, String defaultService) {
    return otlp(Budget.ofRequest(), body, defaultService);
  }

  /** The same within the receiver's budget. */
  public static List<Profile> otlp(Budget budget, byte[] body, String defaultService) {
    return new OtlpReader(new Translation(budget), defaultService).read(body);
  }

  /**
   * A pprof file, with or without gzip.
   *
   * @param service may be empty
   */
  public static List<Profile> pprof(byte[] file, String service) {
    Translation translation = new Translation();
    return new PprofReader(translation, Upload.of(Origins.ofLabels(Map.of(), service))).read(file);
  }

  /**
   * A recording of the JDK or of async-profiler, with or without gzip.
   *
   * @param service may be empty
   */
  public static List<Profile> jfr(byte[] file, String service) {
    return new JfrReader(new Translation(), Origins.ofLabels(Map.of(), service), JfrLabels.NONE)
        .read(file);
  }

  /**
   * A request to Pyroscope's {@code /ingest}.
   *
   * @param parameters those of the URL, decoded
   */
  public static List<Profile> pyroscopeIngest(
      Map<String, String> parameters, String contentType, byte[] body) {
    return pyroscopeIngest(Budget.ofRequest(), parameters, contentType, body);
  }

  /** The same within the receiver's budget. */
  public static List<Profile> pyroscopeIngest(
      Budget budget, Map<String, String> parameters, String contentType, byte[] body) {
    return PyroscopeIngest.read(new Translation(budget), parameters, contentType, body);
  }

  /** A request to Pyroscope's {@code /push.v1.PusherService/Push}, as protobuf. */
  public static List<Profile> pyroscopePush(byte[] body) {
    return pyroscopePush(Budget.ofRequest(), body);
  }

  /** The same within the receiver's budget. */
  public static List<Profile> pyroscopePush(Budget budget, byte[] body) {
    return PyroscopePush.read(new Translation(budget), body);
  }
}
