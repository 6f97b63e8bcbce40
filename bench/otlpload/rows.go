package main

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"os"
	"strconv"
	"strings"

	"github.com/klauspost/compress/zstd"
	common "go.opentelemetry.io/proto/otlp/common/v1"
	logs "go.opentelemetry.io/proto/otlp/logs/v1"
	traces "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"
)

// rowBinary holds rows in ClickHouse's RowBinary format. The order of the columns is that of
// bench/clickhouse/server.py.
type rowBinary []byte

func (r rowBinary) number(n uint64) rowBinary { return binary.LittleEndian.AppendUint64(r, n) }
func (r rowBinary) text(s string) rowBinary {
	return append(binary.AppendUvarint(r, uint64(len(s))), s...)
}
func (r rowBinary) id(b []byte) rowBinary { return r.text(hex.EncodeToString(b)) }

func (r rowBinary) attributes(pairs []*common.KeyValue) rowBinary {
	r = binary.AppendUvarint(r, uint64(len(pairs)))
	for _, pair := range pairs {
		r = r.text(pair.Key).text(valueText(pair.Value))
	}
	return r
}

func valueText(value *common.AnyValue) string {
	var parts []string
	switch v := value.GetValue().(type) {
	case *common.AnyValue_IntValue:
		return strconv.FormatInt(v.IntValue, 10)
	case *common.AnyValue_DoubleValue:
		return strconv.FormatFloat(v.DoubleValue, 'g', -1, 64)
	case *common.AnyValue_BoolValue:
		return strconv.FormatBool(v.BoolValue)
	case *common.AnyValue_ArrayValue:
		for _, item := range v.ArrayValue.Values {
			parts = append(parts, strconv.Quote(valueText(item)))
		}
		return "[" + strings.Join(parts, ",") + "]"
	case *common.AnyValue_KvlistValue:
		for _, pair := range v.KvlistValue.Values {
			parts = append(parts, strconv.Quote(pair.Key)+":"+strconv.Quote(valueText(pair.Value)))
		}
		return "{" + strings.Join(parts, ",") + "}"
	}
	return value.GetStringValue()
}

func logRows(request []byte) (r rowBinary, err error) {
	var data logs.LogsData
	if err := proto.Unmarshal(request, &data); err != nil {
		return nil, err
	}
	for _, resource := range data.ResourceLogs {
		shared := rowBinary{}.attributes(resource.Resource.Attributes)
		for _, scope := range resource.ScopeLogs {
			for _, l := range scope.LogRecords {
				r = r.number(l.TimeUnixNano).id(l.TraceId).id(l.SpanId).text(l.SeverityText).text(valueText(l.Body))
				r = append(r.attributes(l.Attributes), shared...)
			}
		}
	}
	return r, nil
}

func spanRows(request []byte) (r rowBinary, err error) {
	var data traces.TracesData
	if err := proto.Unmarshal(request, &data); err != nil {
		return nil, err
	}
	for _, resource := range data.ResourceSpans {
		shared := rowBinary{}.attributes(resource.Resource.Attributes)
		for _, scope := range resource.ScopeSpans {
			for _, s := range scope.Spans {
				r = r.number(s.StartTimeUnixNano).id(s.TraceId).id(s.SpanId).id(s.ParentSpanId).text(s.Name)
				r = append(r, byte(s.Kind), byte(s.Status.GetCode())).number(s.EndTimeUnixNano - s.StartTimeUnixNano)
				r = append(r.attributes(s.Attributes), shared...)
			}
		}
	}
	return r, nil
}

func cmdRows(_ context.Context, args []string) error {
	fs := flags("rows")
	in := fs.String("in", "", "data set")
	name := fs.String("signal", "", "logs or traces")
	out := fs.String("out", "", "file to write, compressed with zstd")
	if err := parse(fs, args); err != nil {
		return err
	}
	if *in == "" || *out == "" || *name != "logs" && *name != "traces" {
		return errors.New("rows: -in, -out and -signal logs or traces are needed")
	}
	sig, convert := sigLogs, logRows
	if *name == "traces" {
		sig, convert = sigTraces, spanRows
	}
	data, err := openSignal(*in, sig, false)
	if err != nil {
		return err
	}
	defer data.close()
	file, err := os.Create(*out)
	if err != nil {
		return err
	}
	// Each row repeats its resource, so the plain rows are three times the size of the requests.
	compressed, err := zstd.NewWriter(file, zstd.WithEncoderLevel(zstd.SpeedFastest))
	if err != nil {
		return errors.Join(err, file.Close())
	}
	for i := 0; i < data.n && err == nil; i++ {
		var rows rowBinary
		if rows, err = convert(data.payload(data.record(i))); err == nil {
			_, err = compressed.Write(rows)
		}
	}
	return errors.Join(err, compressed.Close(), file.Close())
}
