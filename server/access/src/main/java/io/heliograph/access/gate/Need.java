package io.heliograph.access.gate;

import io.heliograph.access.Right;

/** The requirement for a request to be let in: a right, and where. */
record Need(Scope scope, Right right) {

  /** No credential is looked at. */
  static final Need NOTHING = new Need(Scope.OPEN, Right.READ);

  /** A credential is looked at, and need not be there. */
  static final Need OPTIONAL = new Need(Scope.OPTIONAL, Right.READ);

  /** Any credential that is valid. */
  static final Need KNOWN = new Need(Scope.KNOWN, Right.READ);

  static final Need INGEST = new Need(Scope.TENANT, Right.INGEST);
  static final Need READ = new Need(Scope.TENANT, Right.READ);
  static final Need WRITE = new Need(Scope.TENANT, Right.WRITE);
  static final Need ADMINISTER = new Need(Scope.TENANT, Right.ADMINISTER);
  static final Need ADMINISTER_ALL = new Need(Scope.ALL_TENANTS, Right.ADMINISTER);

  enum Scope {
    OPEN,
    OPTIONAL,
    KNOWN,
    /** The tenant of the request. */
    TENANT,
    /** The server's own telemetry. */
    SELF,
    /** Any tenant; the service gives what concerns those. */
    SOME_TENANT,
    ALL_TENANTS
  }
}
