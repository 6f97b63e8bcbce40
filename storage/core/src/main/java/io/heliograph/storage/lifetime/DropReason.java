package io.heliograph.storage.lifetime;

/** The limit that causes data to be dropped. */
public enum DropReason {
  AGE("retention"),
  TENANT_SIZE("tenant-max-size"),
  SIZE("max-size"),
  VOLUME("volume");

  private final String setting;

  DropReason(String setting) {
    this.setting = setting;
  }

  /** The name of the setting, without the signal. */
  public String setting() {
    return setting;
  }
}
