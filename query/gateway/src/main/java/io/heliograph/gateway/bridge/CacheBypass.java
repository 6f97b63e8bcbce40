package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Metadata;
import io.netty.util.AttributeKey;

/**
 * Forwards an HTTP request's {@code Cache-Control: no-cache} or {@code nocache=1}, which bypass the
 * result cache.
 */
public final class CacheBypass {

  static final String PARAMETER = "nocache";

  private static final AttributeKey<Boolean> IS_BYPASSED =
      AttributeKey.valueOf(CacheBypass.class, "IS_BYPASSED");

  private static final Metadata.Key<String> CACHE_CONTROL =
      Metadata.Key.of("cache-control", Metadata.ASCII_STRING_MARSHALLER);

  private CacheBypass() {}

  /** Checks a posted form for the parameter. The URL is checked automatically. */
  public static void readForm(ServiceRequestContext context, QueryParams form) {
    if (isRequested(form)) {
      require(context);
    }
  }

  /** Makes all calls of a request bypass the cache. */
  public static void require(ServiceRequestContext context) {
    context.setAttr(IS_BYPASSED, true);
  }

  static void forward(ServiceRequestContext context, Metadata metadata) {
    if (context.hasAttr(IS_BYPASSED) || isRequested(context.queryParams())) {
      metadata.put(CACHE_CONTROL, "no-cache");
    }
    for (String value : context.request().headers().getAll(HttpHeaderNames.CACHE_CONTROL)) {
      metadata.put(CACHE_CONTROL, value);
    }
  }

  private static boolean isRequested(QueryParams parameters) {
    String value = parameters.get(PARAMETER, "");
    return value.equals("1") || value.equalsIgnoreCase("true");
  }
}
