package io.heliograph.detection;

/**
 * The place where a fault is, as far as the steps show it. An incident is the symptoms of one
 * cause.
 *
 * @param name the service, dependency, location or version; empty for {@link Kind#UNKNOWN}, for
 *     {@link Kind#TELEMETRY}, and for a broker that several queues share
 * @param signal its effect, such as errors
 * @param environment the only environment with that effect; empty if there are several or none
 */
public record Cause(Kind kind, String name, DetectionSignal signal, String environment) {

  /** The kinds of places. */
  public enum Kind {
    SERVICE,
    DATABASE,
    QUEUE,
    /** Any other peer that sends no spans. */
    EXTERNAL,
    NODE,
    HOST,
    ZONE,
    CLUSTER,
    REGION,
    /** A version that several services run. */
    VERSION,
    /** Too many services failed at once for a coincidence, but they share nothing that is known. */
    UNKNOWN,
    /** The spans of all services are missing. */
    TELEMETRY;

    /** Whether pods of several services run there. */
    public boolean isLocation() {
      return switch (this) {
        case NODE, HOST, ZONE, CLUSTER, REGION, VERSION -> true;
        case SERVICE, DATABASE, QUEUE, EXTERNAL, UNKNOWN, TELEMETRY -> false;
      };
    }
  }

  public Cause in(String otherEnvironment) {
    return new Cause(kind, name, signal, otherEnvironment);
  }

  /** Whether both name one place, whatever their effects. */
  public boolean isSamePlace(Cause other) {
    boolean isBroker = kind == Kind.QUEUE && (name.isEmpty() || other.name.isEmpty());
    return kind == other.kind
        && (isBroker || name.equals(other.name))
        && mayAffect(other.environment);
  }

  /** Whether a symptom in an environment, which is empty if it is unknown, can have this cause. */
  public boolean mayAffect(String otherEnvironment) {
    return environment.isEmpty()
        || otherEnvironment.isEmpty()
        || environment.equals(otherEnvironment);
  }
}
