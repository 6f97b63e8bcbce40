// Worker: a feed handler, on Tokio.
mod telemetry;

use telemetry::setting;
use tokio::{net::TcpStream, sync::oneshot};

//+ pub async fn health() {
//+     tokio::task::yield_now().await
//+ }
async fn connect() -> TcpStream {
    TcpStream::connect(format!("127.0.0.1:{}", setting("CLOSED_PORT"))).await.expect("cannot connect")
}

async fn quotes() {
    // fault quotes: a wrong port
    connect().await;
}

async fn trades() {
    // fault trades: a wrong port, through the same helper
    connect().await;
}

async fn confirm() {
    // fault confirm: the sender is dropped
    let (_, receiver) = oneshot::channel::<u32>();
    receiver.await.unwrap();
}

async fn depth() {
    // fault depth: an index out of bounds, on a blocking thread
    let level = tokio::task::spawn_blocking(|| setting("CUSTOMER").into_bytes()[setting("ORDER_ID").parse::<usize>().unwrap()]);
    level.await.ok();
}

async fn snapshot() {
    // fault snapshot: blocks inside the runtime, which panics in the library
    let (_sender, receiver) = oneshot::channel::<u32>();
    receiver.blocking_recv().ok();
}

fn main() {
    telemetry::record_panics();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_io().build().unwrap();
    let task = match std::env::args().nth(1).unwrap().as_str() {
        "quotes" => runtime.spawn(quotes()),
        "trades" => runtime.spawn(trades()),
        "confirm" => runtime.spawn(confirm()),
        "depth" => runtime.spawn(depth()),
        _ => runtime.spawn(snapshot()),
    };
    runtime.block_on(task).ok();
}
