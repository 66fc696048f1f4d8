//! Range requests (RFC 9110, section 14), which a browser needs to seek in a video.

use http_range::{HttpRange, HttpRangeParseError};
use hyper::http::response::Builder;
use hyper::{HeaderMap, StatusCode, header};
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;

/// Reads the part of a file that a request's headers ask for, and describes it in the response.
///
/// A request for several ranges, or with a malformed range, gets the whole file. So does a request
/// with `If-Range`, because the server cannot tell whether the client's copy is current.
pub fn read(path: &Path, request: &HeaderMap, response: Builder) -> io::Result<(Builder, Vec<u8>)> {
    let mut file = File::open(path)?;
    let size = file.metadata()?.len();
    let response = response.header(header::ACCEPT_RANGES, "bytes");
    let range = request.get(header::RANGE).filter(|_| !request.contains_key(header::IF_RANGE));
    let ranges = range.map_or(Ok(Vec::new()), |it| HttpRange::parse_bytes(it.as_bytes(), size));
    let mut bytes = Vec::new();
    let (status, content_range) = match ranges.as_deref() {
        Ok(&[HttpRange { start, length }]) if length > 0 => {
            file.seek(SeekFrom::Start(start))?;
            file.take(length).read_to_end(&mut bytes)?;
            (StatusCode::PARTIAL_CONTENT, format!("bytes {start}-{}/{size}", start + length - 1))
        }
        Err(HttpRangeParseError::NoOverlap) => {
            (StatusCode::RANGE_NOT_SATISFIABLE, format!("bytes */{size}"))
        }
        _ => {
            file.read_to_end(&mut bytes)?;
            return Ok((response, bytes));
        }
    };
    Ok((response.status(status).header(header::CONTENT_RANGE, content_range), bytes))
}
