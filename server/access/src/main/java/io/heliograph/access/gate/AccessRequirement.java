package io.heliograph.access.gate;

import io.heliograph.access.Permission;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.v1.RpcPermission;

/**
 * The requirement for admitting a request: a permission, and where it is needed.
 *
 * @param admitsTeams whether the permission in a team is enough, because the handler applies the
 *     caller's scope
 */
record AccessRequirement(Kind kind, Permission permission, boolean admitsTeams) {

  /** Credentials are ignored. */
  static final AccessRequirement NOTHING = new AccessRequirement(Kind.OPEN, Permission.READ);

  /** A credential is verified if present, but not required. */
  static final AccessRequirement OPTIONAL = new AccessRequirement(Kind.OPTIONAL, Permission.READ);

  /** Any valid credential. */
  static final AccessRequirement KNOWN = new AccessRequirement(Kind.KNOWN, Permission.READ);

  static final AccessRequirement INGEST =
      new AccessRequirement(Kind.TENANT, Permission.INGEST, true);
  static final AccessRequirement READ = new AccessRequirement(Kind.TENANT, Permission.READ);
  static final AccessRequirement WRITE = new AccessRequirement(Kind.TENANT, Permission.WRITE);
  static final AccessRequirement ADMINISTER =
      new AccessRequirement(Kind.TENANT, Permission.ADMINISTER);
  static final AccessRequirement ADMINISTER_ALL =
      new AccessRequirement(Kind.ALL_TENANTS, Permission.ADMINISTER);

  /** The cluster token, and no other credential. */
  static final AccessRequirement CLUSTER =
      new AccessRequirement(Kind.CLUSTER, Permission.ADMINISTER);

  /** Denied to every caller. */
  static final AccessRequirement UNDECLARED =
      new AccessRequirement(Kind.UNDECLARED, Permission.ADMINISTER);

  AccessRequirement(Kind kind, Permission permission) {
    this(kind, permission, false);
  }

  /** This requirement, for a handler that applies the caller's scope. */
  AccessRequirement orInTeam() {
    return new AccessRequirement(kind, permission, true);
  }

  static AccessRequirement of(ApiMethod method) {
    AccessRequirement declared = of(method.permission());
    return method.supportsScopes() ? declared.orInTeam() : declared;
  }

  /** The requirement for the option {@code permission} of an RPC. */
  static AccessRequirement of(RpcPermission declared) {
    return switch (declared) {
      case PERMISSION_NONE -> OPTIONAL;
      case PERMISSION_READ -> READ;
      case PERMISSION_WRITE -> WRITE;
      case PERMISSION_ADMINISTER -> ADMINISTER;
      case PERMISSION_ADMINISTER_ANY_TENANT ->
          new AccessRequirement(Kind.SOME_TENANT, Permission.ADMINISTER);
      case PERMISSION_ADMINISTER_ALL_TENANTS -> ADMINISTER_ALL;
      case PERMISSION_UNSPECIFIED, UNRECOGNIZED -> UNDECLARED;
    };
  }

  enum Kind {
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
    CLUSTER,
    /** Nobody. */
    UNDECLARED
  }
}
