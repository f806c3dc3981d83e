#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/backup/log/history/history_facts.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The backup log: the committed entries of all Raft groups, kept outside the
/// store. This file has the format of its segments, which is released data.
/// storage/backup/README.md explains the terms.
namespace jindou::storage::backup_log {

/// A segment begins with these bytes. Frames follow: first one
/// `segment_header`, and then any number of `batch`.
constexpr std::string_view segment_magic = "jindou-log 1\n";

/// A frame begins with the size and the CRC-32C of its body, as little-endian
/// numbers of 4 bytes. The body is compressed with zstd. It can end with a
/// skippable frame of zstd, which has the `history_facts.hpp`. Release 0.10.0
/// neither writes nor reads that.
constexpr std::size_t frame_head_bytes = 8;

/// The limit of a frame's content. A writer ends a batch far below it.
constexpr std::size_t frame_bytes_max = 64 << 20;

/// The last log index of each Raft group. The position is the group's number.
using group_indexes = std::vector<record::log_index>;

struct segment_header {
  std::string history;
  /// The segments of a history have the numbers 1, 2, 3 and so on.
  std::uint64_t number = 0;
  /// The `store_lineage::data_uuid` of the store that has written it.
  std::string data_uuid;
  /// Units: ms since 1970.
  std::uint64_t begun_ms = 0;
  /// The segment has the entries after these.
  group_indexes after;
  std::optional<history_tally> tally = {};
  /// Only a header with a tally has it.
  history_descent descent = {};

  bool operator==(const segment_header&) const = default;
};

/// Consecutive entries of one group that were committed at the same time.
struct entry_run {
  group_id group = 0;
  record::log_index first = 0;
  /// When they arrived at the applier. It never decreases in a history.
  /// Units: ms since 1970.
  std::uint64_t time_ms = 0;
  /// Whole log records. The replica number in their heads has no meaning.
  std::vector<shared_bytes> records;
};

/// The digest of a replica after it has applied `index`. It follows that entry
/// in the log, often by a minute or more.
struct state_digest {
  group_id group = 0;
  record::log_index index = 0;
  std::uint64_t digest = 0;

  bool operator==(const state_digest&) const = default;
};

/// A user's file that lies in the `files_folder` of this batch's segment.
struct saved_file {
  std::string key;
  std::uint64_t bytes = 0;
  std::uint32_t crc = 0;

  bool operator==(const saved_file&) const = default;
};

enum class batch_end : std::uint8_t {
  none = 0,
  /// The node has stopped. Its next start can continue the history.
  stop = 1,
  /// The node has committed further entries, which this history lacks.
  gap = 2,
};

/// What one write appends to a segment.
struct batch {
  /// The history has all entries that arrived up to this time. It never
  /// decreases. Units: ms since 1970.
  std::uint64_t time_ms = 0;
  std::vector<entry_run> runs = {};
  std::vector<state_digest> digests = {};
  std::vector<saved_file> files = {};
  batch_end end = batch_end::none;
  std::optional<history_tally> tally = {};
};

/// Returns a whole frame.
byte_vector frame_of(const segment_header& x);
byte_vector frame_of(const batch& x);

struct frame_head {
  std::uint32_t body_bytes = 0;
  std::uint32_t crc = 0;
};

/// Shape: `bytes` has at least `frame_head_bytes`.
frame_head head_of_frame(byte_span bytes);

/// Decodes the body of a frame. The records of a batch share one block, and
/// each has a valid checksum, group and index. Each key is a valid file key.
/// Errors: `fault::corrupt`.
result<segment_header> decode_header(byte_span body);
result<batch> decode_batch(byte_span body);

/// Returns the body of the next frame, and moves `frames` past it. It does not
/// verify the checksum.
byte_span take_body(byte_span& frames);

/// Returns the position (`history_facts.hpp`) after these entries.
std::uint64_t position_of(const group_indexes& last);

/// Moves `last` past the entries of `x`.
/// Errors: `fault::corrupt` if a run does not follow the last entry of its
/// group.
result<void> advance(group_indexes& last, const batch& x);

} // namespace jindou::storage::backup_log
