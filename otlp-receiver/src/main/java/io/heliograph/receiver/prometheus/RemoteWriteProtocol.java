package io.heliograph.receiver.prometheus;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.receiver.http.HttpExport;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.SenderScopes;
import io.heliograph.receiver.translation.PushProtocol;
import io.heliograph.receiver.translation.UnsupportedContentException;
import io.heliograph.wire.metric.PrometheusReplica;

/**
 * Prometheus remote write 1.0 and 2.0: Snappy-compressed protobuf. Thread-safe.
 *
 * <p>If a request is partly invalid, its valid samples are stored.
 */
public final class RemoteWriteProtocol implements PushProtocol {

  /** Prometheus's remote write path, below the root of this server's Prometheus API. */
  public static final String PATH = "/prometheus/api/v1/write";

  private static final String SNAPPY = "snappy";

  private final MetricFamilies families = new MetricFamilies();
  private final Ingestion ingestion;
  private final String replicaLabel;

  /**
   * @param replicaLabel a further label in which Prometheus replicas differ; may be empty
   */
  public RemoteWriteProtocol(Ingestion ingestion, String replicaLabel) {
    this.ingestion = ingestion;
    this.replicaLabel = PrometheusReplica.NAMES.contains(replicaLabel) ? "" : replicaLabel;
  }

  @Override
  public HttpExport export(RequestHeaders headers, String tenant)
      throws UnsupportedContentException {
    RemoteWriteVersion version =
        RemoteWriteVersion.of(headers)
            .orElseThrow(() ->
                new UnsupportedContentException(
                    "Content-Type",
                    headers.get(HttpHeaderNames.CONTENT_TYPE, "none"),
                    "application/x-protobuf, with proto="
                        + RemoteWriteVersion.V1.messageName()
                        + " or proto="
                        + RemoteWriteVersion.V2.messageName()));
    String encoding = headers.get(HttpHeaderNames.CONTENT_ENCODING, SNAPPY);
    if (!encoding.equalsIgnoreCase(SNAPPY)) {
      throw new UnsupportedContentException("Content-Encoding", encoding, SNAPPY);
    }
    TenantScope scope =
        new TenantScope(tenant, SenderScopes.ofHeader(headers.get(ServiceScope.HEADER)));
    return new RemoteWriteExport(
            version, scope, families, ingestion.pointTimes(tenant), replicaLabel)
        .export();
  }
}
