#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The names of the objects below `history/`, which are released data. A name
/// says all that the plans need, so a listing is enough for them. Pure.
/// Units: times are ms since 1970.
namespace jindou::storage::offsite {

constexpr std::string_view history_root = "history/";

/// The content of an object ends at about this size.
constexpr std::size_t piece_bytes = 16 << 20;

/// One start of the service that uploads.
struct run_id {
  std::string data_uuid;
  std::uint64_t started_ms = 0;
  std::uint64_t random = 0;
  /// It tells keys apart, and reveals nothing of them.
  std::uint64_t key_id = 0;

  auto operator<=>(const run_id&) const = default;
};

/// A place in the log. Two zeros are the beginning of a chain.
struct log_place {
  std::uint64_t segment_id = 0;
  std::uint64_t offset = 0;

  auto operator<=>(const log_place&) const = default;
};

/// Whole frames of a segment.
struct log_part {
  static constexpr std::string_view word = "log";
  static constexpr std::uint64_t names_files = 1, ends_at_stop = 2,
                                 ends_at_gap = 4;

  std::uint64_t chain = 0;
  std::uint64_t segment = 0;
  std::uint64_t from = 0, to = 0;
  std::uint64_t segment_id = 0;
  /// The end of the segment before this one.
  log_place after = {};
  /// The time of the last batch.
  std::uint64_t until_ms = 0;
  std::uint64_t flags = 0;

  auto fields() {
    return std::array{&chain,        &segment,    &from,
                      &to,           &segment_id, &after.segment_id,
                      &after.offset, &until_ms,   &flags};
  }
};

/// The files of a base that are cut into pieces, in the order of their upload.
enum class base_file : std::uint8_t { store, file_list, awaited_uploads };

struct base_piece {
  static constexpr std::string_view word = "piece";

  std::uint64_t base = 0;
  /// It counts the pieces of all files of the base.
  std::uint64_t index = 0;
  /// A `base_file`.
  std::uint64_t file = 0;

  auto fields() {
    return std::array{&base, &index, &file};
  }
};

/// The manifest of a base. It follows all pieces.
struct base_head {
  static constexpr std::string_view word = "base";

  std::uint64_t base = 0;
  std::uint64_t pieces = 0;
  std::uint64_t made_ms = 0;
  std::uint64_t node = 0;
  std::uint64_t history = 0;
  std::uint64_t chain = 0;
  /// The first segment after the base.
  std::uint64_t segment = 0;
  /// The beginning of that segment, or else the end of the one before it.
  log_place place = {};
  std::uint64_t is_partial = 0;

  auto fields() {
    return std::array{&base,         &pieces,    &made_ms, &node,
                      &history,      &chain,     &segment, &place.segment_id,
                      &place.offset, &is_partial};
  }
};

/// Says that the node has read a base back, and has uploaded its users' files.
struct check_mark {
  static constexpr std::string_view word = "checked";

  std::uint64_t base = 0;

  auto fields() {
    return std::array{&base};
  }
};

/// The secrets and the configuration files.
struct settings_copy {
  static constexpr std::string_view word = "settings";

  static auto fields() {
    return std::array<std::uint64_t*, 0>{};
  }
};

/// What a kill has left of an object in a folder.
struct object_draft {};

using object_kind = std::variant<log_part, base_piece, base_head, check_mark,
                                 settings_copy, object_draft>;

struct stored_object {
  std::string name;
  run_id run;
  std::uint64_t written_ms = 0;
  object_kind kind;
  std::uint64_t bytes = 0;

  /// Returns null for another kind.
  template <class Kind>
  const Kind* as() const {
    return std::get_if<Kind>(&kind);
  }
};

using object_list = std::vector<stored_object>;

std::string name_of(const run_id& run, std::uint64_t written_ms,
                    object_kind kind);

/// Returns nothing for a name that this release does not write.
std::optional<stored_object> parse_object_name(std::string_view name);

/// Returns 16 hexadecimal digits.
std::string id_text(std::uint64_t id);

/// Reads the hexadecimal digits with which `text` begins, at most 16.
std::uint64_t id_in(std::string_view text);

} // namespace jindou::storage::offsite
