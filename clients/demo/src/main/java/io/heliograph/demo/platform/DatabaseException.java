package io.heliograph.demo.platform;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;

/** Thrown when a PostgreSQL statement is rejected or fails. The cause is the driver's exception. */
public final class DatabaseException extends OperationFailedException {
  private static final long serialVersionUID = 1;

  /** The SQLSTATE for a serialization conflict between concurrent transactions. */
  public static final String SERIALIZATION_FAILURE = "40001";

  static final String CONNECTION_FAILURE = "08001";
  static final String QUERY_CANCELED = "57014";

  private DatabaseException(String sqlState, SQLException cause) {
    super(sqlState, String.valueOf(cause.getMessage()), cause);
  }

  static DatabaseException of(String sqlState, String message) {
    SQLException cause =
        switch (sqlState) {
          case CONNECTION_FAILURE -> new SQLTransientConnectionException(message, sqlState);
          case QUERY_CANCELED -> new SQLTimeoutException(message, sqlState);
          case SERIALIZATION_FAILURE -> new SQLTransactionRollbackException(message, sqlState);
          default -> new SQLException(message, sqlState);
        };
    return new DatabaseException(sqlState, cause);
  }

  /** Returns whether a retry of the transaction may succeed. */
  public boolean isRetriable() {
    return errorType().equals(SERIALIZATION_FAILURE);
  }

  @Override
  String rpcStatus() {
    return isRetriable() ? "ABORTED" : "INTERNAL";
  }
}
