package io.heliograph.metricstore.read;

import java.lang.ref.WeakReference;

/** Identifies the index of a source in a cache, without keeping it in memory. */
record IndexVersion(WeakReference<Object> owner, int revision) {

  static IndexVersion of(ReadSource source) {
    return new IndexVersion(new Identity(source.identity()), source.revision());
  }

  /** Compares by identity, because a block that is rewritten or evicted may have other rows. */
  private static final class Identity extends WeakReference<Object> {

    private final int hash;

    Identity(Object owner) {
      super(owner);
      this.hash = System.identityHashCode(owner);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Identity that && hash == that.hash && refersTo(that.get());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
