package io.heliograph.server.access;

import io.heliograph.server.config.ConfigKey;

/** The ports of a server, as settings name them. */
public enum Port {
  OTLP_GRPC("otlp-grpc", ConfigKey.OTLP_GRPC_ADDRESS),
  OTLP_HTTP("otlp-http", ConfigKey.OTLP_HTTP_ADDRESS),
  QUERY("query", ConfigKey.QUERY_ADDRESS);

  private final String text;
  private final ConfigKey address;

  Port(String text, ConfigKey address) {
    this.text = text;
    this.address = address;
  }

  ConfigKey address() {
    return address;
  }

  @Override
  public String toString() {
    return text;
  }
}
