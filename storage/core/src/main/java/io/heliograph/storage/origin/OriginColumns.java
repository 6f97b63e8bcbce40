package io.heliograph.storage.origin;

import io.heliograph.storage.page.ColumnKey;

/** The columns of resources and scopes besides their attributes. The names are persisted. */
public final class OriginColumns {

  /** Per row of the page: the row of its resource. */
  public static final ColumnKey RESOURCE = ColumnKey.intrinsic("resource");

  /** Per row of the page: the row of its scope. */
  public static final ColumnKey SCOPE = ColumnKey.intrinsic("scope");

  /** Per scope: name. */
  public static final ColumnKey SCOPE_NAME = ColumnKey.intrinsic("scope.name");

  /** Per scope: version. */
  public static final ColumnKey SCOPE_VERSION = ColumnKey.intrinsic("scope.version");

  /** Rows of the resources that were not sent, which is not the same as an empty one. */
  static final ColumnKey RESOURCE_ABSENT = ColumnKey.intrinsic("resource.absent");

  /** Per resource: dropped attributes count. */
  static final ColumnKey RESOURCE_DROPPED = ColumnKey.intrinsic("resource.dropped");

  /** Per resource: entity references, as encoded fields of a Resource. */
  static final ColumnKey RESOURCE_ENTITIES = ColumnKey.intrinsic("resource.entities");

  /** Per resource: schema URL. */
  static final ColumnKey RESOURCE_SCHEMA = ColumnKey.intrinsic("resource.schema");

  /** Rows of the scopes that were not sent, which is not the same as an empty one. */
  static final ColumnKey SCOPE_ABSENT = ColumnKey.intrinsic("scope.absent");

  /** Per scope: dropped attributes count. */
  static final ColumnKey SCOPE_DROPPED = ColumnKey.intrinsic("scope.dropped");

  /** Per scope: schema URL. */
  static final ColumnKey SCOPE_SCHEMA = ColumnKey.intrinsic("scope.schema");

  private OriginColumns() {}
}
