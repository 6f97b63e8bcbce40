package io.heliograph.wire.trace;

/** The name under which spans are counted once their service exceeds a cardinality limit. */
public final class OtherNames {

  /** Replaces a span name, version or peer name. */
  public static final String NAME = "(other)";

  private OtherNames() {}
}
