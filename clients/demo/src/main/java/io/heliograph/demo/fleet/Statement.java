package io.heliograph.demo.fleet;

/** A query to a database. */
public record Statement(Database database, String callName, String text) implements Target {
  static Statement reading(Database database, String table) {
    return database.system().equals("redis")
        ? new Statement(database, "GET", "GET " + table + ":?")
        : new Statement(database, "SELECT " + table, "SELECT * FROM " + table + " WHERE id = $1");
  }
}
