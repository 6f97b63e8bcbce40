// Worker: an importer, with anyhow and serde_json.
mod telemetry;

use anyhow::{ensure, Context, Result};
use telemetry::setting;

//+ pub fn health() -> Result<Vec<u32>> {
//+     decode("[]")
//+ }
fn decode(json: &str) -> Result<Vec<u32>> {
    serde_json::from_str(json).with_context(|| format!("cannot import order {}", setting("ORDER_ID")))
}

fn sizes(customer: &str) -> Result<u32> {
    // fault sizes: a name in a list of numbers
    Ok(decode(&format!("[\"{customer}\"]"))?[0])
}

fn prices(customer: &str) -> Result<u32> {
    // fault prices: the list is not closed, through the same helper
    Ok(decode(&format!("[{}", customer.len()))?[0])
}

fn archive(customer: &str) -> Result<u32> {
    // fault archive: a missing file
    let text = std::fs::read_to_string(format!("archive/{customer}.json")).context("cannot read the archive")?;
    Ok(text.len() as u32)
}

fn limit(customer: &str) -> Result<u32> {
    // fault limit: an inverted condition; the message has an unquoted name
    ensure!(customer.is_empty(), "customer {customer} is over the limit");
    Ok(0)
}

fn total(customer: &str) -> Result<u32> {
    // fault total: unwraps a missing field
    Ok(serde_json::json!({ "customer": customer })["total"].as_u64().unwrap() as u32)
}

fn main() {
    telemetry::record_panics();
    let job = match std::env::args().nth(1).unwrap().as_str() {
        "sizes" => sizes,
        "prices" => prices,
        "archive" => archive,
        "limit" => limit,
        _ => total,
    };
    let error = job(&setting("CUSTOMER")).unwrap_err();
    telemetry::record("anyhow::Error", &error.to_string(), &format!("{error:?}"));
}
