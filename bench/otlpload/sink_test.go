package main

import (
	"errors"
	"sync/atomic"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"
)

// sink accepts OTLP and drops it. With failEvery it rejects each n-th request
// as a busy server does; with rejectItems it reports partial successes.
type sink struct {
	requests    atomic.Int64
	failEvery   int64
	rejectItems int64
	retryAfter  time.Duration
}

// admit counts a request and says whether to accept it.
func (k *sink) admit() bool {
	c := k.requests.Add(1)
	return k.failEvery == 0 || c%k.failEvery != 0
}

func (k *sink) reply() []byte {
	if k.rejectItems == 0 {
		return nil
	}
	var e enc
	m := e.open(1)
	e.uvar(1, uint64(k.rejectItems))
	e.str(2, "sink rejects some")
	e.close(m)
	return e.b
}

func (k *sink) handle(_ any, stream grpc.ServerStream) error {
	var n int64
	if err := stream.RecvMsg(&n); err != nil {
		return err
	}
	if !k.admit() {
		st, err := status.New(codes.Unavailable, "sink is busy").WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(k.retryAfter)})
		return errors.Join(err, st.Err())
	}
	out := k.reply()
	if out != nil {
		_ = grpc.SetSendCompressor(stream.Context(), "identity")
	}
	return stream.SendMsg(&out)
}

func (k *sink) grpcServer() *grpc.Server {
	return grpc.NewServer(grpc.ForceServerCodecV2(rawCodec{}), grpc.UnknownServiceHandler(k.handle), grpc.MaxRecvMsgSize(1<<30),
		grpc.StaticStreamWindowSize(8<<20), grpc.StaticConnWindowSize(64<<20), grpc.ReadBufferSize(256<<10), grpc.WriteBufferSize(8<<10),
		grpc.NumStreamWorkers(8), grpc.KeepaliveParams(keepalive.ServerParameters{}))
}
