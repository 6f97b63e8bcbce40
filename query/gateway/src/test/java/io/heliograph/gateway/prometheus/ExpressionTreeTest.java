package io.heliograph.gateway.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.bridge.ResponseEnvelope;
import io.heliograph.promql.syntax.Parser;
import org.junit.jupiter.api.Test;

class ExpressionTreeTest {

  private static String tree(String query) {
    byte[] response =
        ResponseEnvelope.success(
            out -> PrometheusJson.writeTree(out, ExpressionTree.of(Parser.parse(query))));
    return new String(response, UTF_8).replaceAll("^.*?\"data\":(.*)}$", "$1").replace('"', '\'');
  }

  @Test
  void selector_hasItsMatchersAndTimes() {
    assertThat(tree("a{b!~'c'}[5m] anchored @ 1.5 offset -1m"))
        .isEqualTo(
            "{'anchored':true,'matchers':[{'name':'b','type':'!~','value':'c'},"
                + "{'name':'__name__','type':'=','value':'a'}],'name':'a','offset':-60000,"
                + "'offsetExpr':null,'range':300000,'rangeExpr':null,'smoothed':false,"
                + "'startOrEnd':null,'timestamp':1500,'type':'matrixSelector'}");
    assertThat(tree("a @ end()")).contains("'startOrEnd':'end','timestamp':null");
  }

  @Test
  void duration_thatIsCalculated_isATree() {
    assertThat(tree("a[step() + 5m:(1m)]"))
        .contains(
            "'range':0,'rangeExpr':{'lhs':{'lhs':null,'op':'step','rhs':null,"
                + "'type':'durationExpr','wrapped':false},'op':'+','rhs':{'duration':true,"
                + "'type':'numberLiteral','val':'300'},'type':'durationExpr','wrapped':false}")
        .contains(
            "'step':0,'stepExpr':{'lhs':null,'op':'+','rhs':{'duration':true,"
                + "'type':'numberLiteral','val':'60'},'type':'durationExpr','wrapped':true}");
  }

  @Test
  void operator_hasItsMatching() {
    assertThat(tree("a > bool on (b) group_left (c) fill_right (2) d"))
        .startsWith("{'bool':true,'lhs':{")
        .contains(
            "'matching':{'card':'many-to-one','fillValues':{'lhs':null,'rhs':2},"
                + "'include':['c'],'labels':['b'],'on':true},'op':'>','rhs':{")
        .endsWith("'type':'binaryExpr'}");
    assertThat(tree("a + fill(Inf) b")).contains("'fillValues':{'lhs':'+Inf','rhs':'+Inf'}");
    assertThat(tree("a + 1")).contains("'matching':null");
  }

  @Test
  void aggregation_hasItsGroupingAndParameter() {
    assertThat(tree("topk without (b) (2, (a))"))
        .startsWith("{'expr':{'expr':{")
        .endsWith(
            "'grouping':['b'],'op':'topk','param':{'type':'numberLiteral','val':'2'},"
                + "'type':'aggregation','without':true}");
  }

  @Test
  void function_listsItsArguments() {
    assertThat(tree("time()"))
        .isEqualTo(
            "{'args':[],'func':{'argTypes':[],'name':'time','returnType':'scalar','variadic':0},"
                + "'type':'call'}");
    assertThat(tree("round(a)")).contains("'argTypes':['vector','scalar']", "'variadic':1");
    assertThat(tree("label_join(a, 'b', 'c')")).contains("'variadic':-1");
    assertThat(tree("histogram_quantiles(a, 'b', 0.5)"))
        .contains("'argTypes':['vector','string','scalar','scalar']", "'variadic':9");
  }
}
