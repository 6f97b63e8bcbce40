package io.heliograph.wire.trace;

/**
 * A value that the server copies from spans into the labels of span metrics and of the service
 * graph. The trace store finds such values; the metric store deletes their series.
 *
 * @param service the service of an operation or a version; empty for the other kinds
 */
public record SpanLabel(Kind kind, String service, String value) {

  /** The part of a span that the value comes from. */
  public enum Kind {
    /** Its name. */
    OPERATION,
    /** Its resource's {@code service.version}. */
    VERSION,
    /** Its resource's {@code service.name}. */
    SERVICE,
    /** Its resource's value of one of the {@link EnvironmentKeys}. */
    ENVIRONMENT,
    /** An end of a call: a service, or a peer that one of the {@link PeerKeys} names. */
    NODE
  }
}
