//! Lists the files of a ZIP archive, and unpacks them.

use std::ops::Range;

use flotilla_timeline::share::CRC_32;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use rawzip::{CompressionMethod, ZipArchive};

use super::dates::FileDate;
use super::{GradingLimit, Problem};

/// A larger file in an archive is a picture or a document.
const MAX_ENTRY_BYTES: usize = 8 << 20;

pub(super) struct ArchiveEntry {
    /// Begins with the path of the archive.
    pub path: String,
    pub date: Option<FileDate>,
    /// The place of the packed bytes in the archive.
    packed: Range<usize>,
    method: CompressionMethod,
    size: u64,
    checksum: u32,
}

/// The files in the order of their paths, or `None` if the archive is damaged. It stops after one file too many.
pub(super) fn entries(path: &str, bytes: &[u8]) -> Option<Vec<ArchiveEntry>> {
    let archive = ZipArchive::from_slice(bytes).ok()?;
    let mut entries = Vec::new();
    for header in archive.entries() {
        if GradingLimit::Files.check(entries.len()).is_err() {
            return Some(entries);
        }
        let header = header.ok()?;
        if header.is_dir() {
            continue;
        }
        let entry = archive.get_entry(header.wayfinder()).ok()?;
        let (start, end) = entry.compressed_data_range();
        let name = String::from_utf8_lossy(header.file_path().as_bytes()).replace('\\', "/");
        entries.push(ArchiveEntry {
            path: format!("{path}/{name}"),
            date: FileDate::in_archive(&header.last_modified()),
            packed: start as usize..end as usize,
            method: header.compression_method(),
            size: header.uncompressed_size_hint(),
            checksum: header.crc32(),
        });
    }
    entries.sort_by(|one, other| one.path.cmp(&other.path));
    Some(entries)
}

impl ArchiveEntry {
    /// The bytes that [`Self::unpack`] may read or write. Many entries can share the same packed bytes.
    pub(super) fn cost(&self) -> usize {
        if self.size > MAX_ENTRY_BYTES as u64 {
            return 0;
        }
        self.packed.len().max(self.size as usize)
    }

    pub(super) fn unpack(&self, archive: &[u8]) -> Result<Vec<u8>, Problem> {
        if self.size > MAX_ENTRY_BYTES as u64 {
            return Err(Problem::TooLarge(self.path.clone(), MAX_ENTRY_BYTES));
        }
        let bytes = match (self.method, archive.get(self.packed.clone())) {
            (CompressionMethod::STORE, Some(packed)) if packed.len() as u64 == self.size => {
                Some(packed.to_vec())
            }
            (CompressionMethod::DEFLATE, Some(packed)) => {
                decompress_to_vec_with_limit(packed, self.size as usize).ok()
            }
            _ => None,
        };
        // An encrypted file fails this check, too.
        let bytes = bytes.filter(|bytes| CRC_32.checksum(bytes) == self.checksum);
        bytes.ok_or_else(|| Problem::NotUnpacked(self.path.clone()))
    }
}
