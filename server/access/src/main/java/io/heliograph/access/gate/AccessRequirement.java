package io.heliograph.access.gate;

import io.heliograph.access.Permission;

/** The requirement for admitting a request: a permission and its scope. */
record AccessRequirement(Scope scope, Permission permission) {

  /** Credentials are ignored. */
  static final AccessRequirement NOTHING = new AccessRequirement(Scope.OPEN, Permission.READ);

  /** A credential is verified if present, but not required. */
  static final AccessRequirement OPTIONAL = new AccessRequirement(Scope.OPTIONAL, Permission.READ);

  /** Any valid credential. */
  static final AccessRequirement KNOWN = new AccessRequirement(Scope.KNOWN, Permission.READ);

  static final AccessRequirement INGEST = new AccessRequirement(Scope.TENANT, Permission.INGEST);
  static final AccessRequirement READ = new AccessRequirement(Scope.TENANT, Permission.READ);
  static final AccessRequirement WRITE = new AccessRequirement(Scope.TENANT, Permission.WRITE);
  static final AccessRequirement ADMINISTER =
      new AccessRequirement(Scope.TENANT, Permission.ADMINISTER);
  static final AccessRequirement ADMINISTER_ALL =
      new AccessRequirement(Scope.ALL_TENANTS, Permission.ADMINISTER);

  /** The cluster token, and no other credential. */
  static final AccessRequirement CLUSTER =
      new AccessRequirement(Scope.CLUSTER, Permission.ADMINISTER);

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
    ALL_TENANTS,
    /** Another server of the cluster. */
    CLUSTER
  }
}
