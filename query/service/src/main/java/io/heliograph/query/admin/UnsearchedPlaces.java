package io.heliograph.query.admin;

import java.util.List;

/**
 * The places in which deleted text can remain. They are the same for every deletion, so they are
 * not among its warnings, which report a problem. docs/operating.md says when each copy ends.
 */
final class UnsearchedPlaces {

  static final List<String> ALL =
      List.of(
          "the audit log and the server's log have the filters of earlier searches",
          "saved documents, such as dashboards, searches, rules and notes, keep their text until they are deleted",
          "firing alerts, anomaly detection baselines and the results of recording rules keep names and labels",
          "the status, reports of high cardinality and the ingest feed keep the names of metrics and targets, and reasons for rejections",
          "dead letters and quarantined files keep the items until you remove them, and Kafka and backups until they expire; exports and sent notifications keep them");

  private UnsearchedPlaces() {}
}
