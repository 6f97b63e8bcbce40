package io.heliograph.query.records;

import io.heliograph.logindex.facet.ValueCounts;
import io.heliograph.logindex.pattern.TemplateTable;
import io.heliograph.logql.metric.RangeScan;
import io.heliograph.logql.metric.ScanResult;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.query.shard.codec.ShardCodecs;

/** The codecs of the requests and partial results that are not plain records. */
final class LogCodecs {

  static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT
          .with(ValueCounts.class, ValueCounts::writeTo, ValueCounts::readFrom)
          .with(TemplateTable.class, TemplateTable::writeTo, TemplateTable::readFrom)
          .with(ScanResult.class, ScanResult::writeTo, ScanResult::readFrom)
          .with(LineBatch.class, LineBatch::writeTo, LineBatch::readFrom)
          .via(LogQuery.class, String.class, Printer::print, Parser::parseLogQuery)
          .via(RangeScan.class, RangeScan.Printed.class, RangeScan::print, RangeScan::parse);

  private LogCodecs() {}
}
