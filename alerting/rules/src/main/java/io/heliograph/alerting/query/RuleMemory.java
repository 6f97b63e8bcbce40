package io.heliograph.alerting.query;

/** The memory of some state that a rule keeps between evaluations. Thread-safe. */
public interface RuleMemory {
  /** Counts nothing. */
  RuleMemory UNLIMITED =
      new RuleMemory() {
        @Override
        public void use(long bytes) {}

        @Override
        public boolean tryUse(long bytes) {
          return true;
        }
      };

  /** Sets the size of the state, even beyond its share; 0 releases it. */
  void use(long bytes);

  /** As {@link #use}, but returns false if the state would grow beyond its share. */
  boolean tryUse(long bytes);
}
