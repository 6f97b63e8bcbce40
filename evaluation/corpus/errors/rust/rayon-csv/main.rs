// Worker: a risk report, with Rayon and csv.
mod telemetry;

use rayon::prelude::*;
use std::collections::HashMap;
use telemetry::setting;

struct Report {
    rows: Vec<csv::StringRecord>,
}

impl Report {
    //+ pub fn size(&self) -> usize {
    //+     self.rows.par_iter().map(|row| row.len()).sum()
    //+ }
    fn exposure(&self) -> usize {
        // fault exposure: parses the wrong column
        self.rows.par_iter().map(|row| row[1].parse::<usize>().unwrap()).sum()
    }

    fn margin(&self) -> usize {
        // fault margin: the same, in another method
        self.rows.par_iter().map(|row| row[1].parse::<usize>().unwrap() / 10).max().unwrap_or(0)
    }

    fn venue(&self) -> usize {
        // fault venue: a missing column, which panics in the library
        self.rows.iter().map(|row| row[2].len()).sum()
    }

    fn desk(&self) -> usize {
        // fault desk: a missing key
        HashMap::from([("house", 1)])[&self.rows[0][1]]
    }

    fn initials(&self) -> usize {
        // fault initials: a slice out of bounds; the message shows the text
        self.rows[0][1][..12].len()
    }
}

fn main() {
    telemetry::record_panics();
    let text = format!("id,customer\n{},{}\n", setting("ORDER_ID"), setting("CUSTOMER"));
    let report = Report { rows: csv::Reader::from_reader(text.as_bytes()).records().flatten().collect() };
    let figure = match std::env::args().nth(1).unwrap().as_str() {
        "exposure" => report.exposure(),
        "margin" => report.margin(),
        "venue" => report.venue(),
        "desk" => report.desk(),
        _ => report.initials(),
    };
    println!("{figure}");
}
