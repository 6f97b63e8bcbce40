package io.heliograph.access.gate;

import io.heliograph.access.Right;

/** The requirement for admitting a request: a permission and its scope. */
record Need(Scope scope, Right right) {

  /** Credentials are ignored. */
  static final Need NOTHING = new Need(Scope.OPEN, Right.READ);

  /** A credential is verified if present, but not required. */
  static final Need OPTIONAL = new Need(Scope.OPTIONAL, Right.READ);

  /** Any valid credential. */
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
    /** At least one tenant; the service limits its response to the permitted tenants. */
    SOME_TENANT,
    ALL_TENANTS
  }
}
