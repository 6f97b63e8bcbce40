package io.heliograph.receiver.translation;

/** Why an item is dropped. Each protocol has its own enum. */
public interface Defect {

  /** The description that clients see. */
  String description();
}
