package io.heliograph.wire.trace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The database systems whose default port is omitted from an address, with the names that
 * instrumentations give them and their compatible servers. Any other system is its own kind.
 */
@SuppressWarnings("ImmutableEnumChecker") // The fields are never changed.
public enum DatabaseSystem {
  SQL_SERVER(1433, "mssql", "microsoft.sql_server"),
  ORACLE(1521, "oracle", "oracle.db"),
  MYSQL(3306, "mysql", "mariadb"),
  POSTGRESQL(5432, "postgresql", "postgres"),
  REDIS(6379, "redis", "valkey"),
  CLICKHOUSE(8123, "clickhouse"),
  CASSANDRA(9042, "cassandra", "scylladb"),
  ELASTICSEARCH(9200, "elasticsearch", "opensearch"),
  MEMCACHED(11211, "memcached"),
  COCKROACHDB(26257, "cockroachdb"),
  MONGODB(27017, "mongodb");

  private static final DatabaseSystem[] ALL = values();

  private final int port;
  private final List<String> names;
  private final byte[] firstName;

  DatabaseSystem(int port, String... names) {
    this.port = port;
    this.names = List.of(names);
    this.firstName = names[0].getBytes(US_ASCII);
  }

  static @Nullable DatabaseSystem ofPort(int port) {
    for (DatabaseSystem system : ALL) {
      if (system.port == port) {
        return system;
      }
    }
    return null;
  }

  /** The system with a name in lower case. */
  public static Optional<DatabaseSystem> named(String name) {
    return Arrays.stream(ALL).filter(system -> system.names.contains(name)).findFirst();
  }

  /** One name for the spellings of a system, such as {@code dynamodb} and {@code aws.dynamodb}. */
  public static String canonicalName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return named(lower)
        .map(system -> system.names.getFirst())
        .orElse(lower.substring(lower.lastIndexOf('.', lower.length() - 2) + 1));
  }

  public int port() {
    return port;
  }

  public List<String> names() {
    return names;
  }

  byte[] firstName() {
    return firstName;
  }
}
