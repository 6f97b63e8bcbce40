package io.heliograph.demo.telemetry;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;

/**
 * Wrappers that let several SDKs share exporters. A shutdown by one SDK leaves the connection open
 * for the others. The outcome of each export is reported to the export watch.
 */
final class SharedExporters {
  private SharedExporters() {}

  record Spans(Failover<SpanExporter> exporters, ExportWatch watch) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      return watch.observe(exporters.export(exporter -> exporter.export(spans)));
    }

    @Override
    public CompletableResultCode flush() {
      return exporters.current().flush();
    }

    @Override
    public CompletableResultCode shutdown() {
      return exporters.current().flush();
    }
  }

  record LogRecords(Failover<LogRecordExporter> exporters, ExportWatch watch)
      implements LogRecordExporter {
    @Override
    public CompletableResultCode export(Collection<LogRecordData> logRecords) {
      return watch.observe(exporters.export(exporter -> exporter.export(logRecords)));
    }

    @Override
    public CompletableResultCode flush() {
      return exporters.current().flush();
    }

    @Override
    public CompletableResultCode shutdown() {
      return exporters.current().flush();
    }
  }

  record Metrics(Failover<MetricExporter> exporters, ExportWatch watch) implements MetricExporter {
    @Override
    public AggregationTemporality getAggregationTemporality(InstrumentType instrumentType) {
      return exporters.current().getAggregationTemporality(instrumentType);
    }

    @Override
    public CompletableResultCode export(Collection<MetricData> metrics) {
      return watch.observe(exporters.export(exporter -> exporter.export(metrics)));
    }

    @Override
    public CompletableResultCode flush() {
      return exporters.current().flush();
    }

    @Override
    public CompletableResultCode shutdown() {
      return exporters.current().flush();
    }
  }
}
