package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Translates the body of a request, after its {@code Content-Encoding} is undone. Thread-safe.
 *
 * <p>Every method throws {@link ProfileException} if the input is malformed or exceeds a {@link
 * Limit}, or if all its samples are dropped. The result depends only on the arguments.
 */
public final class ProfileInputs {
  /** The advice for a sender whose OTLP cannot be read. */
  public static final String OTLP_VERSIONS =
      "the server reads profiles of OTLP 1.10 to 1.12, so check the sender's version";

  /**
   * @param warning the types of values that were dropped, for the sender; empty if none were
   */
  public record Result(List<Profile> profiles, String warning) {}

  private ProfileInputs() {}

  /**
   * An {@code ExportProfilesServiceRequest} of OTLP 1.10 or later.
   *
   * @param defaultService the {@code service.name} of resources that have none; may be empty
   */
  public static List<Profile> otlp(byte[] body, String defaultService) {
    return otlp(Budget.ofRequest(), body, defaultService).profiles;
  }

  /** The same within the receiver's budget. */
  public static Result otlp(Budget budget, byte[] body, String defaultService) {
    return read(budget, translation -> new OtlpReader(translation, defaultService).read(body));
  }

  /**
   * A pprof file, with or without gzip.
   *
   * @param service may be empty
   */
  public static List<Profile> pprof(byte[] file, String service) {
    Upload upload = Upload.of(Origins.ofLabels(Map.of(), service), SampleType.Hint.NONE);
    return read(Budget.ofRequest(), translation -> new PprofReader(translation, upload).read(file))
        .profiles;
  }

  /**
   * A recording of the JDK or of async-profiler, with or without gzip.
   *
   * @param service may be empty
   */
  public static List<Profile> jfr(byte[] file, String service) {
    Origin origin = Origins.ofLabels(Map.of(), service);
    return read(
            Budget.ofRequest(),
            translation -> new JfrReader(translation, origin, JfrLabels.NONE, 0).read(file))
        .profiles;
  }

  /**
   * A request to Pyroscope's {@code /ingest}.
   *
   * @param parameters those of the URL, decoded
   */
  public static Result pyroscopeIngest(
      Budget budget, Map<String, String> parameters, String contentType, byte[] body) {
    return read(
        budget, translation -> PyroscopeIngest.read(translation, parameters, contentType, body));
  }

  /** A request to Pyroscope's {@code /push.v1.PusherService/Push}, as protobuf. */
  public static Result pyroscopePush(Budget budget, byte[] body) {
    return read(budget, translation -> PyroscopePush.read(translation, body));
  }

  /** Agents log errors, but not the body of a success. */
  private static Result read(Budget budget, Function<Translation, List<Profile>> reader) {
    Translation translation = new Translation(budget);
    List<Profile> profiles = reader.apply(translation);
    String warning = translation.omissions().message();
    if (profiles.isEmpty() && !warning.isEmpty()) {
      throw new ProfileException("no samples were stored; " + warning);
    }
    return new Result(profiles, warning);
  }
}
