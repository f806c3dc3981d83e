#include "storage/backup/offsite/format/object_names.hpp"

#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <type_traits>

namespace jindou::storage::offsite {

namespace {

/// Returns the text before the next `separator`, and moves past both.
std::string_view take_name_part(std::string_view& rest, char separator) {
  const auto res = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(rest.size(), res.size() + 1));
  return res;
}

template <class Kind>
bool read_kind(std::string_view word, std::string_view rest, object_kind& to) {
  if (word != Kind::word)
    return false;
  for (auto* field : to.emplace<Kind>().fields())
    *field = id_in(take_name_part(rest, '-'));
  return true;
}

/// The name becomes a part of a path and of a URL.
bool is_data_uuid(std::string_view x) {
  return !x.empty()
         && x.find_first_not_of("0123456789abcdef-") == std::string_view::npos;
}

} // namespace

std::string name_of(const run_id& run, std::uint64_t written_ms,
                    object_kind kind) {
  auto res
    = fmt::format("{}{}/{:x}-{:x}-{:x}/{:x}", history_root, run.data_uuid,
                  run.started_ms, run.random, run.key_id, written_ms);
  std::visit(
    [&res]<class Kind>(Kind& x) {
      if constexpr (!std::is_same_v<Kind, object_draft>) {
        res.append("-").append(Kind::word);
        for (const auto* field : x.fields())
          res += fmt::format("-{:x}", *field);
      }
    },
    kind);
  return res;
}

std::optional<stored_object> parse_object_name(std::string_view name) {
  stored_object res{std::string{name}, {}, 0, {}};
  const auto is_draft = name.ends_with(".new");
  name.remove_suffix(is_draft ? 4 : 0);
  auto rest = name;
  take_name_part(rest, '/');
  res.run.data_uuid = take_name_part(rest, '/');
  res.run.started_ms = id_in(take_name_part(rest, '-'));
  res.run.random = id_in(take_name_part(rest, '-'));
  res.run.key_id = id_in(take_name_part(rest, '/'));
  res.written_ms = id_in(take_name_part(rest, '-'));
  const auto word = take_name_part(rest, '-');
  const auto is_known = read_kind<log_part>(word, rest, res.kind)
                        || read_kind<base_piece>(word, rest, res.kind)
                        || read_kind<base_head>(word, rest, res.kind)
                        || read_kind<check_mark>(word, rest, res.kind)
                        || read_kind<settings_copy>(word, rest, res.kind);
  if (!is_known || !is_data_uuid(res.run.data_uuid)
      || name_of(res.run, res.written_ms, res.kind) != name)
    return std::nullopt;
  if (is_draft)
    res.kind = object_draft{};
  return res;
}

std::string id_text(std::uint64_t id) {
  return fmt::format("{:016x}", id);
}

std::uint64_t id_in(std::string_view text) {
  return leading_number<std::uint64_t>(text.substr(0, 16), 16).value_or(0);
}

} // namespace jindou::storage::offsite
